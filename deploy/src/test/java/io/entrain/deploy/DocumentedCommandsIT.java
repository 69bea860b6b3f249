package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.training.FewTrials;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands of the documents, in their order, in the unpacked archive with Java, and compares the output with the documented one.
 * The nodes use other ports, because a cluster may be running on this machine. The networks are small and learn few loops, except with
 * {@code -Dentrain.docs.fullSize}. The commands for the motor cortex run if {@code -Dentrain.alm} names the folder with its files.
 *
 * <p>The commands of a test share one JVM. At full size, and in a slow test of the README, each starts its own, as it does for users.
 */
@DisabledOnOs(OS.WINDOWS)
@Timeout(3600)
@Execution(ExecutionMode.CONCURRENT)
class DocumentedCommandsIT {
  private static final Path SOURCES = Path.of("..").toAbsolutePath().normalize();
  private static final boolean FULL_SIZE = System.getProperty("entrain.docs.fullSize") != null;

  /** Compiles for minutes, so it runs at full size only. */
  private static final String BRIAN2 = "python3 my-data/brian2/run.py";

  /** Recordings from another site; empty if they are not at hand. */
  private static final String ALM = System.getProperty("entrain.alm", "");

  /** Beginnings of commands that the test does not run, with the reason. */
  static final Map<String, String> NOT_RUN =
      Map.ofEntries(
          Map.entry("./mvnw test", "is run by .ci/run"),
          Map.entry("./mvnw package", "would run this test again"),
          Map.entry("./entrain fit fitted ", "is run by SubmittedJobsIT"),
          Map.entry("./entrain perturb fitted ", "is run by SubmittedJobsIT"),
          Map.entry("./entrain fetch fitted", "is run by SubmittedJobsIT"),
          Map.entry("docker ", "needs a container runtime"),
          Map.entry("./entrain node --host n1.lab.org", "needs a host with this name"),
          Map.entry("deploy/ssh/cluster.sh up", "needs hosts with ssh"),
          Map.entry("ssh n2.lab.org", "needs a host with this name"),
          Map.entry("scp -rp certs/n2.lab.org", "needs a host with this name"),
          Map.entry("export ENTRAIN_ADDRESS=https://n1.lab.org", "needs a host with this name"));

  /** Ends the nodes that the following documents need; runs last. */
  private static final String STOP = "deploy/local-cluster.sh stop\n";

  /** Beginnings of documented lines that appear only while a run is trained. */
  private static final Pattern DURING_TRAINING =
      Pattern.compile("time left|last loop|correlation|digest.*|checkpoint loop|event: checkpoint|state .*|entrain_run_.*");

  /** The same for lines of a fit that need a complete training, or the name under which the program was called. */
  private static final Pattern OF_A_REAL_FIT = Pattern.compile("(The network|Recurrence|Fano factor|Report|Next) .*|\\./entrain .*");

  /** The tutorial shows what a terminal does. */
  private static final Pattern BRIEF_IN_THE_TUTORIAL = Pattern.compile("\\./entrain (fit|perturb) areas .*");

  /** The durations in the lines of loops. */
  private static final Pattern DURATION = Pattern.compile("(?m)^( +\\d+ +\\d+) +\\d+\\.\\d{5}");

  private static final Pattern FIELD = Pattern.compile("\"\\w+\":");
  private static final Pattern RUN_ID = Pattern.compile("\\d{8}-\\d{6}-[0-9a-f]{8}");
  private static final Pattern OPERATION_ID = Pattern.compile("(?<=operations/)[a-z0-9]+-\\d+|(?<=\"id\":\")[a-z0-9]+-\\d+(?=\")");
  private static final Pattern PORT = Pattern.compile("\\b255(?=[238]\\d\\b)");

  /** Excludes the known results except ricciardi.h5, which is checked in an instant. */
  private static final String WITHOUT_MOST_CASES = "--exclude=*/golden/*[!i].h5";

  private static final String SMALL_NETWORK =
      """
      Ncells = 256
      pree = 0.1
      L = 8
      train_duration = 50 ms
      stim_on = 20 ms
      stim_off = 30 ms
      synaptic_delay = 1 ms
      u0_skip_time = 50 ms
      u0_ncells = 64
      """;

