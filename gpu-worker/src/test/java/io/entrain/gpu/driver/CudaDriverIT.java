package io.entrain.gpu.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls a library that stands in for the driver of NVIDIA: through JCuda, and directly. */
@Tag("slow")
final class CudaDriverIT {
  private static final String CLASS_PATH = StandInDriver.CLASS_PATH;

  @TempDir
  private static Path directory;

  private static StandInDriver driver;

  @BeforeAll
  static void compileDriver() throws IOException, InterruptedException {
    driver = new StandInDriver(directory);
  }

  private static void requireJCuda() {
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "JCuda has no library for this system");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldPassEverythingToTheDriver(boolean direct) throws IOException {
    assertThat(run(direct, Map.of(), "use")).containsExactly(
        "DeviceFacts[name=Stand-in 0, memoryBytes=1073741824, multiprocessors=132, sharedBytesPerBlock=232448, computeCapability=90, "
            + "watchdog=false]",
        "copied true",
        "mapped [4711.0, 4712.0]",
        "filled [0, 7]",
        "started [5, 0, 0, 1071644672, 1048576000, 0, 3, 64, 100000, 0] busy false",
        "together [4, 128, 0, 1]",
        "kernel echo_32 cannot be started with Launch[blocks=1, threads=2000, sharedBytes=0, cooperative=false]: CUDA_ERROR_INVALID_VALUE",
        "kernel echo_32 cannot be started with Launch[blocks=3, threads=64, sharedBytes=100000, cooperative=false]: "
            + "CUDA_ERROR_INVALID_VALUE",
        "stream 0", "stream 1", "stream 2",
        "out of memory: 1099511627776 bytes are needed, 1073741824 are free",
        "the driver refuses the kernels: ptxas error: no entry: CUDA_ERROR_INVALID_PTX",
        "there is no kernel other_8: CUDA_ERROR_NOT_FOUND");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldSayWhyThereIsNoDevice(boolean direct) throws IOException {
    assertThat(run(direct, Map.of("CUDA_DEVICES", "0"))).containsExactly("An NVIDIA driver is installed, but it finds no GPU.");
    assertThat(run(direct, Map.of("CUDA_DRIVER_VERSION", "10020")))
        .containsExactly("The NVIDIA driver is too old: it supports CUDA 10.2, and Entrain needs 11.0.");
    assertThat(run(direct, Map.of("CUDA_CAPABILITY", "6")))
        .containsExactly("The GPU is too old: Stand-in 0. Entrain needs compute capability 7.0 or newer.");
    assertThat(run(direct, Map.of("CUDA_COOPERATES", "0")))
        .containsExactly("The driver offers no cooperative launches for Stand-in 0, which Entrain needs; update the driver.");
    assertThat(run(direct, Map.of("JDK_JAVA_OPTIONS", "--illegal-native-access=deny"))).contains(
        "Java does not permit native code: start it with --enable-native-access=ALL-UNNAMED.");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldGiveAdviceOnErrorsOfTheInstallation(boolean direct) throws IOException {
    assertThat(run(direct, Map.of("CUDA_INIT_ERROR", "802"))).singleElement().asString()
        .startsWith("The NVIDIA driver does not work: CUDA_ERROR_SYSTEM_NOT_READY (").contains("start nvidia-fabricmanager");
    assertThat(run(direct, Map.of("CUDA_INIT_ERROR", "999"))).singleElement().asString().contains("run 'nvidia-modprobe -u -c=0'");
    assertThat(run(direct, Map.of("CUDA_LOAD_ERROR", "221"), "load")).last().asString()
        .startsWith("the driver refuses the kernels: CUDA_ERROR_JIT_COMPILER_NOT_FOUND (").contains("install libnvidia-ptxjitcompiler");
  }

  @Test
  void shouldFindAWatchdog() throws IOException {
    assertThat(run(false, Map.of("CUDA_WATCHDOG", "1"))).singleElement().asString().endsWith("watchdog=true]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldSayThatThereIsNoDriver(boolean direct) throws IOException {
    assumeTrue(!hasDriver(), "this machine has a driver");
    assertThat(run(direct, Map.of("LD_LIBRARY_PATH", ""))).containsExactly("No NVIDIA driver is installed.");
  }

  @Test
  void shouldSayWhyTheDriverCannotBeLoaded() throws IOException {
    requireJCuda();
    Path broken = Files.createDirectory(directory.resolve("broken"));
    Files.writeString(
        broken.resolve("libcuda.so.1"), "not a library, although it has the name of one, and is as long as the header of a library");
    assertThat(run(false, Map.of("LD_LIBRARY_PATH", broken.toString()))).singleElement().asString()
        .startsWith("The CUDA library cannot be loaded: ").endsWith("libcuda.so.1: invalid ELF header");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotWaitForeverForAKernel(boolean direct) throws IOException {
    String options = "-Dentrain.gpu.timeout=0 --enable-native-access=ALL-UNNAMED";
    assertThat(run(direct, Map.of("CUDA_HANGS", "1", "JDK_JAVA_OPTIONS", options), "hang"))
        .filteredOn(line -> line.contains("answer"))
        .containsExactly(
            "Stand-in 0 does not answer: a kernel has been running for 0 s",
            "Stand-in 0 does not answer: a kernel has been running for 0 s");
  }

  /** All use the same directory for temporary files. */
  @Test
  void shouldStartInSeveralProcessesAtOnce() {
    List<List<String>> all = IntStream.range(0, 4).parallel().mapToObj(_ -> {
      try {
        return check(false, Map.of(), CLASS_PATH, directory);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }).toList();
    assertThat(all).allSatisfy(lines -> assertThat(lines).singleElement().asString().startsWith("DeviceFacts[name=Stand-in 0"));
  }

  @Test
  void shouldCallTheDriverDirectlyWhereJCudaHasNoLibrary() throws IOException {
    Path classes = Path.of("target/classes").toAbsolutePath();
    Path incomplete = directory.resolve("incomplete");
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(each -> !each.startsWith(classes.resolve("lib"))).toList()) {
        Files.copy(file, incomplete.resolve(classes.relativize(file)));
      }
    }
    String others = CLASS_PATH.replace(classes.toString(), incomplete.toString()).replaceAll("[^:]*-natives-[^:]*:?", "");
    assertThat(check(false, Map.of(), others)).singleElement().asString().startsWith("DeviceFacts[name=Stand-in 0");
  }

  private static Path natives() {
    return List.of(CLASS_PATH.split(File.pathSeparator)).stream()
        .filter(each -> each.endsWith("linux-x86_64.jar"))
        .map(Path::of)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void shouldNoticeADamagedLibrary() throws IOException {
    requireJCuda();
    byte[] content = Files.readAllBytes(natives());
    // Within the first library, which is the one for the driver.
    content[100_000] ^= 1;
    Path damaged = Files.write(directory.resolve("damaged.jar"), content);
    assertThat(check(false, Map.of(), damaged + File.pathSeparator + CLASS_PATH)).singleElement().asString()
        .startsWith("The CUDA library of this installation is damaged: jar:file:").endsWith(". Install Entrain again.");
  }

  @SuppressWarnings("restricted") // Nothing in the library is called.
  private static boolean hasDriver() {
    try (Arena arena = Arena.ofConfined()) {
      SymbolLookup.libraryLookup("libcuda.so.1", arena);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static List<String> run(boolean direct, Map<String, String> environment, String... args) throws IOException {
    return check(direct, environment, CLASS_PATH, args);
  }

  /** Runs {@link DriverCheck} and returns what it prints. Its temporary files must be gone afterwards. */
  private static List<String> check(boolean direct, Map<String, String> environment, String classPath, String... args) throws IOException {
    Path temporary = Files.createTempDirectory(directory, "tmp");
    List<String> lines = check(direct, environment, classPath, temporary, args);
    try (var left = Files.list(temporary)) {
      assertThat(left).isEmpty();
    }
    return lines;
  }

  private static List<String> check(boolean direct, Map<String, String> environment, String classPath, Path temporary, String... args)
      throws IOException {
    List<String> options = new ArrayList<>(List.of("-Djava.io.tmpdir=" + temporary, "-Dentrain.gpu.direct=" + direct));
    if (!environment.containsKey("JDK_JAVA_OPTIONS")) {
      options.add("--enable-native-access=ALL-UNNAMED");
    }
    return driver.run(environment, classPath, options, DriverCheck.class, args);
  }
}
