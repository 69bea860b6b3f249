package io.entrain.cluster.transfer;

import com.typesafe.config.ConfigRenderOptions;
import io.entrain.config.ConfigException;
import io.entrain.config.parsing.ParameterFile;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.PortablePaths;
import io.entrain.files.SafeText;
import io.entrain.files.Sha256;
import io.entrain.job.fit.DirectoryIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a directory that can travel: all but hidden ones and locks.
 *
 * @param files in the order of their names
 * @param skipped names of links and of other files that cannot travel
 */
public record FileTree(List<Entry> files, List<String> skipped) {
  /** The lock of a data directory. */
  public static final String LOCK = "run.lock";

  /** The files that tell one network from another. Training changes none of them. */
  static final List<String> NETWORK = List.of("entrain.conf", "init-set.conf", "seed.conf", "param.json", "experiment.id");

  /** Windows drops a final dot, has short names such as {@code UPLOAD~1} also for hidden files, and has devices in each folder. */
  private static final Pattern WINDOWS_ALIAS =
      Pattern.compile("(?i)\\.(/|$)|(^|/)([^/.]{1,6}~\\d+|con|prn|aux|nul|com\\d|lpt\\d)([./]|$)");

  private static final int MAX_NAME_BYTES = 255;
  private static final int MAX_PATH_LENGTH = 1000;

  /**
   * A file.
   *
   * @param name relative to the directory, with {@code /} between names
   * @param modified time of its last change, in ms since 1970
   */
  public record Entry(String name, long size, long modified) {}

  /**
   * Lists a directory and its folders. Links in it are not followed.
   *
   * @throws io.entrain.files.DataFileException if it cannot be read
   */
  public static FileTree of(Path directory) {
    try {
      Listing listing = new Listing(directory.toRealPath());
      Files.walkFileTree(listing.top, listing);
      return new FileTree(listing.files.stream().sorted(Comparator.comparing(Entry::name)).toList(), List.copyOf(listing.skipped));
    } catch (IOException e) {
      throw IoFailures.reading(directory, e);
    }
  }

  /** Size of all files together. */
  public long bytes() {
    return files.stream().mapToLong(Entry::size).sum();
  }

  /** Checksums of the first parts of the files that tell the network of a directory from others, by name. */
  public static Map<String, String> network(Path directory) {
    Map<String, String> checksums = new TreeMap<>();
    for (String name : NETWORK) {
      Path file = directory.resolve(name);
      if (Files.isRegularFile(file) && !Files.isSymbolicLink(file)) {
        checksums.put(name, Parts.checksum(Parts.read(file, 0, Parts.BYTES)));
      }
    }
    return checksums;
  }

  /** Whether a file of a data directory is one of those that tell its network from others. */
  public static boolean isOfNetwork(String name) {
    return NETWORK.contains(name);
  }

  /** As {@link #network}, but comments, order and layout of parameter files do not count. */
  public static Map<String, String> identity(Path directory) {
    Map<String, String> checksums = network(directory);
    checksums.replaceAll((name, checksum) -> {
      try {
        return name.endsWith(".conf")
            ? Sha256.fingerprint(ParameterFile.read(directory.resolve(name), directory).root().render(ConfigRenderOptions.concise()))
            : checksum;
      } catch (ConfigException | DataFileException _) {
        return checksum; // whoever uses the parameters reports what is wrong with them
      }
    });
    return checksums;
  }

  /** The {@linkplain DirectoryIdentity#fingerprints fingerprints} of the work in a directory; none if its plan is damaged. */
  public static Map<String, String> work(Path directory) {
    try {
      return DirectoryIdentity.of(directory).fingerprints();
    } catch (ConfigException | DataFileException _) {
      return Map.of(); // the job that continues it reports this, and a fetch can repair it
    }
  }

  /**
   * Tells the content of a file from that of others.
   *
   * @throws io.entrain.files.DataFileException if it cannot be read
   */
  public static String fingerprint(Path file) {
    try {
      return Sha256.fingerprint(file);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /**
   * The path of a file that the other side has named.
   *
   * @throws ConfigException if the name is hidden, or would lead out of the directory
   */
  public static Path resolve(Path directory, String name) {
    try {
      if (PortablePaths.isWindows(directory) && WINDOWS_ALIAS.matcher(name).find()) {
        throw new ConfigException("name = " + SafeText.quoted(name) + ": could mean another file or a device on Windows; rename it");
      }
      if (isName(name) && directory.resolve(name).startsWith(directory)) { // on Windows, C:x is elsewhere
        return directory.resolve(name);
      }
    } catch (InvalidPathException _) {
      // refused below
    }
    throw new ConfigException(
        "name = " + SafeText.quoted(name) + ": must be a relative path with '/' between names, none of which begins with a dot");
  }

  static boolean isName(String name) {
    return name.length() <= MAX_PATH_LENGTH
        && name.chars().noneMatch(c -> c == '\\' || Character.isISOControl(c))
        && Stream.of(name.split("/", -1))
            .noneMatch(each -> each.isBlank() || each.startsWith(".") || each.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES);
  }

  /** Whether a name is that of a lock. A process that opens and closes such a file loses its lock on it. */
  static boolean isLock(String name) {
    return ("/" + name).toLowerCase(Locale.ROOT).endsWith("/" + LOCK);
  }

  private static final class Listing extends SimpleFileVisitor<Path> {
    private final Path top;
    private final List<Entry> files = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();

    Listing(Path top) {
      this.top = top;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      return !directory.equals(top) && isHidden(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (!isHidden(file) && !file.endsWith(LOCK)) {
        String name = PortablePaths.text(top.relativize(file));
        if (attributes.isRegularFile() && isName(name)) {
          files.add(new Entry(name, attributes.size(), attributes.lastModifiedTime().toMillis()));
        } else {
          skipped.add(name);
        }
      }
      return FileVisitResult.CONTINUE;
    }

    /** Passes over files that another process deletes meanwhile. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
      if (failure instanceof NoSuchFileException) {
        return FileVisitResult.CONTINUE;
      }
      throw failure;
    }

    private static boolean isHidden(Path path) {
      return String.valueOf(path.getFileName()).startsWith(".");
    }
  }
}
