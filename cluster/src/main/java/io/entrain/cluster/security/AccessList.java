package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.entrain.files.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Who may use the API of a node: whoever has the token of the cluster, and people with tokens of their own. These are listed in a file,
 * by default {@code people} beside the token, one on each line, with a hash of their token. Changes of the file take effect at once.
 * Thread-safe.
 */
public final class AccessList {
  private static final String FILE = "people";
  private static final Pattern LINE = Pattern.compile("(\\S+) (read|own|command) ([0-9a-f]{64})");

  private final AccessToken token;
  private final Path file;
  private final boolean followLinks;
  private @Nullable Object readVersion;
  private List<Caller> people = List.of();

  private AccessList(AccessToken token, Path file, boolean followLinks) {
    this.token = token;
    this.file = file;
    this.followLinks = followLinks;
  }

  /** What somebody may do. */
  public enum Level {
    /** See the queue and the nodes, and read the directories that are shared with this person. */
    READ,
    /** Also send directories, submit runs, and change these runs. */
    OWN,
    /** Also use the directories and change the runs of others, read the logs of the nodes, and drain nodes. */
    COMMAND
  }

  /**
   * Who sends a request.
   *
   * @param name empty for the token of the cluster
   * @param tokenHash tells the token of a person from a later one of the same person; empty for the token of the cluster
   */
  public record Caller(String name, Level level, String tokenHash) {
    private String line() {
      return name + " " + level.name().toLowerCase(Locale.ROOT) + " " + tokenHash + "\n";
    }
  }

  /** {@code tokenFile}: the file that contains {@code token}. */
  public static AccessList beside(Path tokenFile, AccessToken token) {
    return new AccessList(token, fileBeside(tokenFile), false);
  }

  /**
   * Uses a file that the user has named. It may be a symbolic link, because Kubernetes mounts and updates secrets through links. The owner
   * and the permissions of its target are checked.
   */
  public static AccessList in(Path file, AccessToken token) {
    return new AccessList(token, file, true);
  }

  /** The default place of the list. */
  public static Path fileBeside(Path tokenFile) {
    return tokenFile.toAbsolutePath().resolveSibling(FILE);
  }

  /**
   * Finds who has a token.
   *
   * @throws ConfigException if the list cannot be used
   */
  public Optional<Caller> find(String presented) {
    if (token.matches(presented)) {
      return Optional.of(new Caller("", Level.COMMAND, ""));
    }
    byte[] hash = hash(presented).getBytes(StandardCharsets.US_ASCII);
    return people().stream()
        .filter(person -> MessageDigest.isEqual(hash, person.tokenHash().getBytes(StandardCharsets.US_ASCII)))
        .findFirst();
  }

  /** Whether the token with which somebody was found is still valid. */
  public boolean includes(Caller caller) {
    return caller.name().isEmpty() || people().contains(caller);
  }

  private synchronized List<Caller> people() {
    Object now = version(file);
    if (now == null) {
      people = List.of();
    } else if (!now.equals(readVersion)) {
      people = read(followLinks ? target(file) : file);
    }
    readVersion = now;
    return people;
  }

  private static Path target(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException e) {
      throw new ConfigException(file + ": cannot be read: " + IoFailures.reason(e), e);
    }
  }

  /** Changes when the file is replaced or changed; null if there is none. */
  private static @Nullable Object version(Path file) {
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      return Arrays.asList(now.fileKey(), now.lastModifiedTime(), now.size());
    } catch (IOException _) {
      return null;
    }
  }

  /**
   * Checks the name of a person.
   *
   * @throws ConfigException if it has another form
   */
  public static void requireName(String name) {
    if (!Addresses.SAFE_NAME.matcher(name).matches()) {
      throw new ConfigException("name = " + SafeText.printable(name) + ": must have 1 to 64 letters, digits, '.', '_' or '-'");
    }
  }

  /**
   * Gives a person a token, which replaces an earlier one in the list {@code file}.
   *
   * @throws ConfigException if the name has another form, or the list cannot be read or written
   */
  public static void admitTo(Path file, String name, Level level, AccessToken created) {
    requireName(name);
    List<Caller> people = editable(file);
    people.removeIf(person -> person.name().equals(name));
    people.add(new Caller(name, level, hash(created.reveal())));
    write(file, people);
  }

  /** Removes a person. Returns false if the person is not in the list. */
  public static boolean dismissFrom(Path file, String name) {
    List<Caller> people = editable(file);
    boolean listed = people.removeIf(person -> person.name().equals(name));
    if (listed) {
      write(file, people);
    }
    return listed;
  }

  private static List<Caller> editable(Path file) {
    return Files.exists(file) ? read(file) : new ArrayList<>();
  }

  private static void write(Path file, List<Caller> people) {
    PrivateFile.createFolders(Directories.of(file));
    PrivateFile.replace(
        file.toAbsolutePath(), people.stream().map(Caller::line).collect(Collectors.joining()).getBytes(StandardCharsets.US_ASCII));
  }

  private static List<Caller> read(Path file) {
    List<Caller> people = new ArrayList<>();
    for (String line : new String(PrivateFile.read(file, PrivateFile.Rule.TRUSTED), StandardCharsets.UTF_8).lines().toList()) {
      Matcher parts = LINE.matcher(line);
      if (!parts.matches()) {
        throw new ConfigException(
            file + ": line " + (people.size() + 1) + ": must be a name, 'read', 'own' or 'command', and the hash of a token");
      }
      people.add(new Caller(parts.group(1), Level.valueOf(parts.group(2).toUpperCase(Locale.ROOT)), parts.group(3)));
    }
    return people;
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(Sha256.of(text));
  }
}
