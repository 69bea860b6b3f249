package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the options and variables that the script {@code entrain} passes to Java, and how it finds Java and builds the sources. */
@DisabledOnOs(OS.WINDOWS)
class LauncherTest extends LauncherFixture {
  private static final String EXIT_WITHOUT_MEMORY = "-XX:+ExitOnOutOfMemoryError";

  private void needJava99(String folderOfToolchain) throws IOException {
    script(folderOfToolchain + "/toolchain.sh", Files.readString(TOOLCHAIN).replace("least_java=25", "least_java=99"));
  }

  @ParameterizedTest
  @CsvSource({"C.UTF-8 de_DE.UTF-8, C.UTF-8", "en_US.UTF-8 de_DE.UTF-8, en_US.UTF-8", "sv_SE.utf8, sv_SE.utf8"})
  void shouldChooseAnInstalledUtf8LocaleIfNoneIsSet(String installed, String chosen) throws IOException, InterruptedException {
    locales(installed, "");
    assertThat(start(Map.of(), "param", "x")).startsWith("LC_ALL=" + chosen);
  }

  @ParameterizedTest
  @ValueSource(strings = {"C", "POSIX", "fr_FR.UTF-8"})
  void shouldReplaceAsciiAndMissingLocalesByUtf8(String locale) throws IOException, InterruptedException {
    assertThat(start(Map.of("LC_ALL", locale), "param", "x")).startsWith("LC_ALL=C.UTF-8");
  }

  @Test
  void shouldKeepAnInstalledLocaleWithAnotherCharacterSet() throws IOException, InterruptedException {
    assertThat(start(Map.of("LANG", "de_DE@euro"), "param", "x")).startsWith("LC_ALL=de_DE@euro");
  }

  /** A node passes its options on to the processes of its jobs, which can have smaller heaps. */
  @ParameterizedTest
  @CsvSource({"fit, -Xmx3g, true", "engine, -XX:MaxRAM=8g, true", "fit, -Xmx2g, false", "train, -Xmx8g, false", "node, -Xmx8g, false"})
  void shouldEnlargeTheYoungGenerationOfAFitOnlyInALargeHeap(String command, String options, boolean enlarged)
      throws IOException, InterruptedException {
    assertThat(start(Map.of("ENTRAIN_JAVA_OPTS", options), command, "x").contains("-XX:MaxNewSize=192m")).isEqualTo(enlarged);
  }

  @Test
  void shouldTakeTheHomeDirectoryFromTheEnvironment() throws IOException, InterruptedException {
    assertThat(start(Map.of("HOME", "/home/of my own"), "nodes")).contains("-Duser.home=/home/of my own");
  }

  /** The program {@code script} provides the terminal. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldTellHowItWasCalledOnlyInATerminal() throws IOException, InterruptedException {
    assertThat(start(Map.of(), "param", "x")).noneMatch(argument -> argument.startsWith("-Dentrain.typed"));
    Files.move(folder.resolve("bin/entrain"), folder.resolve("bin/moved"));
    script("bin/entrain", "#!/bin/sh\ncd " + folder + " && exec script -qec 'bin/moved param x' /dev/null\n");
    assertThat(start(Map.of("PATH", "/usr/bin:/bin"))).contains("-Dentrain.typed=bin/moved");
  }

  /** Runs the script in a source tree, with a replacement of Maven that ends its output as Maven does: without a new line. */
  private String build(int exitCode) throws IOException, InterruptedException {
    script(
        "tools/mvn",
        """
        #!/bin/sh
        [ "$2" != --version ] || exit
        mkdir -p cli/target/quick && echo new | tee cli/target/quick/entrain.jar >cli/target/quick/entrain.digest
        echo '[INFO] Building Entrain config 0.2.0            [2/9]'
        printf '\\033[0m'
        exit %d
        """.formatted(exitCode));
    ProcessBuilder builder = new ProcessBuilder(folder.resolve("sources/tree/entrain").toString(), "param", "x").redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
    builder.environment().put("XDG_CACHE_HOME", "/dev/null");
    builder.environment().merge("PATH", folder.resolve("tools").toString(), (path, tools) -> tools + ":" + path);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isEqualTo(exitCode);
    return output;
  }

