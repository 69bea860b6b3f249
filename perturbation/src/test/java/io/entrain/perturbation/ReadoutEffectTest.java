package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.ReadoutChange.Measure;
import io.entrain.perturbation.ReadoutChange.Status;
import io.entrain.perturbation.ReadoutEffect.Route;
import io.entrain.training.LocalExperiment;
import io.entrain.training.SmallExperiment;
import io.entrain.training.readout.ChoiceRule;
import io.entrain.training.readout.HeldOutScore;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutFile;
import io.entrain.training.readout.ReadoutPlan;
import io.entrain.training.readout.ReadoutWeights;
import io.entrain.training.readout.ReadoutWeights.Counts;
import io.entrain.training.readout.ReadoutWeights.Window;
import io.entrain.training.readout.WantedOutputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The 50 excitatory neurons fire regularly, and are the only inputs of the 50 inhibitory ones, which are silent without them. The decoders
 * choose "active" if the neurons that they read fire at all, in the first 100 ms and in the last 50 ms.
 */
class ReadoutEffectTest {
  private static final String FEED_FORWARD =
      "K = 0, sig = 0, X_bale = 1.5, X_bali = 0.5, Lexc = 8, Linh = 0, wpee = 0, wpie = 10, tau_plas = 5 ms\n";
  private static final IntPredicate EXCITATORY = neuron -> neuron < 50;
  private static final IntPredicate INHIBITORY = EXCITATORY.negate();
  private static final HeldOutScore GOOD = new HeldOutScore(0.9, 0.02, 0.5);

  @TempDir
  static Path directory;

  @BeforeAll
  static void init() throws IOException {
    new SmallExperiment(directory, FEED_FORWARD).init();
  }

  private static Readout decoder(IntPredicate read, HeldOutScore score) {
    double[][] weights = IntStream.range(0, 100).mapToObj(neuron -> new double[] {0, read.test(neuron) ? 1 : 0}).toArray(double[][]::new);
    Counts counts = new Counts(
        List.of(new Window(0, 0, 0, 100), new Window(1, 0, 150, 200)), new double[][][] {weights}, new double[][] {{0.5, 0}, {0.5, 0}});
    return new Readout(
        "state", List.of("quiet", "active"), new double[] {100, 200}, counts, ChoiceRule.LARGEST_AT_EACH_TIME, List.of(score, score),
        List.of());
  }

  private static ReadoutEffect effect(Readout readout, SparedReadouts spared, Change change, double fromMs, double toMs, int threads) {
    WantedOutputs wanted = new WantedOutputs(List.of(List.<float[][]>of(new float[][] {{0, 1}, {0, 1}})));
    PerturbationOptions options = new PerturbationOptions(3, 0, null, threads, null, null, null, null)
        .with(ReadoutPlan.of(new ReadoutFile(readout, wanted)), spared);
    List<PerturbationResults> results = new ArrayList<>();
    new PerturbationRunner(LocalExperiment.open(directory), options, ProgressListener.NONE)
        .run(List.of(new PerturbationChoice("", change, fromMs, toMs)), (tested, _) -> results.add(tested));
    return results.getFirst().readout().orElseThrow();
  }

  private static ReadoutEffect silence(Readout readout, SparedReadouts spared, String neurons, double fromMs, double toMs) {
    return effect(readout, spared, new Change.Silence(neurons), fromMs, toMs, 1);
  }

  private static ReadoutChange accuracy(ReadoutEffect effect, Route route, int window) {
    return effect.of(route, new ReadoutChange.Quantity(Measure.ACCURACY, window, ReadoutChange.ALL, ReadoutChange.ALL)).orElseThrow();
  }