  /**
   * Starts the engine that Python also uses, with one processor. It keeps its environment, so it is started again when a document exports
   * a variable of Entrain, and it ends with the shell.
   */
  private static final String START_ENGINE =
      """
      start_engine() {
        [ -z "${ENGINE:-}" ] || kill "$ENGINE"
        rm -f .requests .answers
        mkfifo .requests .answers
        ENTRAIN_JAVA_OPTS="$ENTRAIN_JAVA_OPTS -XX:ActiveProcessorCount=1" bin/entrain engine <.requests >.answers &
        export ENGINE=$!
        exec 8>.requests 7<.answers
      }
      trap 'kill "$ENGINE"' EXIT
      start_engine
      """;

  /** The networks are so small that optimised machine code costs more time than it saves. Pages with larger ones run without this. */
  private static final String QUICK_START = " -XX:TieredStopAtLevel=1 -Dentrain.kernels=scalar";

  /** Tests run side by side, and open their ports only minutes after they have chosen them. */
  private static final Set<String> CHOSEN_PORTS = ConcurrentHashMap.newKeySet();

  @TempDir
  static Path unpacked;

  @TempDir
  Path folder;
  private String ports;

  /** The interpreter for {@code python3}. */
  private String python = "python3";

  private boolean shareJvm = !FULL_SIZE;

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    Archives.unpack(Archives.WITH_JAVA, unpacked, WITHOUT_MOST_CASES);
  }

  @BeforeEach
  void install() throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("cp", "-R", unpacked + "/.", folder.toString()).start().waitFor()).isZero();
    Path archive = Archives.withoutJava();
    Files.copy(archive, Files.createDirectory(folder.resolve("deploy/target")).resolve(archive.getFileName()));
    ports = freePorts();
    Path cluster = folder.resolve("deploy/local-cluster.sh");
    Files.writeString(cluster, PORT.matcher(Files.readString(cluster)).replaceAll(ports));
    if (!FULL_SIZE) {
      Files.writeString(folder.resolve("small.conf"), SMALL_NETWORK);
      Files.copy(Path.of("src/test/resources/small-entrain"), folder.resolve("entrain"), StandardCopyOption.REPLACE_EXISTING);
      Files.writeString(cluster, Files.readString(cluster).replace("nodes=3", "nodes=2")); // two nodes start faster than three
    }
  }

  /** Writes the file that stands for the recording of the reader. */
  private void record() throws IOException, InterruptedException {
    python = Interpreter.with("h5py", "matplotlib");
    String script = Path.of("src/test/resources/make_nwb.py").toAbsolutePath().toString();
    assertThat(new ProcessBuilder(python, script).directory(folder.toFile()).inheritIO().start().waitFor()).isZero();
  }

  /** The first three digits of ports that are free, below those that the system uses for outgoing connections. */
  private static String freePorts() {
    while (true) {
      String prefix = Integer.toString(ThreadLocalRandom.current().nextInt(110, 320));
      if (Stream.of("20", "21", "22", "30", "31", "32", "80", "81", "82").allMatch(last -> isFree(Integer.parseInt(prefix + last)))
          && CHOSEN_PORTS.add(prefix)) {
        return prefix;
      }
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket _ = new ServerSocket(port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @AfterEach
  void stopNodes() throws IOException, InterruptedException {
    new ProcessBuilder("deploy/local-cluster.sh", "stop").directory(folder.toFile()).inheritIO().start().waitFor();
  }

  private Map<String, String> environment(String moreOptions) {
    String options =
        "-XX:AOTMode=off -XX:+UseSerialGC -Xmx500m -Dentrain.node.links.spin=0s -Dentrain.node.rebalance-after=1s"
            + " -Dentrain.node.recovery.first-wait=1s " + FewTrials.JVM_OPTION;
    return Map.of(
        "HOME", folder.toString(), "JAVA_HOME", System.getProperty("java.home"), "ENTRAIN_ADDRESS", "http://127.0.0.1:" + ports + "80",
        "ENTRAIN_JAVA_OPTS", FULL_SIZE ? "-XX:AOTMode=off" : options + moreOptions);
  }

  @Test
  void shouldRunTheCommandsOfTheReadme() throws IOException, InterruptedException {
    record();
    check("", "README.md");
  }

  @Test
  @Tag("slow")
  void shouldRunTheCommandsOfTheReadmeAndForTheInstallation() throws IOException, InterruptedException {
    record();
    shareJvm = false;
    check(QUICK_START, "README.md", "docs/tutorials/install.md");
  }

  /** The later pages use the network that the reader of the first one has trained. */
  @Test
  void shouldRunSingleStepsAndThenTheCommandsForTheirNetwork() throws IOException, InterruptedException {
    python = FULL_SIZE ? Interpreter.with("brian2", "h5py") : python;
    check("", "docs/tutorials/sinusoids.md", "docs/how-to/sizes.md", "docs/how-to/analysis.md", "docs/how-to/export.md");
  }

  @Test
  void shouldRunTheCommandsOfTheTutorial() throws IOException {
    check("", "docs/tutorials/two-areas.md");
    assertThat(servedPage("areas")).contains("<title>");
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/tutorials/two-areas.md", "docs/tutorials/sinusoids.md"})
  @Tag("slow")
  void shouldPrintTheScoresAndVerdictsOfATutorialAtFullSize(String tutorial) throws IOException {
    Files.copy(unpacked.resolve("entrain"), folder.resolve("entrain"), StandardCopyOption.REPLACE_EXISTING);
    try (ShellSession shell = new ShellSession(folder, Map.of("HOME", folder.toString(), "ENTRAIN_JAVA_OPTS", "-XX:AOTMode=off"))) {
      for (MarkdownCode block : blocks(tutorial).toList()) {
        String printed = withoutDurations(shell.run(runnable(block.commands())));
        assertThat(block.output().lines().map(line -> withoutDurations(line.replaceFirst("\\.\\.\\.$", ""))))
            .as("documented lines that are missing in %s", printed)
            .allMatch(line -> line.contains("./entrain ") || printed.contains(line));
      }
    }
  }

  /** Also joins the lines, which a terminal breaks elsewhere. */
  private static String withoutDurations(String text) {
    return DURATION.matcher(text).replaceAll("$1").replaceAll("\\s+", " ").strip();
  }

  /** The tutorial names this command only in its text, because it does not end by itself. */
  private String servedPage(String directory) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("bin/entrain", "page", directory).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().putAll(environment(""));
    Process server = builder.start();
    try (BufferedReader output = server.inputReader(StandardCharsets.UTF_8)) {
      String line = output.readLine();
      assertThat(line).contains("http://");
      try (InputStream page = URI.create(line.replaceFirst(".*(http://\\S+).*", "$1")).toURL().openStream()) {
        return new String(page.readAllBytes(), StandardCharsets.UTF_8);
      }
    } finally {
      server.destroy();
    }
  }

  @Test
  @Tag("slow")
  void shouldRunTheCommandsForRecordingsAndPerturbations() throws IOException, InterruptedException {
    record();
    MarkdownCode table = blocks("docs/how-to/perturbations.md").filter(block -> block.language().equals("csv")).findFirst().orElseThrow();
    Files.writeString(folder.resolve("stimulations.csv"), table.text());
    if (!ALM.isEmpty()) {
      for (String file : List.of("movingrate_Pyr1Hz_lickleft.jld", "movingrate_Pyr1Hz_lickright.jld")) {
        Files.createSymbolicLink(folder.resolve(file), Path.of(ALM, file).toAbsolutePath());
      }
    }
    check("", "docs/how-to/recordings.md", "docs/how-to/fitting.md", "docs/how-to/cross-validation.md", "docs/how-to/perturbations.md");
  }

  @Test
  void shouldRunTheCommandsForConnectomes() throws IOException {
    check(QUICK_START, "docs/how-to/connectomes.md");
  }

  @Test
  @Tag("slow")
  void shouldRunTheCommandsForSweeps() throws IOException {
    check("", blocks("docs/how-to/sweeps.md").filter(block -> !needsCluster(block)).toList());
  }

  @Test
  @Tag("slow")
  void shouldRunTheCommandsForClusters() throws IOException {
    Stream<MarkdownCode> sweep = blocks("docs/how-to/sweeps.md").filter(DocumentedCommandsIT::needsCluster);
    check(
        QUICK_START,
        Stream.concat(blocks("docs/how-to/cluster.md", "docs/how-to/operating.md", "docs/reference/control-api.md"), sweep).toList());
  }

  @Test
  void shouldRunTheCommandsForPlugins() throws IOException {
    check(QUICK_START, "docs/how-to/plugins.md");
  }

  private static boolean needsCluster(MarkdownCode block) {
    return block.commands().contains("--submit");
  }

  private static Stream<MarkdownCode> blocks(String... documents) throws IOException {
    List<MarkdownCode> blocks = new ArrayList<>();
    for (String document : documents) {
      blocks.addAll(MarkdownCode.in(SOURCES.resolve(document)));
    }
    return blocks.stream();
  }

  private void check(String javaOptions, String... documents) throws IOException {
    check(javaOptions, blocks(documents).toList());
  }

  private void check(String javaOptions, List<MarkdownCode> blocks) throws IOException {
    StringBuilder output = new StringBuilder();
    try (ShellSession shell = new ShellSession(folder, environment(javaOptions))) {
      // The stream of events has no end. The document shows the first loop.
      shell.run(
          "curl() { case $* in */stream) timeout 300 curl \"$@\" | sed '/\"kind\":\"loop\"/q' || true ;; "
              + "*) command curl \"$@\" ;; esac; }; python3() { command " + python + " \"$@\"; }");
      if (shareJvm) {
        shell.run(START_ENGINE);
      }
      for (MarkdownCode block : blocks) {
        if (!block.commands().equals(STOP)) {
          String commands = ownNames(runnable(block.commands()), output);
          output.append(shell.run(shareJvm ? commands.replaceAll("(?m)^export ENTRAIN_.*\n", "$0start_engine\n") : commands));
        }
      }
      if (blocks.stream().anyMatch(block -> block.commands().equals(STOP))) {
        output.append(shell.run(STOP));
      }
    }
    String documented = blocks.stream().map(MarkdownCode::output).collect(Collectors.joining("\n"));
    assertThat(matches(FIELD, output)).as("JSON fields").containsAll(matches(FIELD, documented));
    Set<String> printed = beginnings(output.toString());
    String words = output.toString().replaceAll("\\s+", " ");
    // The documents show a terminal, which breaks sentences into lines.
    assertThat(beginnings(documented)).as("documented lines that are missing in %s", output)
        .allMatch(line -> printed.contains(line) || words.contains(line));
  }

  private static String runnable(String commands) {
    return commands.lines()
        .filter(line -> NOT_RUN.keySet().stream().noneMatch(line::startsWith) && (FULL_SIZE || !line.equals(BRIAN2)))
        .filter(line -> !ALM.isEmpty() || !line.matches("\\./entrain \\w+ alm .*"))
        .map(line -> line + (BRIEF_IN_THE_TUTORIAL.matcher(line).matches() ? " --output brief\n" : "\n"))
        .collect(Collectors.joining());
  }

  /**
   * Replaces names of runs and operations by the latest in the output, as the document tells the reader, and the ports.
   * The run that curl submits must not end before the last request for it, although its network is small.
   */
  private String ownNames(String commands, CharSequence output) {
    String result = PORT.matcher(commands).replaceAll(ports);
    result = FULL_SIZE ? result : result.replace("\"loops\": 60", "\"loops\": 100000");
    for (Pattern name : List.of(RUN_ID, OPERATION_ID)) {
      List<String> latest = name.matcher(output).results().map(MatchResult::group).toList();
      if (!latest.isEmpty()) {
        result = name.matcher(result).replaceAll(latest.getLast());
      }
    }
    return result;
  }

  private static Set<String> matches(Pattern pattern, CharSequence text) {
    return pattern.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
  }

  /** The beginning of each line up to its first number or JSON object. */
  private static Set<String> beginnings(String text) {
    return text.lines()
        .filter(line -> !line.equals("..."))
        .map(line -> line.replaceFirst("[-{]?[0-9{].*", "").strip().replaceAll("\\s+", " "))
        .filter(line -> !DURING_TRAINING.matcher(line).matches() && !OF_A_REAL_FIT.matcher(line).matches())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
