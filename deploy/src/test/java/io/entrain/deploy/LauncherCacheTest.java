package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when the script {@code entrain} makes, uses and removes its start-up caches. */
@DisabledOnOs(OS.WINDOWS)
class LauncherCacheTest extends LauncherFixture {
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
    "param, -XX:MaxRAM=38g, false",
    "param, -XX:MaxRAM=40g, true",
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
}
