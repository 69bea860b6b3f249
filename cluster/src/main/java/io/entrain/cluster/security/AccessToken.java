package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import io.entrain.files.Directories;
import io.entrain.files.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The secret that all clients and nodes of a cluster share: 256 random bits, stored as 43 characters of base64url on one line of a file
 * with permission 0600. It is required on loopback too, because other users may be logged in on the same machine.
 *
 * <p>Immutable. Only {@link #reveal()} returns the secret.
 */
public final class AccessToken {
  private static final int CHARACTERS = 43;
  private static final String PURPOSE_PREFIX = "entrain token, purpose: ";

  private final byte[] secret;
  private final byte[] hashOfText;

  private AccessToken(byte[] secret) {
    this.secret = secret;
    this.hashOfText = Sha256.of(Secrets.text(secret));
  }

  /**
   * Default location of the token: {@code ~/.entrain/token}.
   *
   * @throws ConfigException if the user has no home directory, for example in a container with an unknown user id
   */
  public static Path defaultLocation() {
    Path home = Path.of(System.getProperty("user.home"));
    if (!home.isAbsolute()) {
      throw new ConfigException(
          "cannot find the home directory for ~/.entrain/token: set HOME, or give the file by --token FILE or entrain.node.token");
    }
    return home.resolve(".entrain").resolve("token");
  }

  /** Generates a token without writing it to a file. */
  public static AccessToken random() {
    return new AccessToken(Secrets.bytes(Secrets.BYTES));
  }

  /**
   * Reads the token; creates the file and missing folders if necessary. If several processes do this at the same time, all of them get the
   * same token.
   *
   * @throws ConfigException see {@link #read}; also if the file cannot be written
   */
  public static AccessToken readOrCreate(Path file) {
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      createFolders(Directories.of(file));
      AccessToken made = random();
      if (made.create(file)) {
        return made;
      }
    }
    return read(file);
  }

  /** Whether a text could be a token, so that it must not be shown. */
  public static boolean hasTheFormOfAToken(String text) {
    return text.matches("[\\w-]{" + CHARACTERS + "}");
  }

  /**
   * Reads the token.
   *
   * @throws ConfigException naming the file, if it is missing, is a symbolic link, belongs to another user, can be read by other users, or
   *     does not contain a complete token
   */
  public static AccessToken read(Path file) {
    String text = new String(PrivateFile.read(file, PrivateFile.Rule.SECRET), StandardCharsets.ISO_8859_1).stripTrailing();
    if (text.length() != CHARACTERS) {
      throw new ConfigException(damaged(file, "contains " + text.length() + " characters"));
    }
    try {
      byte[] secret = Base64.getUrlDecoder().decode(text);
      if (secret.length == Secrets.BYTES && Secrets.text(secret).equals(text)) {
        return new AccessToken(secret);
      }
    } catch (IllegalArgumentException e) {
      throw new ConfigException(damaged(file, "does not contain base64url"), e);
    }
    throw new ConfigException(damaged(file, "does not contain 256 bits"));
  }

  /**
   * Writes the token to a new file that only its owner can read.
   *
   * @throws ConfigException if the file exists or cannot be written
   */
  public void saveTo(Path file) {
    if (!create(file)) {
      throw new ConfigException(file + ": exists already: delete it, or choose another file");
    }
  }

  private boolean create(Path file) {
    return PrivateFile.create(file.toAbsolutePath(), (reveal() + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns the token in base64url, to be sent or stored. Must never be printed or logged. */
  public String reveal() {
    return Secrets.text(secret);
  }

  /**
   * Whether {@code presented} is this token. Hashes of equal length are compared in constant time, so the duration reveals nothing.
   *
   * @param presented any text, or null
   */
  public boolean matches(@Nullable String presented) {
    return presented != null && MessageDigest.isEqual(hashOfText, Sha256.of(presented));
  }

  /**
   * Derives a key of 256 bits for one purpose by HMAC-SHA256. All holders of the token get the same key. The key reveals neither the token
   * nor the keys for other purposes.
   *
   * @param purpose fixed name, for example {@code data-plane}
   */
  public byte[] keyFor(String purpose) {
    return Secrets.hmac(secret, (PURPOSE_PREFIX + purpose).getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AccessToken token && MessageDigest.isEqual(secret, token.secret);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(hashOfText);
  }

  /** Does not contain the token. */
  @Override
  public String toString() {
    return "AccessToken[hidden]";
  }

  private static void createFolders(Path folder) {
    try {
      PrivateFile.createFolders(folder);
    } catch (ConfigException e) {
      throw new ConfigException(e.getMessage() + "; to use another file, set --token FILE or entrain.node.token", e);
    }
  }

  private static String damaged(Path file, String found) {
    return file + ": " + found + ": must contain a token of " + CHARACTERS
        + " characters; to create a new one, stop the nodes and delete the file";
  }
}