  @Test
  void shouldShowEachModuleThatItBuilds() throws IOException, InterruptedException {
    assertThat(build(0)).contains("entrain:   config [2/9]\n", "io.entrain.cli.Main\nparam\nx\n").doesNotContain("failed");
  }

  @Test
  void shouldNotChangeFilesThatARunningProgramReads() throws IOException, InterruptedException {
    Path jar = folder.resolve("sources/tree/cli/target/quick/entrain.jar");
    Files.createDirectories(jar.getParent());
    Files.writeString(jar, "old");
    try (InputStream running = Files.newInputStream(jar)) {
      build(0);
      assertThat(running.readAllBytes()).asString().isEqualTo("old");
    }
    assertThat(jar).hasContent("new");
  }

  @ParameterizedTest
  @CsvSource({"cli/toolchain.sh, for module in (.*); do", "entrain.cmd, \\$modules = (.*);"})
  void shouldLookForChangesInEachModule(String script, String list) throws IOException {
    String modules = Files.readString(Path.of("../pom.xml")).replaceFirst("(?s).*?<modules>(.*?)</modules>.*", "$1");
    String listed = Pattern.compile(list).matcher(Files.readString(Path.of("..", script))).results().findFirst().orElseThrow().group(1);
    assertThat(listed.replace("'", "").split("[, ]+"))
        .containsExactlyInAnyOrder(modules.replaceAll("</?module>", "").strip().split("\\s+"));
  }

  @Test
  void shouldEndIfTheBuildFails() throws IOException, InterruptedException {
    assertThat(build(1)).contains("entrain: the build failed; its log is ").doesNotContain("io.entrain.cli.Main");
  }

  @Test
  void shouldLeaveNoLockIfNobodyReadsItsMessages() throws IOException, InterruptedException {
    script("tools/mvn", "#!/bin/sh\nyes '[INFO] Building Entrain config 0.2.0 [2/9]' | head -n 5000\nexit 1\n");
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", "sources/tree/entrain param 2>&1 | true").directory(folder.toFile());
    builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
    builder.environment().merge("PATH", folder.resolve("tools").toString(), (path, tools) -> tools + ":" + path);
    assertThat(builder.start().waitFor()).isZero();
    await().until(() -> Files.notExists(folder.resolve("sources/tree/target/quick/building")));
  }

  @Test
  void shouldSayThatAJdkIsMissingBeforeItCreatesAnything() throws IOException, InterruptedException {
    needJava99("lib");
    assertThat(startAndFail("bin/entrain").lines()).singleElement().asString()
        .startsWith("entrain: needs a JDK of release 99 or newer. To get one: ");
    assertThat(folder.resolve("work")).isEmptyDirectory();
  }

  @Test
  void shouldNameTheCommandThatInstallsAJdkHere() throws IOException, InterruptedException {
    needJava99("lib");
    script("tools/uname", "#!/bin/sh\necho Linux\n");
    script("tools/apt-cache", "#!/bin/sh\n[ \"$*\" = 'show openjdk-99-jdk-headless' ]\n");
    assertThat(startAndFail("bin/entrain")).endsWith("To get one: sudo apt install openjdk-99-jdk-headless\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "Darwin; brew; brew install openjdk@99",
        "Linux; apt-cache; sudo apt install openjdk-99-jdk-headless",
        "Linux; micromamba; micromamba create -n entrain -c conda-forge openjdk=99 && micromamba activate entrain",
        "Darwin; curl; curl -s https://get.sdkman.io | bash && . ~/.sdkman/bin/sdkman-init.sh && sdk install java"
      })
  void shouldNameTheCommandOfEachPackageManagerInASourceTree(String system, String packageManager, String command)
      throws IOException, InterruptedException {
    needJava99("sources/tree/cli");
    script("tools/uname", "#!/bin/sh\necho " + system + "\n");
    script("tools/" + packageManager, "#!/bin/sh\n");
    assertThat(startAndFail("sources/tree/entrain")).endsWith("To get one: " + command + "\n");
  }

