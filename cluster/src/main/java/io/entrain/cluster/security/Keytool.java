package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates key pairs with X.509 certificates by the {@code keytool} of this Java installation, because the JDK has no public API to sign
 * certificates. Secrets are passed in private files, which are deleted afterwards, because other users can see command lines.
 */
final class Keytool {
  /** It needs a second, but minutes on a machine with a load of 50. */
  private static final int SECONDS = 900;
  private static final List<String> JVM_OPTIONS = List.of("-J-Duser.language=en", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC");
  private static final List<String> REMOVED_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS");
  private static final String SIGNER = "signer";
  private static final String CREATED = "made";

  private final Path program;

  /** @param javaHome directory that contains {@code bin/keytool} */
  Keytool(Path javaHome) {
    this.program = javaHome.resolve("bin").resolve(File.separatorChar == '\\' ? "keytool.exe" : "keytool");
  }

  static Keytool ofThisJava() {
    return new Keytool(Path.of(System.getProperty("java.home")));
  }

  /**
   * Creates a self-signed key pair for an authority, which may sign nodes but no other authorities.
   *
   * @param parent folder for temporary files
   */
  PrivateKeyEntry authority(Path parent, String commonName, KeyAlgorithm algorithm, Validity validity) {
    return create(parent, null, commonName, algorithm, validity, "bc:critical=ca:true,pathlen:0", "ku:critical=keyCertSign,cRLSign");
  }

  /**
   * Creates a key pair for both ends of a link, signed by the authority. The certificate chain ends with the authority.
   *
   * @param parent folder for temporary files
   */
  PrivateKeyEntry node(Path parent, PrivateKeyEntry authority, NodeName node, KeyAlgorithm algorithm, Validity validity) {
    return create(
        parent, authority, node.name(), algorithm, validity, "bc:critical=ca:false", "ku:critical=digitalSignature",
        "eku=serverAuth,clientAuth", "san=" + String.join(",", node.alternatives()));
  }

  /** {@code signer}: null for a self-signed certificate. */
  private PrivateKeyEntry create(
      Path parent, @Nullable PrivateKeyEntry signer, String commonName, KeyAlgorithm algorithm, Validity validity, String... extensions) {
    try (StagedFolder folder = StagedFolder.in(parent)) {
      Path store = folder.path().resolve("work.p12");
      Path passwordFile = folder.path().resolve(TlsFiles.PASSWORD);
      String password = Pkcs12.createPassword(passwordFile);
      List<String> command = new ArrayList<>();
      Collections.addAll(
          command, "-genkeypair", "-alias", CREATED, "-dname", "CN=" + commonName + ", O=Entrain", "-keystore", store.toString(),
          "-storetype", "PKCS12", "-storepass:file", passwordFile.toString(), "-startdate", "-" + validity.backdated().toSeconds() + "S",
          "-validity", Integer.toString(validity.days()));
      command.addAll(algorithm.options());
      if (signer != null) {
        PrivateFile.create(store, Pkcs12.withKey(SIGNER, signer, password));
        Collections.addAll(command, "-signer", SIGNER);
      }
      for (String extension : extensions) {
        Collections.addAll(command, "-ext", extension);
      }
      run(folder.path(), command);
      return Pkcs12.of(store, Files.readAllBytes(store), password).key(CREATED);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Runs {@code keytool} and waits until it ends.
   *
   * @param folder private folder, which also receives the log
   * @throws ConfigException if {@code keytool} is missing
   * @throws IllegalStateException with the output of {@code keytool}, if it fails
   */
  void run(Path folder, List<String> arguments) throws IOException {
    if (!Files.isExecutable(program)) {
      throw new ConfigException(program + ": is missing, but is needed to create certificates: run entrain with a complete JDK or JRE");
    }
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(JVM_OPTIONS);
    command.addAll(arguments);
    Path log = folder.resolve("keytool.log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
    REMOVED_VARIABLES.forEach(builder.environment()::remove);
    int code = finish(builder.start());
    if (code != 0) {
      throw new IllegalStateException("keytool failed with code " + code + ": " + readLog(log));
    }
  }

  private static int finish(Process process) throws IOException {
    process.getOutputStream().close(); // no interactive questions
    try {
      if (process.waitFor(SECONDS, TimeUnit.SECONDS)) {
        return process.exitValue();
      }
      throw new IllegalStateException("keytool did not end within " + SECONDS + " s");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while keytool created a certificate", e);
    } finally {
      process.destroyForcibly();
    }
  }

  private static String readLog(Path log) throws IOException {
    return new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip().replace("keytool error: ", "")
        .replaceAll("\\s*\\R\\s*", "; ");
  }
}