  @Test
  void shouldTellAnEffectOnTheCircuitFromTheDeletionOfSpikes() {
    ReadoutEffect effect = silence(decoder(INHIBITORY, GOOD), SparedReadouts.NONE, "neuron <= 50", 100, 200);

    assertThat(effect.main()).isEqualTo(Route.PERTURBED);
    assertThat(effect.headline()).contains(accuracy(effect, Route.PERTURBED, 1));
    assertThat(accuracy(effect, Route.PERTURBED, 1).alone().mean()).isEqualTo(1);
    assertThat(accuracy(effect, Route.PERTURBED, 1).change().mean()).isEqualTo(-1);
    assertThat(accuracy(effect, Route.DELETED, 1).status()).isEqualTo(Status.ZERO_BY_CONSTRUCTION);
  }

  @Test
  void shouldSayThatAWindowBeforeThePerturbationCannotChange() {
    ReadoutEffect effect = silence(decoder(INHIBITORY, GOOD), SparedReadouts.NONE, "neuron <= 50", 100, 200);

    assertThat(accuracy(effect, Route.PERTURBED, 0).status()).isEqualTo(Status.ZERO_BY_CONSTRUCTION);
    assertThat(accuracy(effect, Route.PERTURBED, 0).change().mean()).isZero();
  }

  @Test
  void shouldAnswerByTheSparedUnitsIfTheDecoderLosesItsOwn() {
    SparedReadouts spared = perturbed -> Optional.of(decoder(neuron -> !perturbed.get(neuron), GOOD));

    ReadoutEffect effect = silence(decoder(INHIBITORY, GOOD), spared, "neuron > 50", 150, 200);

    assertThat(accuracy(effect, Route.PERTURBED, 1).change().mean()).isEqualTo(-1);
    assertThat(accuracy(effect, Route.DELETED, 1).change().mean()).isEqualTo(-1);
    assertThat(effect.headline().orElseThrow().route()).isEqualTo(Route.SPARED);
    // No synapse leads back to the excitatory neurons.
    assertThat(effect.of(Route.SPARED)).isNotEmpty().allMatch(change -> change.status() == Status.ZERO_BY_CONSTRUCTION);
  }

  @Test
  void shouldGiveNoNumberForADecoderAtChance() {
    SparedReadouts spared = _ -> Optional.of(decoder(INHIBITORY, new HeldOutScore(0.55, 0.04, 0.5)));

    ReadoutEffect effect = silence(decoder(_ -> true, GOOD), spared, "neuron <= 50", 100, 200);

    assertThat(effect.headline().orElseThrow().status()).isEqualTo(Status.AT_CHANCE);
    assertThat(accuracy(effect, Route.SPARED, 1).change().mean()).isNaN();
  }

  @Test
  void shouldGiveNoAnswerIfNoUnitIsSpared() {
    ReadoutEffect effect = silence(decoder(EXCITATORY, GOOD), SparedReadouts.NONE, "neuron <= 50", 100, 200);

    assertThat(effect.headline()).isEmpty();
    assertThat(effect.whyNoSpared()).contains("no unit is spared");
  }

  @Test
  void shouldDeleteNothingForADriveAndGiveTheSameBitsOnAnyThreads() {
    double[][] weights = IntStream.range(0, 100).mapToObj(neuron -> new double[] {Math.cos(neuron), 1}).toArray(double[][]::new);
    Readout task = new Readout(
        "outputs", List.of("a", "b"), new double[] {100, 200}, new ReadoutWeights.Traces(20, weights, new double[2]), ChoiceRule.NONE,
        List.of(), List.of());
    Change drive = new Change.Drive("neuron <= 50", 0.5);

    ReadoutEffect one = effect(task, SparedReadouts.NONE, drive, 0, 200, 1);

    assertThat(one.twins()).containsOnlyKeys(Route.PERTURBED);
    assertThat(effect(task, SparedReadouts.NONE, drive, 0, 200, 3).changes()).isEqualTo(one.changes());
    ReadoutEffect.Twins twins = one.twins().get(Route.PERTURBED);
    double[] differences =
        Vectors.of(3, trial -> twins.changed().trials().get(trial).means()[1] - twins.alone().trials().get(trial).means()[1]);
    assertThat(one.changes().getLast().change().mean()).isPositive().isCloseTo(Vectors.sum(differences) / 3, within(1e-6));
  }
}