  @Test
  void shouldSayHowToGetMaven() throws IOException, InterruptedException {
    assertThat(startAndFail("sources/tree/entrain")).startsWith("entrain: needs Apache Maven 3.10").contains("maven.apache.org/download");
    assertThat(folder.resolve("sources/tree/target/quick/building")).doesNotExist();
  }

  /** As the stub /usr/bin/java of macOS, which starts the java of JAVA_HOME, even if that is the stub itself. */
  @Test
  void shouldUseTheJdkBehindAStub() throws IOException, InterruptedException {
    script("usr/bin/javac", "");
    script(
        "usr/bin/java",
        """
        #!/bin/sh
        [ -z "${JAVA_HOME:-}" ] || { echo the stub calls itself; exit 1; }
        printf '%%s\\n' 'Property settings:' '    java.home = %s' 'openjdk version "25.0.1"' >&2
        """.formatted(folder.resolve("jdk")));
    script("jdk/bin/java", "#!/bin/sh\necho the real one\n");
    Map<String, String> onPath = Map.of("JAVA_HOME", "", "PATH", folder.resolve("usr/bin") + ":" + System.getenv("PATH"));
    assertThat(start(onPath, "param", "x")).containsExactly("the real one");
    assertThat(start(Map.of("JAVA_HOME", folder.resolve("usr").toString()), "param", "x")).containsExactly("the real one");
  }

  /** Runs a script on a machine that has no package manager and no Maven, except in the folder tools, and allows no downloads. */
  private String startAndFail(String script) throws IOException, InterruptedException {
    Path path = Programs.linkInto(folder.resolve("tools"), "find", "grep", "head", "mkdir", "readlink", "rmdir", "sed", "uname");
    ProcessBuilder builder = new ProcessBuilder(folder.resolve(script).toString(), "param").redirectErrorStream(true);
    builder.directory(Files.createDirectory(folder.resolve("work")).toFile());
    builder.environment().keySet().removeAll(List.of("CONDA_EXE", "MAMBA_EXE"));
    builder.environment().put("ENTRAIN_NO_DOWNLOAD", "1");
    builder.environment().put("XDG_CACHE_HOME", "/dev/null");
    builder.environment().put("PATH", path.toString());
    builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isEqualTo(1);
    return output;
  }

  @Test
  void shouldTakeTheJavaOfTheArchiveFirst() throws IOException, InterruptedException {
    script("runtime/bin/java", "#!/bin/sh\necho the own one\n");
    assertThat(start(Map.of(), "param", "x")).containsExactly("the own one");
  }

  @Test
  void shouldEndANodeWithoutMemory() throws IOException, InterruptedException {
    assertThat(start(Map.of(), "--debug", "node", "--port", "0"))
        .contains(EXIT_WITHOUT_MEMORY, "-XX:MaxRAMPercentage=75", "-XX:+UseAdaptiveSizePolicyWithSystemGC");
  }

  @Test
  void shouldNotConfuseADirectoryCalledNodeWithTheCommand() throws IOException, InterruptedException {
    assertThat(start(Map.of(), "train", "node", "-n", "2")).contains("node").doesNotContain(EXIT_WITHOUT_MEMORY);
  }

  @Test
  void shouldFitTheJvmIntoALimitOfVirtualMemoryOrSayWhatToDo() throws IOException, InterruptedException {
    Files.move(folder.resolve("bin/entrain"), folder.resolve("bin/launcher"));
    script("bin/entrain", "#!/bin/sh\nulimit -v \"$LIMIT\"\n\"${0%/*}/launcher\" \"$@\" || echo \"exit code $?\"\n");

    assertThat(start(Map.of("LIMIT", "2000000"), "inspect")).contains("-Xmx639m", "-XX:CompressedClassSpaceSize=96m");
    assertThat(String.join("\n", start(Map.of("LIMIT", "1000000"), "inspect"))).contains("limited to 976 MiB (ulimit -v)", "exit code 1");
  }
}
