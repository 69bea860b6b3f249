package io.entrain.job.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.network.SynapseTable;
import io.entrain.training.LocalExperiment;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports the directories that {@code make.py} in the resources writes. */
class OriginalImportTest {
  @TempDir
  Path folder;
  private final List<String> notes = new ArrayList<>();

  static Path original(String name) {
    try {
      return Path.of(Objects.requireNonNull(OriginalImportTest.class.getResource("/trainspikingnet/" + name)).toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private Path imported(Path source, String name) {
    Path target = folder.resolve(name);
    assertThat(new OriginalImport(source, target, 1, notes::add).run(OriginalImport.Options.DEFAULT).loop()).isEqualTo(3);
    return target;
  }

  @Test
  void shouldKeepWeightsAndCovariances() {
    Path target = imported(original("exported"), "data");
    try (Hdf5File before = Hdf5File.open(original("exported/wpWeightIn-ckpt3.jld2"));
        Hdf5File beforeX = Hdf5File.open(original("exported/wpWeightX-ckpt3.jld2"));
        Hdf5File after = Hdf5File.open(target.resolve("wpWeightIn-ckpt3.h5"))) {
      double[] weights = after.doubles("wpWeightIn/values");
      double[] recurrent = before.doubles("wpWeightIn/values");
      long[] rows = before.longs("wpWeightIn/offsets");
      double[] feedForward = beforeX.doubles("wpWeightX");
      int neurons = rows.length - 1;
      List<Double> expected = new ArrayList<>();
      for (int neuron = 0; neuron < neurons; neuron++) {
        expected.add(feedForward[neuron]);
        expected.add(feedForward[neurons + neuron]);
        for (long synapse = rows[neuron]; synapse < rows[neuron + 1]; synapse++) {
          expected.add(recurrent[(int) synapse]);
        }
      }
      assertThat(weights).containsExactly(expected.stream().mapToDouble(Double::doubleValue).toArray());
    }
    try (Hdf5File before = Hdf5File.open(original("exported/P-ckpt3.jld2"));
        Hdf5File after = Hdf5File.open(target.resolve("P-ckpt3.h5"))) {
      assertThat(after.doubles("P/values")).hasSizeGreaterThan(500).isEqualTo(before.doubles("P/values"));
      assertThat(after.longs("P/offsets")).isEqualTo(before.longs("P/offsets"));
    }
  }

  @Test
  void shouldKeepSynapsesAndTables() {
    ExperimentDirectory directory = ExperimentDirectory.open(imported(original("exported"), "data"));
    Experiment experiment = Experiment.read(directory);
    SynapseTable synapses = experiment.model().plasticSynapses();
    try (Hdf5File stimulus = Hdf5File.open(original("exported/X_stim.jld2"));
        Hdf5File partners = Hdf5File.open(original("exported/wpIndexIn.jld2"))) {
      assertThat(synapses.partners()).startsWith(24, 25, (int) partners.doubles("wpIndexIn/values")[0] - 1);
      assertThat(experiment.tasks()).hasSize(2);
      double[] values = stimulus.doubles("X_stim"); // task, neuron, step
      assertThat(experiment.tasks().get(1).stimulus().rows(synapses.rows()).row(7).get(5)).isEqualTo(values[(24 + 5) * 20 + 7]);
    }
    assertThat(directory.loaded().experiment().dynamics().learning().penlambda()).isEqualTo(0.8);
  }

  @Test
  void shouldConvertProbabilitiesPerStepToRates() {
    Path target = imported(original("exported"), "data");

    try (Hdf5File before = Hdf5File.open(original("exported/rateX.jld2")); Hdf5File after = Hdf5File.open(target.resolve("rateX.h5"))) {
      double probability = Arrays.stream(before.doubles("rateX")).average().orElseThrow();
      assertThat(Arrays.stream(after.doubles("rateX")).average().orElseThrow()).isCloseTo(probability / 0.1e-3, within(1e-3))
          .isBetween(20.0, 30.0);
    }
  }

  @Test
  void shouldNameParametersThatHaveNoCounterpart() {
    imported(original("exported"), "data");
    assertThat(notes).contains("lucky_number = 7: was not translated").noneMatch(note -> note.startsWith("g ="));
  }

  @Test
  void shouldTrainTheSameNetworkFromBothLayouts() throws IOException {
    Path exported = imported(original("exported"), "exported");
    Path arrays = Files.createDirectory(folder.resolve("arrays"));
    for (String file : new String[] {"entrain.conf", "seed.conf"}) {
      Files.copy(exported.resolve(file), arrays.resolve(file));
    }
    imported(original("arrays"), "arrays");
    List<LoopSummary> loops = train(exported);
    assertThat(loops.getLast().loop()).isEqualTo(7);
    assertThat(loops.getLast().correlation()).isNotNaN();
    assertThat(train(arrays)).extracting(LoopSummary::digest).isEqualTo(loops.stream().map(LoopSummary::digest).toList())
        .doesNotHaveDuplicates();
  }

  private static List<LoopSummary> train(Path directory) {
    return LocalExperiment.open(directory).train(TrainOptions.ofLoops(4).from(new RestorePoint.Latest()), 1, new TrainingListener() {});
  }

  @Test
  void shouldSayWhatToDoWithoutParameters() {
    assertThatThrownBy(() -> imported(original("arrays"), "data")).isInstanceOf(ConfigException.class)
        .hasMessageContaining("there is no param.jld2").hasMessageContaining("write entrain.conf");
  }

  @Test
  void shouldRefuseTablesOfAnotherSize() throws IOException {
    Path target = Files.createDirectory(folder.resolve("data"));
    String parameters = Files.readString(original("exported/param.txt"));
    Path source = Files.createDirectory(folder.resolve("source"));
    try (var files = Files.list(original("exported"))) {
      for (Path file : files.toList()) {
        Files.copy(file, source.resolve(file.getFileName()));
      }
    }
    Files.writeString(source.resolve("param.txt"), parameters.replace("stim_on = 8.0", "stim_on = 7.0"));
    assertThatThrownBy(() -> imported(source, "data")).isInstanceOf(DataFileException.class)
        .hasMessageContaining("X_stim (2 x 24 x 20): must have 30 values ((stim_off - stim_on) / dt) for each of 24 neurons");
    assertThat(target.resolve("param.json")).doesNotExist();
  }

  @Test
  void shouldListTheCheckpointsIfAnotherIsAskedFor() {
    OriginalImport given = new OriginalImport(original("exported"), folder.resolve("data"), 1, notes::add);
    assertThatThrownBy(() -> given.run(new OriginalImport.Options("5", List.of(), false))).isInstanceOf(ConfigException.class)
        .hasMessageEndingWith("no checkpoint 5; there are 3");
  }
}
