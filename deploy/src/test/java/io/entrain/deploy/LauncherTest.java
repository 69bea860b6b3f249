package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the options and variables that the script {@code entrain} passes to Java. A script in place of {@code java} prints them, and
 * another one replaces {@code locale}.
 */
@DisabledOnOs(OS.WINDOWS)
class LauncherTest {
  private static final String EXIT_WITHOUT_MEMORY = "-XX:+ExitOnOutOfMemoryError";
  private static final Path TOOLCHAIN = Path.of("../cli/toolchain.sh");

  @TempDir
  Path folder;

  @BeforeEach
  void install() throws IOException {
    script("bin/entrain", Files.readString(Path.of("../entrain")));
    script("lib/toolchain.sh", Files.readString(TOOLCHAIN));
    script("sources/tree/entrain", Files.readString(Path.of("../entrain")));
    script("sources/tree/cli/toolchain.sh", Files.readString(TOOLCHAIN));
    Files.writeString(folder.resolve("lib/entrain.jar"), "");
    Files.writeString(folder.resolve("lib/entrain.digest"), "0123abcd\n");
    Files.writeString(folder.resolve("lib/compute.options"), "");
    script("jdk/bin/javac", "");
    script(
        "jdk/bin/java",
        """
        #!/bin/sh
        for argument in "$@"; do
          case $argument in -XX:AOTCacheOutput=*) printf %s "${CACHED-classes}" >"${argument#*=}" ;; esac
        done
        case " $* " in *" io.entrain.cli.VectorArchive "*)
          shift $(($# - 2))
          echo classes >"$1"
          printf %s "${VECTOR_OPTIONS-options}" >"$2"
        esac
        printf '%s\\n' "LC_ALL=$LC_ALL" "$@"
        """);
    Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    locales("C.UTF-8 de_DE.UTF-8", "de_DE@euro");
  }

  private void script(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private void needJava99(String folderOfToolchain) throws IOException {
    script(folderOfToolchain + "/toolchain.sh", Files.readString(TOOLCHAIN).replace("least_java=25", "least_java=99"));
  }

  /** Sets the installed locales. */
  private void locales(String withUtf8, String withLatin9) throws IOException {
    script(
        "tools/locale",
        """
        #!/bin/sh
        [ "$1" = charmap ] || { printf '%%s\\n' C %1$s %2$s; exit; }
        case " %1$s " in *" $LC_ALL "*) echo UTF-8; exit ;; esac
        case " %2$s " in *" $LC_ALL "*) echo ISO-8859-15; exit ;; esac
        echo ANSI_X3.4-1968
        """.formatted(withUtf8, withLatin9));
  }

  /** Runs the script and returns the lines printed by the replacement of {@code java}. */
  private List<String> start(Map<String, String> variables, String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(folder.resolve("bin/entrain").toString()).redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    Map<String, String> environment = builder.environment();
    environment.keySet().removeAll(List.of("LC_ALL", "LC_CTYPE", "LANG", "ENTRAIN_JAVA_OPTS"));
    environment.keySet().removeAll(List.of("SLURM_JOB_ID", "LSB_JOBID", "PBS_JOBID", "SGE_TASK_ID"));
    environment.put("JAVA_HOME", folder.resolve("jdk").toString());
    environment.put("XDG_CACHE_HOME", "/dev/null");
    environment.merge("PATH", folder.resolve("tools").toString(), (path, tools) -> tools + ":" + path);
    environment.putAll(variables);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.lines().toList();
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

  @Test
  void shouldEndIfTheBuildFails() throws IOException, InterruptedException {
    assertThat(build(1)).contains("entrain: the build failed; its log is ").doesNotContain("io.entrain.cli.Main");
  }

  /** The variables with which the script makes caches. */
  private Map<String, String> withCaches() {
    return Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString());
  }

  /** Starts a command, and another one as soon as there are as many caches as given; returns the lines of the second. */
  private List<String> startAfterCaches(int number, Map<String, String> variables, String... commands)
      throws IOException, InterruptedException {
    start(variables, commands[0], "x");
    await().until(() -> caches().size() == number);
    return start(variables, commands[1], "x");
  }

  private List<Path> caches() throws IOException {
    try (Stream<Path> folders = Files.list(folder.resolve("cache/entrain/startup"))) {
      return folders.flatMap(each -> Stream.of(each.toFile().listFiles())).map(File::toPath)
          .filter(file -> file.toString().endsWith(".aot")).toList();
    }
  }

  /** Starts a command that makes its cache first. Returns the cache with which Java is started. {@code more}: names and values. */
  private Optional<Path> cacheMadeNow(String... more) throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>(withCaches());
    variables.put("ENTRAIN_CACHE", "now");
    for (int i = 0; i < more.length; i += 2) {
      variables.put(more[i], more[i + 1]);
    }
    return start(variables, "param", "x").stream().filter(argument -> argument.startsWith("-XX:AOTCache=")).findFirst()
        .map(argument -> Path.of(argument.substring(argument.indexOf('=') + 1)));
  }

