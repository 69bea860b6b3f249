package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import io.entrain.input.TimeCourse;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.TrialCurrentsFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the spikes of exported networks, in a Python program, with those of Entrain. */
@Tag("slow")
class ExportCommandIT {
  private static final String PYTHON = "/usr/bin/python3";
  /** All that a trial can have, except noise. */
  private static final String EVERYTHING =
      """
      FloatPrecision = float64
      X_bale = 1.5
      X_bali = 1.3
      LX = 5
      synaptic_delay = 0.3 ms
      refrac = 2 ms
      tau_plas = { distribution = uniform, min = 100 ms, max = 200 ms }
      """;

  /** Arguments: file with the spikes of both tasks, folder of the export, duration in ms. Prints the number of equal spikes. */
  private static final String COMPARE =
      """
      import sys, numpy as np
      entrain, exported, duration = np.load(sys.argv[1]), np.load(sys.argv[2] + "/spikes.npz"), float(sys.argv[3])
      begin, end = entrain["offsets"][:2]
      times, neurons = entrain["timestamps"][begin:end], entrain["node_ids"][begin:end]
      chosen = times < duration + 0.01
      np.testing.assert_allclose(exported["timestamps"], times[chosen], atol=1e-6)
      np.testing.assert_array_equal(exported["node_ids"], neurons[chosen])
      print(chosen.sum())
      """;

  @TempDir
  Path folder;

  @Test
  void shouldWriteTheStimulusThatInitWouldHaveStored() throws IOException {
    Path stored = TinyNetwork.in(folder.resolve("stored"), "");
    Path drawn = TinyNetwork.in(folder.resolve("drawn"), "");
    assertSuccess(CommandRun.of("init", stored, "--tasks", 2));
    assertSuccess(CommandRun.of("init", drawn, "--tasks", 2, "--stimulus-limit", 0));
    assertSuccess(CommandRun.of("export", drawn, "--to", "stimulus"));
    assertThat(drawn.resolve("stimulus/X_stim.h5")).hasSameBinaryContentAs(stored.resolve("X_stim.h5"));
    assertThat(CommandRun.of("export", drawn, "--to", "stimulus").code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(CommandRun.of("export", drawn, "--to", "stimulus", "--into", stored).code()).isEqualTo(ExitCode.BAD_INPUT);
  }

  private Path trained(String parameters) throws IOException {
    Path data = TinyNetwork.in(folder.resolve("data"), parameters);
    assertSuccess(CommandRun.of("init", data));
    assertSuccess(CommandRun.of("train", data, "-n", 3));
    assertSuccess(CommandRun.of("test", data, "--spikes", "all", "--spikes-format", "npz", "--no-plot"));
    return data;
  }

  private static void assertSuccess(CommandRun run) {
    assertThat(run.code()).as(run.err()).isZero();
  }

  private String python(Object... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(PYTHON).directory(folder.toFile()).redirectErrorStream(true);
    List.of(arguments).forEach(argument -> builder.command().add(argument.toString()));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private static void requirePackage(String name) throws IOException, InterruptedException {
    boolean usable = Files.exists(Path.of(PYTHON)) && new ProcessBuilder(PYTHON, "-c", "import " + name).start().waitFor() == 0;
    assertThat(usable).as("a Python with %s; .ci/install installs it on Debian", name).isTrue();
  }

  private int equalSpikes(Path data, String format, double durationMs) throws IOException, InterruptedException {
    assertSuccess(CommandRun.of("export", data, "--to", format));
    python(data.resolve(format).resolve("run.py"), durationMs);
    return Integer.parseInt(python("-c", COMPARE, data.resolve("spikes.npz"), data.resolve(format), durationMs).strip());
  }

  /** Cells whose constants differ from neuron to neuron where they may. */
  private static String cells(String model) {
    return EVERYTHING + "cell_model = " + model + '\n' + switch (model) {
      case "lif" -> "";
      case "glif3" -> "R_mem = { distribution = uniform, min = 0.8, max = 1.2 }\n";
      default -> "E_l = { distribution = uniform, min = -0.1, max = 0.1 }\nR_mem = 0.9\nC_mem = 12\n";
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"lif", "glif1", "glif2", "glif3", "glif4", "glif5"})
  void shouldFireTheSameSpikesInBrian2(String model) throws IOException, InterruptedException {
    requirePackage("brian2");
    Files.writeString(folder.resolve("brian_preferences"), "codegen.target = 'numpy'\n"); // without compiling, which takes a minute
    assertThat(equalSpikes(trained(cells(model) + "train_duration = 160 ms\n"), "brian2", 200)).isGreaterThan(100);
  }

  @ParameterizedTest
  @CsvSource({"npz, lif", "npz, glif5", "sonata, lif", "sonata, glif1"})
  void shouldFireTheSameSpikesInNumPy(String format, String model) throws IOException, InterruptedException {
    requirePackage("h5py");
    assertThat(equalSpikes(trained(cells(model)), format, 140)).isGreaterThan(50);
  }

  /** The file gives the network trial currents with one factor, beside its stimulus. */
  @ParameterizedTest
  @ValueSource(strings = {"npz", "sonata", "brian2"})
  void shouldFireTheSameSpikesWithFluctuatingTrialCurrents(String format) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("brian_preferences"), "codegen.target = 'numpy'\n");
    Path data = TinyNetwork.in(folder.resolve("data"), cells("lif"));
    assertSuccess(CommandRun.of("init", data));
    TrialCurrentsFile.writer(ExperimentDirectory.open(data).files(), new TimeCourse(0.2, 30)).ints("group", new int[64])
        .array("loadings", Collections.nCopies(64, new double[] {0.2}).toArray(double[][]::new))
        .doubles("private", DoubleStream.generate(() -> 0.3).limit(64).toArray()).write(data.resolve("X_trial.h5"));
    assertSuccess(CommandRun.of("test", data, "--spikes", "all", "--spikes-format", "npz", "--no-plot"));
    assertThat(equalSpikes(data, format, 140)).isGreaterThan(50);
  }

