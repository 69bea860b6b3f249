package io.entrain.training;

import static io.entrain.training.ArrayComparison.wholeArrays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.PartitionedTrials;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.engine.simulation.StimulusSource;
import io.entrain.engine.simulation.TrialDefinition;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.TrialSimulator;
import io.entrain.input.SparseRates;
import io.entrain.network.NeuronRange;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.simulation.OnProcessors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A noisy network of 100 neurons with 5 feed-forward neurons, whose trials have 480 steps. */
class TrialSimulatorTest {
  private static final int NEURONS = 100;
  private static final Probes.Sampling SAMPLING = new Probes.Sampling(List.of(Probes.Quantity.values()), new int[] {70, 3, 99}, 81, 7, 50);
  private static final Probes EVERYTHING = Probes.SPIKES.withInputSpikes().withSums().withAverages(new int[] {90, 2})
      .withCorrelations(new int[][] {{0, 1, 2, 3}, {4}, {}}).with(SAMPLING);

  private static Experiment experiment;

  @BeforeAll
  static void initialise(@TempDir Path directory) throws IOException {
    new SmallExperiment(directory, """
        dt = 0.5 ms, refrac = 0.5 ms, synaptic_delay = 1.5 ms, sig = 0.2, noise_generator = table
        LX = 5, wpX = 2, lead_in = 10 ms, feedforward_firing = regular
        """).init();
    experiment = Experiment.read(ExperimentDirectory.open(directory));
  }

  private record Run(List<SimulatedTrial> trials, Map<Integer, ConditionSums> sums) {}

  private static TrialSimulator simulator(int workers, int maxPartitions) {
    return new PartitionedTrials(experiment.model(), () -> Backend.processors().partitions(experiment.model()), workers, maxPartitions);
  }

  private static Run run(TrialSimulator simulator, TrialBatch batch) {
    Map<Integer, SimulatedTrial> trials = new ConcurrentSkipListMap<>();
    Map<Integer, ConditionSums> sums = simulator.run(batch.probed(experiment), (trial, index) -> trials.put(index, trial));
    return new Run(List.copyOf(trials.values()), sums);
  }

  private static void assertSame(Object actual, Object expected) {
    assertThat(actual).usingRecursiveComparison(wholeArrays()).ignoringFieldsMatchingRegexes("(.*\\.)?seconds").isEqualTo(expected);
  }

  private static TrialBatch batch(int trials) {
    return TrialBatch.of("test", false, trials, 1).with(EVERYTHING);
  }

