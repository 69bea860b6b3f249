package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how {@code cli/toolchain.sh} downloads a JDK and Maven. A copy of it asks for a JDK 99, which no machine has, from a local server.
 * The archives of that server contain scripts that say how they were called.
 */
@EnabledOnOs(OS.LINUX)
@Timeout(600)
class ToolchainIT {
  private static final String NEEDS_JDK = "entrain: needs a JDK of release 99 or newer. To get one: ";

  @TempDir
  Path folder;

  private final Map<String, String> variables = new HashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private HttpServer server;
  private Path toolchain;
  private volatile byte[] jdkArchive;
  private volatile byte[] mavenArchive;

  /** The server sends half of an archive, releases a permit, and waits until this says whether to send the rest. */
  private volatile CompletableFuture<Boolean> sendRest = CompletableFuture.completedFuture(true);
  private final Semaphore halvesSent = new Semaphore(0);

  private record Result(int exitCode, String output) {}

  @BeforeEach
  void install() throws IOException, InterruptedException, NoSuchAlgorithmException {
    script("jdk/bin/javac", "");
    script("jdk/bin/java", "echo \"java $*\"");
    Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"99.0.1\"\n");
    script(
        "maven/bin/mvn",
        """
        [ "$1" != -B ] || { mkdir -p cli/target/quick && echo new | tee cli/target/quick/entrain.jar >cli/target/quick/entrain.digest; }
        echo "downloaded mvn $* with $JAVA_HOME"
        """);
    jdkArchive = pack("jdk");
    mavenArchive = pack("maven");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
    copySources();
    Programs.linkInto(
        folder.resolve("tools"), "cat", "chmod", "cksum", "cp", "curl", "dirname", "find", "grep", "gzip", "head", "id", "ln", "mkdir",
        "mktemp", "nice", "mv", "readlink", "rm", "rmdir", "sed", "sha256sum", "stat", "tail", "tar", "tee", "touch", "uname");
    variables.put("PATH", folder.resolve("tools").toString());
    variables.put("HOME", Files.createDirectory(folder.resolve("home of mine")).toString());
    toolchain = folder.resolve("home of mine/.cache/entrain/toolchain");
  }

  /** JUnit would print a warning for each link that it deletes. */
  @AfterEach
  void deleteLinks() {
    Stream.of(folder.resolve("tools").toFile().listFiles()).forEach(File::delete);
  }

  @AfterEach
  void stopServer() {
    sendRest.complete(false);
    server.stop(0);
    threads.close();
  }

  private void script(String name, String commands) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + commands + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private byte[] pack(String name) throws IOException, InterruptedException {
    Process tar = new ProcessBuilder("tar", "-czf", "-", name).directory(folder.toFile()).start();
    byte[] archive = tar.getInputStream().readAllBytes();
    assertThat(tar.waitFor()).isZero();
    return archive;
  }

  /** Gives the copy the address of the server, and the checksums of its present archives. */
  private void copySources() throws IOException, NoSuchAlgorithmException {
    for (String name : List.of("entrain", "mvnw")) {
      script("sources/" + name, Files.readString(Path.of("..", name)));
    }
    String text =
        Files.readString(Path.of("../cli/toolchain.sh")).replace("least_java=25", "least_java=99")
            .replaceAll("url=https://[^/]+", "url=http://127.0.0.1:" + server.getAddress().getPort())
            .replaceAll("(?<=sha256=)\\p{XDigit}{64}(?= ;;)", sha256(jdkArchive))
            .replaceAll("(?<=sha256=)\\p{XDigit}{64}(?=\n)", sha256(mavenArchive));
    script("sources/cli/toolchain.sh", text);
  }

  private static String sha256(byte[] bytes) throws NoSuchAlgorithmException {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    requests.add(path);
    byte[] archive = path.contains("maven") ? mavenArchive : jdkArchive;
    try (exchange) {
      exchange.sendResponseHeaders(200, archive.length);
      int half = archive.length / 2;
      exchange.getResponseBody().write(archive, 0, half);
      exchange.getResponseBody().flush();
      halvesSent.release();
      if (!sendRest.join()) {
        throw new IOException("the connection is lost");
      }
      exchange.getResponseBody().write(archive, half, archive.length - half);
    }
  }

  private Process start(String script, String argument) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(folder.resolve("sources/" + script).toString(), argument).redirectErrorStream(true);
    builder.directory(folder.toFile()).environment().clear();
    builder.environment().putAll(variables);
    return builder.start();
  }

  private static Result finish(Process process) throws IOException, InterruptedException {
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  /** Runs {@code mvnw test}, and returns its output. */
  private String runMaven(int exitCode) throws IOException, InterruptedException {
    Result result = finish(start("mvnw", "test"));
    assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
    return result.output();
  }

  private List<Path> downloadFolders() throws IOException {
    try (Stream<Path> files = Files.list(toolchain)) {
      return files.filter(file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)).toList();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "wget"})
  void shouldDownloadBothToolsOnceForBothCommands(String downloader) throws IOException, InterruptedException {
    Files.delete(folder.resolve("tools/curl"));
    Programs.linkInto(folder.resolve("tools"), downloader);
    Result first = finish(start("entrain", "--version"));
    assertThat(first.output()).contains("downloading JDK 99", "downloading Maven 3.10", toolchain.toString(), "ENTRAIN_NO_DOWNLOAD")
        .endsWith("io.entrain.cli.Main --version\n");
    assertThat(runMaven(0)).startsWith("downloaded mvn test with " + toolchain.resolve("jdk-99-Linux-"));
    assertThat(requests).hasSize(2);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(toolchain.getParent()))).isEqualTo("rwx------");
  }

  @ParameterizedTest
  @CsvSource({"3.6.3, 1", "3.8.7, 1", "3.9.16, 1", "3.10.0, 0", "4.0.0, 0"})
  void shouldDownloadOnlyWhatIsMissingOrTooOld(String installedMaven, int downloads) throws IOException, InterruptedException {
    variables.put("JAVA_HOME", folder.resolve("jdk").toString());
    script("tools/mvn", "printf 'Apache Maven %s\\nMaven home: /usr\\n' " + installedMaven);
    assertThat(runMaven(0)).contains(downloads == 0 ? "Apache Maven " + installedMaven : "downloaded mvn test");
    assertThat(requests).hasSize(downloads).allMatch(path -> path.contains("maven"));
  }

  @Test
  void shouldDownloadNoMavenForADistribution() throws IOException, InterruptedException {
    Files.move(folder.resolve("sources/cli"), folder.resolve("sources/lib"));
    Files.createFile(folder.resolve("sources/lib/compute.options"));
    assertThat(finish(start("entrain", "--version")).output()).endsWith("io.entrain.cli.Main --version\n");
    assertThat(requests).singleElement().asString().contains("OpenJDK99U");
  }

  @Test
  void shouldDownloadNothingIfAVariableForbidsIt() throws IOException, InterruptedException {
    variables.put("ENTRAIN_NO_DOWNLOAD", "1");
    assertThat(runMaven(1).lines()).singleElement().asString().startsWith(NEEDS_JDK);
    assertThat(requests).isEmpty();
    assertThat(folder.resolve("home of mine")).isEmptyDirectory();
  }

  @Test
  void shouldSayHowToInstallTheToolsWithoutANetwork() throws IOException, InterruptedException {
    server.stop(0);
    assertThat(runMaven(1)).contains("the download failed\n" + NEEDS_JDK);
    assertThat(toolchain).isEmptyDirectory();
  }

  @Test
  void shouldRefuseAnArchiveWithAWrongChecksum() throws IOException, InterruptedException, NoSuchAlgorithmException {
    String expected = sha256(jdkArchive);
    script("jdk/bin/java", "echo another one");
    jdkArchive = pack("jdk");
    assertThat(runMaven(1)).contains("checksum is '" + sha256(jdkArchive) + "', and must be " + expected, NEEDS_JDK);
    assertThat(toolchain).isEmptyDirectory();
  }

  @Test
  void shouldRefuseAJdkThatDoesNotRunOnThisMachine() throws IOException, InterruptedException, NoSuchAlgorithmException {
    script("jdk/bin/javac", "exit 127");
    jdkArchive = pack("jdk");
    copySources();
    assertThat(runMaven(1)).contains("does not run on this machine", NEEDS_JDK);
    assertThat(toolchain).isEmptyDirectory();
  }

  @Test
  void shouldBeginAgainAfterALostConnection() throws IOException, InterruptedException {
    sendRest = CompletableFuture.completedFuture(false);
    assertThat(runMaven(1)).contains("the download failed\n" + NEEDS_JDK);
    assertThat(toolchain).isEmptyDirectory();
    sendRest = CompletableFuture.completedFuture(true);
    assertThat(runMaven(0)).contains("downloaded mvn test");
  }

  @Test
  void shouldRemoveWhatAKilledDownloadHasLeft() throws IOException, InterruptedException {
    sendRest = new CompletableFuture<>();
    Process killed = start("mvnw", "test");
    halvesSent.acquire();
    List<ProcessHandle> children = killed.descendants().toList();
    killed.destroyForcibly().waitFor();
    children.forEach(ProcessHandle::destroyForcibly);
    Path left = downloadFolders().getFirst();
    Files.setLastModifiedTime(left.resolve("incomplete"), FileTime.from(Instant.now().minus(Duration.ofDays(2))));
    sendRest.complete(true);
    assertThat(runMaven(0)).contains("downloading JDK 99", "downloaded mvn test");
    assertThat(downloadFolders()).hasSize(2).doesNotContain(left);
  }

  @Test
  void shouldDownloadAToolAgainThatWasDeleted() throws IOException, InterruptedException {
    runMaven(0);
    Files.delete(downloadFolders().stream().sorted().findFirst().orElseThrow().resolve("files/bin/javac"));
    assertThat(runMaven(0)).contains("downloading JDK 99", "downloaded mvn test").doesNotContain("downloading Maven");
  }

  @Test
  void shouldServeTwoProcessesThatDownloadAtTheSameTime() throws IOException, InterruptedException {
    sendRest = new CompletableFuture<>();
    List<Process> both = List.of(start("mvnw", "test"), start("mvnw", "test"));
    halvesSent.acquire(2);
    sendRest.complete(true);
    for (Process process : both) {
      assertThat(finish(process).output()).contains("downloaded mvn test");
    }
    assertThat(downloadFolders()).hasSize(2);
  }

  @Test
  void shouldNotRunToolsThatOthersCouldHaveChanged() throws IOException, InterruptedException {
    runMaven(0);
    Files.setPosixFilePermissions(toolchain, PosixFilePermissions.fromString("rwxrwx---"));
    assertThat(runMaven(1)).contains(toolchain + " must be a folder to which only you can write").doesNotContain("downloaded mvn");
  }

  @Test
  void shouldTurnToCondaEvenIfOnlyAVariableNamesIt() throws IOException, InterruptedException {
    sendRest = CompletableFuture.completedFuture(false);
    script(
        "miniforge/bin/conda",
        """
        case $* in
          *'--override-channels --channel conda-forge openjdk=99') mkdir -p "$4/lib" && cp -R jdk "$4/lib/jvm" ;;
        esac
        """);
    script("tools/mvn", "echo \"installed mvn $*\"");
    variables.put("CONDA_EXE", folder.resolve("miniforge/bin/conda").toString());
    assertThat(runMaven(0)).contains("the download failed", "from conda-forge, with conda", "installed mvn test");
  }

  @Test
  void shouldPreferThePinnedArchivesToConda() throws IOException, InterruptedException {
    script("tools/mamba", "exit 1");
    assertThat(runMaven(0)).contains("downloaded mvn test").doesNotContain("mamba");
  }

  @Test
  void shouldNameTheLogIfCondaFailsToo() throws IOException, InterruptedException {
    sendRest = CompletableFuture.completedFuture(false);
    script("tools/mamba", "mkdir -p \"$4/lib\"; echo 'no such package'; exit 1");
    assertThat(runMaven(1)).contains("mamba failed; its log is " + toolchain.resolve("conda.log"), NEEDS_JDK);
    assertThat(toolchain.resolve("conda.log")).hasContent("no such package");
  }

  @Test
  void shouldReplaceTheDownloadsOfOtherPins() throws IOException, InterruptedException {
    runMaven(0);
    String pinned = Files.readString(folder.resolve("sources/cli/toolchain.sh"));
    script("sources/cli/toolchain.sh", pinned.replaceAll("(?m)^(temurin|maven)_version=.*", "$1_version=99.1_1"));
    assertThat(runMaven(0)).containsPattern("downloaded mvn test with .*-99.1_1\n");
    assertThat(requests).hasSize(4);
    assertThat(downloadFolders()).hasSize(2).allMatch(download -> download.getFileName().toString().contains("-99.1_1."));
  }

  /**
   * With the real micromamba. The copy of the script overlooks the JDKs of this machine and knows no archive of one, and the Maven on the
   * PATH is too old. The new Maven then downloads a plugin, with the certificates of the new JDK.
   */
  @Test
  @Tag("slow")
  void shouldGetAJdkFromCondaForgeAndMavenFromItsMakers() throws IOException, InterruptedException {
    script(
        "sources/cli/toolchain.sh",
        Files.readString(Path.of("../cli/toolchain.sh")).replace("choose_installed_jdk && return", "")
            .replaceAll("url=.*temurin.*", "url="));
    script("tools/mvn", "echo Apache Maven 3.6.3");
    variables.putAll(System.getenv());
    variables.put("PATH", folder.resolve("tools") + ":" + System.getenv("PATH"));
    variables.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    variables.put("MAVEN_ARGS", "--show-version -Dmaven.repo.local=" + folder.resolve("repository"));
    assertThat(finish(start("mvnw", "clean:help")).output())
        .contains("Apache Maven 3.10.", "Java version: 25.", "runtime: " + folder.resolve("cache/entrain/toolchain"), "BUILD SUCCESS")
        .doesNotContain("failed", "could not");
  }
}