  @Test
  void shouldPutWhatIsKnownOfTheNeuronsIntoTheNodesOfSonata() throws IOException, InterruptedException {
    requirePackage("h5py");
    Path data = TinyNetwork.in(folder.resolve("data"), "");
    StringBuilder neurons = new StringBuilder("neuron,area,depth\n");
    for (int neuron = 1; neuron <= 64; neuron++) {
      neurons.append(neuron).append(neuron > 32 ? ",ALM," : ",TH,").append(10 * neuron).append('\n');
    }
    Files.writeString(data.resolve("neurons.csv"), neurons);
    assertSuccess(CommandRun.of("init", data));
    assertSuccess(CommandRun.of("export", data, "--to", "sonata", "--into", folder.resolve("exported")));
    String program =
        "import h5py; n = h5py.File('exported/network/nodes.h5')['nodes/network/0']; print(n['area'][40].decode(), n['depth'][40])";
    assertThat(python("-c", program + "; print(h5py.check_string_dtype(n['area'].dtype).length)")).isEqualTo("ALM 410.0\nNone\n");
  }

  @Test
  void shouldNameTheStimulusOfSonataAndSayWhatASimulatorMustAdd() throws IOException {
    Path data = TinyNetwork.in(folder.resolve("data"), "sig = 0.5\n");
    assertSuccess(CommandRun.of("init", data));
    CommandRun exported = CommandRun.of("export", data, "--to", "sonata");
    assertThat(exported.err()).contains("may stay silent", "inputs/stimulus.h5", "voltage_noise * C_m", "dynamics_params");
    assertThat(data.resolve("sonata/simulation_config.json")).content().contains("current_clamp", "$BASE_DIR/inputs/stimulus.h5");
    assertThat(CommandRun.of("export", data, "--to", "npz").err()).doesNotContain("silent");
  }

  @Test
  void shouldRefuseCellsThatTheFormatDoesNotKnow() throws IOException {
    Path data = TinyNetwork.in(folder.resolve("data"), "cell_model = glif3\n");
    assertSuccess(CommandRun.of("init", data));
    CommandRun run = CommandRun.of("export", data, "--to", "sonata");
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("cell_model = glif3: cannot be exported to sonata");
  }
}
