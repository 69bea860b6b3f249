package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.PasswordProtection;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** An open PKCS12 key store. */
final class Pkcs12 {
  private static final int MIN_LENGTH = 6; // required by Java for PKCS12

  private final Path file;
  private final KeyStore store;
  private final char[] password;

  private Pkcs12(Path file, KeyStore store, char[] password) {
    this.file = file;
    this.store = store;
    this.password = password;
  }

  /**
   * Opens a store.
   *
   * @throws ConfigException if the file is missing, violates {@code rule}, is damaged, or has another password
   */
  static Pkcs12 read(Path file, PrivateFile.Rule rule, String password) {
    return of(file, PrivateFile.read(file, rule), password);
  }

  /**
   * Opens a store from its content.
   *
   * @param file for messages
   * @throws ConfigException if it is damaged, or has another password
   */
  static Pkcs12 of(Path file, byte[] content, String password) {
    char[] characters = password.toCharArray();
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(new ByteArrayInputStream(content), characters);
      return new Pkcs12(file, store, characters);
    } catch (IOException e) {
      if (e.getCause() instanceof UnrecoverableKeyException) {
        throw new ConfigException(
            file + ": cannot be opened with its password: one of the two files is damaged or belongs to another store", e);
      }
      throw damaged(file, e);
    } catch (GeneralSecurityException | RuntimeException e) { // the parser throws RuntimeExceptions for damaged files
      throw damaged(file, e);
    }
  }

  /**
   * Reads the password of a store from its file: one line, permission 0600.
   *
   * @throws ConfigException if the file is missing, readable by other users, or does not contain one line of at least six characters
   */
  static String readPassword(Path file) {
    String password = new String(PrivateFile.read(file, PrivateFile.Rule.SECRET), StandardCharsets.UTF_8).replaceFirst("\\R\\z", "");
    if (password.length() < MIN_LENGTH || password.chars().anyMatch(Character::isISOControl)) {
      throw new ConfigException(file + ": is damaged: must contain one line, a password of at least " + MIN_LENGTH + " characters");
    }
    return password;
  }

  /** Reads the only key of the store in the folder of a node or an authority. */
  static PrivateKeyEntry keyIn(Path folder) {
    TlsFiles files = TlsFiles.in(folder);
    return read(files.keyStore(), PrivateFile.Rule.SECRET, readPassword(files.passwordFile())).onlyKey();
  }

  /** Generates a password of 256 random bits and writes it to a new file. */
  static String createPassword(Path file) {
    String password = Secrets.secretText();
    if (!PrivateFile.create(file, (password + "\n").getBytes(StandardCharsets.US_ASCII))) {
      throw new ConfigException(file + ": already exists: must be a new file");
    }
    return password;
  }

  /** Returns the content of a store with one key. */
  static byte[] withKey(String alias, PrivateKeyEntry key, String password) {
    return toBytes(password, store -> store.setEntry(alias, key, new PasswordProtection(password.toCharArray())));
  }

  /** Returns the content of a store with one trusted authority. */
  static byte[] withAuthority(String alias, X509Certificate authority, String password) {
    return toBytes(password, store -> store.setCertificateEntry(alias, authority));
  }

  /**
   * Returns the only key in the store.
   *
   * @throws ConfigException if there is not exactly one key, or if its password differs from that of the store
   */
  PrivateKeyEntry onlyKey() {
    try {
      List<String> keys = new ArrayList<>();
      for (String alias : Collections.list(store.aliases())) {
        if (store.isKeyEntry(alias)) {
          keys.add(alias);
        }
      }
      if (keys.size() != 1) {
        throw new ConfigException(file + ": contains " + keys.size() + " keys: must contain one, with its certificate");
      }
      return key(keys.getFirst());
    } catch (GeneralSecurityException e) {
      throw damaged(file, e);
    }
  }

  /**
   * Returns a key by name.
   *
   * @throws ConfigException if there is none, or if its password differs from that of the store
   */
  PrivateKeyEntry key(String alias) {
    try {
      if (store.getEntry(alias, new PasswordProtection(password)) instanceof PrivateKeyEntry key
          && key.getCertificate() instanceof X509Certificate) {
        return key;
      }
    } catch (GeneralSecurityException e) {
      throw damaged(file, e);
    }
    throw new ConfigException(file + ": must contain a private key named " + alias + " with a certificate");
  }

  /**
   * Returns the trusted certificates.
   *
   * @throws ConfigException if there is none
   */
  List<X509Certificate> authorities() {
    try {
      List<X509Certificate> authorities = new ArrayList<>();
      for (String alias : Collections.list(store.aliases())) {
        Certificate certificate = store.isCertificateEntry(alias) ? store.getCertificate(alias) : null;
        if (certificate instanceof X509Certificate x509) {
          authorities.add(x509);
        }
      }
      if (authorities.isEmpty()) {
        throw new ConfigException(file + ": must contain at least one certificate of an authority");
      }
      return authorities;
    } catch (GeneralSecurityException e) {
      throw damaged(file, e);
    }
  }

  private static ConfigException damaged(Path file, Exception e) {
    return new ConfigException(file + ": is damaged, or not a key store in PKCS12 format: " + e.getMessage(), e);
  }

  private static byte[] toBytes(String password, Content entries) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      entries.addTo(store);
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      store.store(content, password.toCharArray());
      return content.toByteArray();
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("cannot create a key store in memory", e);
    }
  }

  private interface Content {
    void addTo(KeyStore store) throws GeneralSecurityException;
  }
}