  private static void age(Path file, int days) throws IOException {
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(days))));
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
  void shouldStartWithACacheThatAnEarlierCommandHasMade() throws IOException, InterruptedException {
    assertThat(startAfterCaches(1, withCaches(), "param", "param"))
        .anyMatch(argument -> argument.startsWith("-XX:AOTCache=" + folder.resolve("cache")));
  }

  @Test
  void shouldKeepTheCacheInAnotherTimeZone() throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>(withCaches());
    startAfterCaches(1, variables, "param", "param");
    variables.put("TZ", "Asia/Tokyo");
    assertThat(start(variables, "param", "x")).anyMatch(argument -> argument.startsWith("-XX:AOTCache="));
  }

  @ParameterizedTest
  @ValueSource(strings = {"entrain.digest", "entrain.jar", "added.jar"})
  void shouldMakeTheCacheAgainForNewLibraries(String changed) throws IOException, InterruptedException {
    Path old = cacheMadeNow().orElseThrow();
    Files.writeString(folder.resolve("lib").resolve(changed), "4567cdef\n");
    assertThat(cacheMadeNow().orElseThrow()).isNotEqualTo(old);
  }

  @Test
  void shouldKeepTheCacheOfAnotherJdkUntilItIsUnusedFor30Days() throws IOException, InterruptedException {
    Path first = cacheMadeNow().orElseThrow();
    Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.2\"\n");
    Path second = cacheMadeNow().orElseThrow();
    age(first.getParent(), 29);
    cacheMadeNow();
    assertThat(caches()).containsExactlyInAnyOrder(first, second);
    age(first.getParent(), 32);
    age(second.getParent(), 32);
    assertThat(cacheMadeNow("CACHED", "made again").orElseThrow()).hasContent("classes");
    assertThat(first.getParent()).doesNotExist();
  }

  @Test
  void shouldNotNeedTheWorkingDirectoryOfTheUserToMakeACache() throws IOException, InterruptedException {
    script("jdk/bin/java", Files.readString(folder.resolve("jdk/bin/java")).replace("${CACHED-classes}", "$PWD"));
    assertThat(cacheMadeNow().orElseThrow()).content().startsWith(folder.resolve("cache").toString());
  }

  @Test
  void shouldRemoveTheUnusedCachesOfEarlierReleases() throws IOException, InterruptedException {
    Path earlier = Files.createDirectories(folder.resolve("cache/entrain/opt/entrain/bin"));
    Path used = Files.createFile(earlier.resolve("read-1.aot"));
    Path unused = Files.createFile(earlier.resolve("fit-1.aot"));
    Files.setAttribute(unused, "lastAccessTime", FileTime.from(Instant.now().minus(Duration.ofDays(32))));
    cacheMadeNow();
    assertThat(earlier.toFile().listFiles()).containsExactly(used.toFile());
  }

  @Test
  void shouldTryAgainADayAfterACacheCouldNotBeMade() throws IOException, InterruptedException {
    assertThat(cacheMadeNow("CACHED", "")).isEmpty();
    assertThat(cacheMadeNow()).isEmpty();
    age(caches().getFirst(), 2);
    assertThat(cacheMadeNow()).isPresent();
  }

  @Test
  void shouldKeepCachesPrivateAndUseNoneThatOthersCanChange() throws IOException, InterruptedException {
    Path caches = Files.createDirectories(folder.resolve("cache/entrain"));
    Files.setPosixFilePermissions(caches, PosixFilePermissions.fromString("rwxrwxr-x"));
    Path cache = cacheMadeNow().orElseThrow();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(caches))).isEqualTo("rwx------");
    Files.setPosixFilePermissions(cache.getParent(), PosixFilePermissions.fromString("rwxrwx---"));
    assertThat(cacheMadeNow()).isEmpty();
  }

  /** Had the first command begun a cache, the second one would get none, or that one. */
  @Test
  void shouldMakeACacheInABatchJobOnlyIfAsked() throws IOException, InterruptedException {
    assertThat(cacheMadeNow("SLURM_JOB_ID", "7", "ENTRAIN_CACHE", "", "CACHED", "unasked")).isEmpty();
    assertThat(cacheMadeNow("SLURM_JOB_ID", "7").orElseThrow()).hasContent("classes");
  }

  @Test
  void shouldKeepACacheForEachKindOfCommand() throws IOException, InterruptedException {
    String[][] kinds = {{"param", "plot"}, {"list", "pause"}, {"train", "test"}, {"fit", "perturb"}};
    for (int kind = 0; kind < kinds.length; kind++) {
      assertThat(startAfterCaches(kind + 1, withCaches(), kinds[kind])).anyMatch(argument -> argument.startsWith("-XX:AOTCache="));
    }
  }

  private void awaitCacheOfNode() {
    await().until(() -> caches().size() == 1 && Files.notExists(Path.of(caches().getFirst().toString().replace(".aot", ".new"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "7"})
  void shouldLetANodeMakeTheCacheOfItsJobsAlsoInABatchJob(String batchJob) throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>(withCaches());
    variables.put("SLURM_JOB_ID", batchJob);
    List<String> first = start(variables, "node");
    awaitCacheOfNode();
    assertThat(first).contains("-Dentrain.job-cache=" + caches().getFirst()).isEqualTo(start(variables, "node"));
    assertThat(start(variables, "fit", "x")).contains("-XX:AOTCache=" + caches().getFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "param, -XX:MaxRAM=40g, false",
    "param, -XX:MaxRAM=44g, true",
    "param, -XX:MaxRAM=1t -Xmx31G, false",
    "list, -Xmx1g -Xmx32768m, true",
    "fit, -XX:MaxRAM=300g, false",
    "fit, -XX:MaxRAM=300g -XX:MaxRAMPercentage=90, true",
    "train, -XX:-UseCompressedOops, true"
  })
  void shouldKeepASeparateCacheForHeapsWithoutCompressedPointers(String command, String options, boolean large)
      throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>(withCaches());
    variables.putAll(Map.of("ENTRAIN_CACHE", "now", "ENTRAIN_JAVA_OPTS", options));
    assertThat(start(variables, command, "x").contains("-XX:-UseCompressedOops")).isEqualTo(large);
    assertThat(caches().getFirst().toString().endsWith("-large.aot")).isEqualTo(large);
  }

  private static Optional<Path> vectorClasses(List<String> arguments) {
    return arguments.stream().filter(argument -> argument.startsWith("-Xbootclasspath/a:")).findFirst()
        .map(argument -> Path.of(argument.substring(argument.indexOf(':') + 1)));
  }

  @Test
  void shouldReplaceTheModuleForVectorsByACopyThatItMakesIfItIsMissing() throws IOException, InterruptedException {
    List<String> first = start(withCaches(), "node");
    awaitCacheOfNode();
    Path copy = vectorClasses(first).orElseThrow();
    assertThat(first).contains("@" + copy.toString().replace(".jar", ".options")).noneMatch(word -> word.endsWith("compute.options"));
    Files.delete(copy);
    assertThat(vectorClasses(start(withCaches(), "node"))).contains(copy);
    assertThat(copy).isNotEmptyFile();
  }

  /** With another JVM, without a cache that can be written, and with a cache that a class path cannot name. */
  @ParameterizedTest
  @CsvSource({"cache, ''", "/dev/null, options", "a:b, options"})
  void shouldKeepTheModuleForVectorsIfNoCopyCanBeUsed(String cache, String options) throws IOException, InterruptedException {
    List<String> arguments =
        start(Map.of("XDG_CACHE_HOME", folder.resolve(cache).toString(), "VECTOR_OPTIONS", options, "ENTRAIN_CACHE", "now"), "node");
    assertThat(vectorClasses(arguments)).isEmpty();
    assertThat(arguments).contains("@" + folder.toRealPath().resolve("lib/compute.options"));
  }

  @Test
  void shouldWarmUpKernelsOnlyWithTheProfilesOfACache() throws IOException, InterruptedException {
    assertThat(start(withCaches(), "train", "x")).noneMatch(argument -> argument.contains("warm-up"));
    await().until(() -> caches().size() == 1);
    assertThat(start(withCaches(), "train", "x")).contains("-Dentrain.warm-up=train");
  }

  @Test
  void shouldMakeNoCacheToPrintTheVersion() throws IOException, InterruptedException {
    start(withCaches(), "--version");
    assertThat(folder.resolve("cache")).doesNotExist();
  }

  /** As container images need it. */
  @Test
  void shouldMakeTheCacheFirstIfAsked() throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>(withCaches());
    variables.put("ENTRAIN_CACHE", "now");
    assertThat(start(variables, "--version")).anyMatch(argument -> argument.startsWith("-XX:AOTCache="));
  }

  @ParameterizedTest
  @CsvSource({
    "ENTRAIN_JAVA_OPTS, -Xmx1g -XX:UseAVX=2",
    "JDK_JAVA_OPTIONS, -XX:MaxVectorSize=16",
    "JAVA_TOOL_OPTIONS, -XX:UseSVE=0",
    "_JAVA_OPTIONS, -XX:UseAVX=2"
  })
  void shouldUseNoCacheIfAnOptionChangesTheVectorLength(String variable, String options) throws IOException, InterruptedException {
    Map<String, String> variables = new HashMap<>(withCaches());
    variables.put("ENTRAIN_CACHE", "now");
    assertThat(start(variables, "train", "x")).anyMatch(argument -> argument.startsWith("-XX:AOTCache="));
    variables.put(variable, options);
    assertThat(start(variables, "train", "x")).contains("train").noneMatch(argument -> argument.startsWith("-XX:AOTCache="));
  }

  @Test
  void shouldStartWithoutACacheIfNoneCanBeWritten() throws IOException, InterruptedException {
    assertThat(start(Map.of("XDG_CACHE_HOME", "/dev/null"), "param", "x")).contains("param")
        .noneMatch(argument -> argument.contains("AOT"));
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
        "Darwin; brew; brew install openjdk@99 maven",
        "Linux; apt-cache; sudo apt install openjdk-99-jdk-headless maven",
        "Linux; micromamba; micromamba create -n entrain -c conda-forge openjdk=99 maven && micromamba activate entrain",
        "Darwin; curl; curl -s https://get.sdkman.io | bash && . ~/.sdkman/bin/sdkman-init.sh && sdk install java && sdk install maven"
      })
  void shouldNameOneCommandForTheJdkAndMavenInASourceTree(String system, String packageManager, String command)
      throws IOException, InterruptedException {
    needJava99("sources/tree/cli");
    script("tools/uname", "#!/bin/sh\necho " + system + "\n");
    script("tools/" + packageManager, "#!/bin/sh\n");
    assertThat(startAndFail("sources/tree/entrain")).endsWith("To get both a JDK and Maven: " + command + "\n");
  }

  @Test
  void shouldSayHowToGetMaven() throws IOException, InterruptedException {
    script("tools/apt-cache", "#!/bin/sh\n");
    assertThat(startAndFail("sources/tree/entrain"))
        .startsWith("entrain: needs Apache Maven").endsWith("sudo apt install openjdk-25-jdk-headless maven\n");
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
