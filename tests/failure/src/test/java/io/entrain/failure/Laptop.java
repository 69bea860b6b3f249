package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A client whose folder is outside the root of a cluster. It has a small recording, and a network that was fitted to it, tested and
 * perturbed without the cluster, as the reference for submitted jobs.
 */
final class Laptop {
  static final String RECORDING = "session.h5";

  /** Commands without their data directory, in the order in which the reference has run them. */
  static final List<String> FIT = List.of("fit", RECORDING, "--seed", "3", "-n", "30");
  static final List<String> TEST = List.of("test", "-n", "30", "--no-plot");
  static final List<String> PERTURB = List.of("perturb", "--silence", "25%", "--from", "0.1s", "--to", "0.3s", "--no-plot");

  private static final int UNITS = 24;
  private static final int TRIALS = 40;
  private static final double TRIAL_S = 0.5;
  private static final double STEP_S = 0.001;
  private static final double TRACE_S = 0.02;
  private static final double COUPLING = 0.5;

  private final Path folder;
  private final ProcessCluster cluster;
  private List<String> jvm = StartupCache.flags();
  private Path token = ProcessCluster.TOKEN;

  Laptop(Path folder, ProcessCluster cluster) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.cluster = cluster;
    String java = JavaCommand.of(jvm, List.of()).stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    Path forPython = Files.writeString(folder.resolve("entrain"), "#!/bin/sh\nexec " + java + " \"$@\"\n");
    assertThat(forPython.toFile().setExecutable(true)).isTrue();
    record("spikes.csv", 1, 0);
    entrain("convert", "spikes.csv", RECORDING, "--trials", "trials.csv", "--align", "cue", "--window", "0s:0.5s", "--folds", "4");
  }

  /** Replaces the recording by one that pools it with a second session. */
  void poolSessions() throws IOException {
    record("later.csv", 2, 0);
    Files.writeString(folder.resolve("sessions.csv"), "source,trials\nspikes.csv,trials.csv\nlater.csv,trials.csv\n");
    entrain("convert", "--sessions", "sessions.csv", RECORDING, "--align", "cue", "--window", "0s:0.5s", "--folds", "4");
  }

  /** Replaces the recording by one that pools this number of sessions, whose single trials determine couplings. */
  void poolCoupledSessions(int count) throws IOException {
    StringBuilder table = new StringBuilder("source,trials\n");
    for (int session = 1; session <= count; session++) {
      record("day" + session + ".csv", session, COUPLING);
      table.append("day").append(session).append(".csv,trials.csv\n");
    }
    Files.writeString(folder.resolve("sessions.csv"), table);
    entrain("convert", "--sessions", "sessions.csv", RECORDING, "--align", "cue", "--window", "0s:0.5s", "--folds", "4");
  }

  /** Each unit fires most at another time after the cue. {@code coupling}: the spikes that a spike causes in the next unit. */
  private void record(String file, long seed, double coupling) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder trials = new StringBuilder("cue\n");
    for (int trial = 0; trial < TRIALS; trial++) {
      trials.append(trial).append('\n');
      double[] tracesHz = new double[UNITS];
      for (int step = 0; step * STEP_S < 1; step++) {
        for (int unit = 0; unit < UNITS; unit++) {
          double rateHz = 20 + 15 * Math.cos(2 * Math.PI * (step * STEP_S / TRIAL_S - (double) unit / UNITS));
          tracesHz[unit] *= 1 - STEP_S / TRACE_S;
          if (random.nextDouble() < (rateHz + coupling * tracesHz[unit]) * STEP_S) {
            tracesHz[(unit + 1) % UNITS] += 1 / TRACE_S;
            spikes.append(String.format(Locale.ROOT, "%d,%.4f\n", unit + 1, trial + (step + 0.5) * STEP_S));
          }
        }
      }
    }
    Files.writeString(folder.resolve(file), spikes);
    Files.writeString(folder.resolve("trials.csv"), trials);
  }

  /** Runs one of the commands of this class in a data directory. */
  String run(List<String> command, String directory, String... options) {
    return entrain(
        Stream.of(Stream.of(command.getFirst(), directory), command.stream().skip(1), Stream.of(options)).flatMap(words -> words)
            .toArray(String[]::new));
  }

  /** Submits one of the commands of this class, and returns the id of its run. The name of the directory is its key. */
  String submit(List<String> command, String directory, int priority, String... options) {
    Stream<String> submission = Stream.of("--submit", "--key", command.getFirst() + "-" + directory, "--priority", "" + priority);
    return idOf(run(command, directory, Stream.concat(submission, Stream.of(options)).toArray(String[]::new)));
  }

  /** The id of the run in the output of a submission. */
  static String idOf(String answer) {
    return answer.replaceFirst("(?s).*run (\\S+) is .*", "$1");
  }

  /** Runs a command that must succeed, and returns its output. */
  String entrain(String... arguments) {
    return succeed(JavaCommand.of(jvm, List.of(arguments)));
  }

  /** Lets later commands use a new personal token. */
  Laptop of(String person) {
    Path own = folder.resolve(person + ".token");
    entrain("access", person, "--save", own.toString());
    token = own;
    return this;
  }

  /** Runs a command that must fail, and returns its output. */
  String refused(String... arguments) {
    return run(JavaCommand.of(jvm, List.of(arguments)), false);
  }

  /** Gives later commands a heap of this size. */
  void useHeap(String size) {
    useOption("-Xmx" + size);
  }

  /** Gives the JVM of later commands this option. */
  void useOption(String option) {
    jvm = Stream.concat(StartupCache.flags().stream(), Stream.of(option)).toList();
  }

  /** Runs a Python program that must succeed, and returns its output. */
  String python(String program) {
    return succeed(List.of("/usr/bin/python3", "-B", "-c", program));
  }

  private String succeed(List<String> command) {
    return run(command, true);
  }

  private String run(List<String> command, boolean succeeds) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().putAll(
        Map.of(
            "ENTRAIN_ADDRESS", cluster.apiAddresses(), "ENTRAIN_TOKEN", token.toString(), "ENTRAIN_HOME", folder.toString(), "PYTHONPATH",
            Path.of("../../python").toAbsolutePath().toString()));
    try {
      Process process = builder.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor() == 0).as(output).isEqualTo(succeeds);
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Checks that two directories on this laptop have the same last checkpoint, and the same bytes in all files with results. */
  void assertSameResults(String fetched, String reference) throws IOException {
    assertThat(entrain("verify", fetched, reference).strip()).endsWith("identical");
    assertSameFiles(fetched, reference, "(test|comparison|perturbations/).*\\.(h5|csv)", 4);
  }

  /** Checks that the files whose names match a pattern have the same bytes, and that there are at least {@code count}. */
  void assertSameFiles(String fetched, String reference, String pattern, int count) throws IOException {
    Path expected = folder.resolve(reference);
    try (Stream<Path> files = Files.walk(expected)) {
      List<Path> results = files.map(expected::relativize).filter(file -> isResult(file, pattern)).toList();
      assertThat(results).hasSizeGreaterThanOrEqualTo(count)
          .allSatisfy(file -> assertThat(folder.resolve(fetched).resolve(file)).hasSameBinaryContentAs(expected.resolve(file)));
    }
  }

  /** The one file that is left out has the random id of its directory. */
  private static boolean isResult(Path file, String pattern) {
    return file.toString().matches(pattern) && !file.endsWith("comparison-rates.h5");
  }
}
