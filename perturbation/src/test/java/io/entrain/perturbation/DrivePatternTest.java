package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.NeuronRange;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.training.LocalExperiment;
import io.entrain.training.SmallExperiment;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.metrics.IntracellularRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drives a network of 100 neurons, whose targets last from step 401 to step 2400. */
class DrivePatternTest {
  @TempDir
  Path directory;

  private Experiment experiment;

  @BeforeEach
  void initialise() throws IOException {
    new SmallExperiment(directory, "sig = 0.5").init();
    experiment = Experiment.read(ExperimentDirectory.open(directory));
  }

  private PerturbationChoice drive(String neurons, double[]... rows) {
    Path file = directory.resolve("pattern.h5");
    new Hdf5Writer(FileHeader.current("")).array("currents", rows).write(file);
    return PerturbationChoice.of("", new Change.Drive(neurons, 0.5).times(DrivePattern.read(file)), null, null, Optional.empty());
  }

  private PerturbationChoice randomDrive() {
    SplittableRandom random = new SplittableRandom(1);
    return drive("neuron > 0", IntStream.range(0, 7).mapToObj(_ -> random.doubles(100, -1, 2).toArray()).toArray(double[][]::new));
  }

  private PlannedPerturbation plan(PerturbationChoice choice) {
    return PlannedPerturbation.of(choice, experiment, NeuronAttributes.read(directory, 100), Optional.empty(), false);
  }

  private NeuronPerturbation forEngine(PerturbationChoice choice) {
    PlannedPerturbation planned = plan(choice);
    return planned.of(planned.neurons(), Map.of(), experiment.config());
  }

  private PerturbationResults test(PerturbationChoice choice, int threads) {
    IntracellularRecorder.Choice recorded = new IntracellularRecorder.Choice(new int[] {70, 3}, 1.0);
    List<PerturbationResults> results = new ArrayList<>();
    new PerturbationRunner(
        LocalExperiment.open(directory), new PerturbationOptions(3, 0, null, threads, null, null, null, recorded), ProgressListener.NONE)
        .run(List.of(choice), (tested, writeTrials) -> {
          results.add(tested);
          PerturbationResultsFile.write(directory, tested);
          writeTrials.run();
        });
    return results.getFirst();
  }

  private Path potentials(PerturbationChoice choice) {
    return PerturbationResultsFile.folder(directory, choice).resolve(IntracellularRecorder.NAME);
  }

  @Test
  void shouldDivideTheLearnedWindowAmongTheRowsAndGiveTheColumnsInTheOrderOfTheList() {
    NeuronPerturbation change = forEngine(drive("90,5", new double[] {1, 2}, new double[] {3, 4}));
    assertThat(List.of(change.first(), change.last())).containsExactly(401, 2400);
    assertThat(IntStream.of(401, 1400, 1401, 2400).mapToObj(step -> change.current(change.row(step), 89)))
        .containsExactly(0.5, 0.5, 1.5, 1.5);
    assertThat(List.of(change.current(1, 4), change.current(1, 5))).containsExactly(2.0, 0.0);
  }

  @Test
  void shouldGiveTheNeuronOfAControlTheCurrentsOfTheOneThatItStandsFor() {
    PlannedPerturbation planned = plan(drive("1,2", new double[] {1, 2}, new double[] {3, 4}));
    BitSet control = BitSet.valueOf(new long[] {0b1100});
    NeuronPerturbation change = planned.of(control, Map.of(2, 1, 3, 0), experiment.config());
    assertThat(IntStream.range(0, 4).mapToObj(neuron -> change.current(1, neuron))).containsExactly(0.0, 0.0, 2.0, 1.5);
  }

  @Test
  void shouldHaveTheEffectOfAConstantCurrentIfAllFactorsAreEqual() throws IOException {
    PerturbationChoice patterned = drive("1:40", new double[] {2}, new double[] {2});
    PerturbationChoice constant = new PerturbationChoice("", new Change.Drive("1:40", 1), 0.0, null);
    double[] changesHz = test(patterned, 1).changesHz();
    assertThat(changesHz).isEqualTo(test(constant, 1).changesHz());
    assertThat(changesHz[0]).isPositive();
    assertThat(potentials(patterned)).hasBinaryContent(Files.readAllBytes(potentials(constant)));
  }

  @Test
  void shouldGiveTheSameBitsForAnyThreadsAndStoreThePattern() throws IOException {
    PerturbationChoice choice = randomDrive();
    byte[] results = Files.readAllBytes(PerturbationResultsFile.file(directory, test(choice, 1).choice()));
    byte[] samples = Files.readAllBytes(potentials(choice));
    assertThat(PerturbationResultsFile.file(directory, test(choice, 3).choice())).hasBinaryContent(results);
    assertThat(potentials(choice)).hasBinaryContent(samples);
    assertThat(PerturbationResultsFile.choice(directory, choice.fileName())).hasToString(choice.toString());
    try (Hdf5File file = Hdf5File.open(PerturbationResultsFile.file(directory, choice))) {
      assertThat(file.shape("drive_pattern")).containsExactly(7, 100);
    }
  }

  @Test
  void shouldGiveTheSameSpikesInAnyPartitions() {
    TrialBatch batch = TrialBatch.of("test", false, 1, 1).with(new TrialBatch.Setting(forEngine(randomDrive()), List.of(), Probes.SPIKES));
    List<int[]> counts = IntStream.of(1, 3).mapToObj(partitions -> {
      List<NeuronRange> ranges = new NeuronRange(0, 100).split(partitions);
      return LocalNetworkPart.withoutLearning(Backend.processors(), experiment.model(), ranges, null)
          .run(TrialKind.TEST, batch.inputs(experiment, 0), TrialObserver.NONE);
    }).toList();
    assertThat(counts.getFirst()).isEqualTo(counts.getLast());
    assertThat(IntStream.of(counts.getFirst()).sum()).isGreaterThan(100);
  }

  @Test
  void shouldRefusePatternsThatDoNotFit() {
    assertThatThrownBy(() -> plan(drive("1:3", new double[] {1, 2}))).hasMessageContaining("a column for each of the 3 chosen neurons");
    assertThatThrownBy(() -> plan(drive("1:2", new double[] {0, 0}))).hasMessageContaining("drives none");
    assertThatThrownBy(() -> drive("1:2", new double[] {0, Double.NaN})).hasMessageContaining("NaN in row 0, column 1");
    double[][] tooMany = IntStream.range(0, 2001).mapToObj(_ -> new double[] {1}).toArray(double[][]::new);
    assertThatThrownBy(() -> plan(drive("1:2", tooMany))).hasMessageContaining("at most 2000 rows");
    assertThatThrownBy(() -> plan(PerturbationChoice.parse("", "drive 1:2: 1 times pattern 0123abcd")))
        .hasMessageContaining("give its file with `drive_pattern`");
  }
}