  private static TrialBatch.Setting silencing(int first, int... neurons) {
    BitSet silenced = new BitSet();
    IntStream.of(neurons).forEach(silenced::set);
    return new TrialBatch.Setting(new NeuronPerturbation(first, 400, new double[NEURONS], silenced), List.of(), EVERYTHING);
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "6, 3"})
  void shouldGiveTheSameRecordsAndSumsWithAnyThreads(int workers, int maxPartitions) {
    Run alone = run(simulator(1, 1), batch(2));

    assertSame(run(simulator(workers, maxPartitions), batch(2)), alone);
    assertThat(alone.trials.getFirst().spikes().neurons()).isNotEqualTo(alone.trials.getLast().spikes().neurons());
  }

  @ParameterizedTest
  @CsvSource({"6, 1, 3", "6, 3, 2", "6, 4, 1", "2, 1, 2", "1, 1, 1"})
  void shouldDivideTheNetworkAmongTheThreadsThatTheJobCanSpare(int threadsOfJob, int trials, int partitions) {
    Set<NeuronRange> ranges = ConcurrentHashMap.newKeySet();
    List<ProbedTrial> watched = batch(trials).with(Probes.SPIKES).probed(experiment).stream().map(trial -> with(trial, range -> {
      ranges.add(range);
      return trial.definition().stimulus().rows(range);
    })).toList();

    Parallel.withThreads(threadsOfJob, () -> simulator(6, 3).run(watched, (_, _) -> {}));

    assertThat(ranges).hasSize(partitions);
  }

  private static ProbedTrial with(ProbedTrial trial, StimulusSource stimulus) {
    TrialDefinition own = trial.definition();
    TrialDefinition changed =
        new TrialDefinition(own.streams(), own.number(), own.number(), stimulus, own.targets(), own.feedForwardRates(), null, null);
    return new ProbedTrial(changed, trial.probes(), trial.condition(), trial.comparedTargets(), trial.twins());
  }

  @Test
  void shouldRecordWhatAnObserverOfThePartitionSees() {
    SimulatedTrial trial = run(simulator(1, 1), batch(1)).trials.getFirst();
    double[] potentials = new double[NEURONS];

    int[] counts = OnProcessors.withoutLearning(experiment.model(), 1)
        .run(TrialKind.TEST, batch(1).inputs(experiment, 0), _ -> new TrialObserver.RangeObserver() {
          @Override
          public void stepped(int step, RangeView view) {
            if (step == SAMPLING.step(49)) {
              view.copyPotentials(potentials);
            }
          }
        });

    assertThat(trial.spikes().counts(NEURONS)).isEqualTo(counts);
    assertThat(trial.samples().getFirst().get(49 * 3 + 1)).isEqualTo(potentials[3]).isNotZero();
  }

  /** Twins share their lead-in, which ends with step 80, unless they are perturbed or sampled in it. */
  @Test
  void shouldGiveTwinsTheRecordsThatEachHasAlone() {
    Probes sampledEarly = EVERYTHING.with(new Probes.Sampling(SAMPLING.quantities(), SAMPLING.neurons(), 80, 1, 2));
    List<TrialBatch.Setting> settings = List.of(
        silencing(80, IntStream.range(0, 105).toArray()), silencing(81, 60, 61, 101), TrialBatch.Setting.unchanged(EVERYTHING),
        TrialBatch.Setting.unchanged(sampledEarly), silencing(40, IntStream.range(0, 50).toArray()));
    List<TrialBatch.Trial> trials = IntStream.range(0, 10).mapToObj(index -> new TrialBatch.Trial(index % 2, 0, index / 2)).toList();

    Run together = run(simulator(1, 1), new TrialBatch("test", false, settings, trials));

    for (int index = 0; index < trials.size(); index++) {
      TrialBatch single = new TrialBatch("test", false, settings, List.of(trials.get(index)));
      assertSame(together.trials.get(index), run(simulator(1, 1), single).trials.getFirst());
    }
  }

  @Test
  void shouldSimulateTheLeadInOfTwinsOnce() {
    AtomicInteger stimulated = new AtomicInteger();
    List<ProbedTrial> twins = TrialBatch.of("test", false, Collections.nCopies(3, new TrialBatch.Trial(0, 0, 0))).probed(experiment);
    StimulusSource counting = range -> new StimulusRows() {
      @Override
      public RealArray row(int row) {
        stimulated.addAndGet(row == 0 ? 1 : 0);
        return twins.getFirst().definition().stimulus().rows(range).row(row);
      }

      @Override
      public int column() {
        return 0;
      }
    };

    simulator(1, 1).run(twins.stream().map(twin -> with(twin, counting)).toList(), (_, _) -> {});

    assertThat(stimulated).hasValue(1);
  }

  @Test
  void shouldTakeTrialsWithOtherInputRatesForNoTwins() {
    SparseRates halved = SparseRates.mixture(List.of(experiment.tasks().getFirst().feedForwardRates()), 0.5);
    List<TrialBatch.Setting> settings =
        List.of(TrialBatch.Setting.unchanged(EVERYTHING), new TrialBatch.Setting(null, List.of(halved), EVERYTHING), silencing(180, 1));
    List<TrialBatch.Trial> trials = IntStream.range(0, 3).mapToObj(setting -> new TrialBatch.Trial(0, 0, setting)).toList();

    assertThat(new TrialBatch("test", false, settings, trials).probed(experiment)).map(ProbedTrial::twins)
        .containsExactly(new ProbedTrial.Twins(0, 2), new ProbedTrial.Twins(1, 1), new ProbedTrial.Twins(0, 2));
  }

  @Test
  void shouldLeaveOutTheInputSpikesOfSilencedNeurons() {
    SimulatedSpikes all = run(simulator(1, 1), batch(1)).trials.getFirst().inputSpikes();
    int fired = all.neurons()[0];

    SimulatedSpikes others = run(simulator(1, 1), batch(1).with(silencing(1, fired))).trials.getFirst().inputSpikes();

    assertThat(others.neurons()).isNotEmpty();
    assertThat(Arrays.copyOf(others.neurons(), others.firstAfter(400)))
        .isEqualTo(Arrays.stream(all.neurons(), 0, all.firstAfter(400)).filter(neuron -> neuron != fired).toArray());
  }

  @Test
  void shouldSumPartsOfABatchToTheSumsOfTheWhole() {
    ConditionSums first = run(simulator(1, 1), batch(3).select(new int[] {2})).sums.get(0);
    ConditionSums second = run(simulator(1, 1), batch(3).select(new int[] {0, 1})).sums.get(0);

    assertSame(first.plus(second), run(simulator(2, 1), batch(3)).sums.get(0));
  }

  @Test
  void shouldRunAgainAfterAReceiverHasFailed() {
    TrialSimulator simulator = simulator(2, 1);

    assertThatThrownBy(() -> simulator.run(batch(4).probed(experiment), (_, _) -> {
      throw new IllegalStateException("the disk is full");
    })).hasMessage("the disk is full");

    assertSame(run(simulator, batch(1)), run(simulator(1, 1), batch(1)));
  }
}
