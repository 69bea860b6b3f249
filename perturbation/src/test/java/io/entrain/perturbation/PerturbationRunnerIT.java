package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.input.FeedForwardRates;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.training.LocalExperiment;
import io.entrain.training.SmallExperiment;
import io.entrain.training.TestOptions;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests perturbations of small networks: 50 excitatory and 50 inhibitory neurons, 200 ms after the stimulus. */
class PerturbationRunnerIT {
  /** Excitatory neurons fire regularly, and are the only inputs of inhibitory ones, which are silent without them. */
  private static final String FEED_FORWARD =
      "K = 0, sig = 0, X_bale = 1.5, X_bali = 0.5, Lexc = 8, Linh = 0, wpee = 0, wpie = 5, tau_plas = 20 ms\n";

  @TempDir
  Path directory;

  private PerturbationResults test(Change change, Double fromMs, Double toMs, PerturbationOptions options) {
    List<PerturbationResults> results = new ArrayList<>();
    new PerturbationRunner(LocalExperiment.open(directory), options, ProgressListener.NONE)
        .run(List.of(new PerturbationChoice("", change, fromMs, toMs)), (tested, _) -> results.add(tested));
    PerturbationResultsFile.write(directory, results.getFirst());
    return results.getFirst();
  }

  private static PerturbationOptions pairs(int trials, int threads) {
    return new PerturbationOptions(trials, 0, null, threads, null, null, null, null);
  }

  @Test
  void shouldReportABeginningBeforeTheWindowAsItWasSimulated() throws IOException {
    new SmallExperiment(directory, FEED_FORWARD).init();
    Change change = new Change.Silence("10%");
    assertThat(test(change, -20.0, 100.0, pairs(2, 1)).title(Optional.empty())).isEqualTo("silence 10%, -0.02 to 0.1 s");
    assertThat(test(change, null, null, pairs(2, 1)).title(Optional.empty())).isEqualTo("silence 10%, 0 to 0.2 s");
  }

  @Test
  void shouldRefuseMistypedNumbersOfTrialsAndControls() throws IOException {
    new SmallExperiment(directory, "").init();
    Change change = new Change.Silence("10%");
    assertThatThrownBy(() -> test(change, null, null, pairs(1_000_000_000, 1))).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("trials (-n) = 1000000000: must be at most 1000000");
    assertThatThrownBy(() -> test(change, null, null, new PerturbationOptions(2, 2_000_000_000, null, 1, null, null, null, null)))
        .hasMessage("--controls = 2000000000: must be at most 10000");
    assertThatThrownBy(() -> LocalExperiment.open(directory).test(new TestOptions(2_000_000_000, null, null, 1), ProgressListener.NONE))
        .isInstanceOf(ConfigException.class).hasMessageStartingWith("trials (-n) = 2000000000: must be at most 1000000");
  }

  @Test
  void shouldChangeNoSpikeWithADriveOfZero() throws IOException {
    new SmallExperiment(directory, "sig = 0.3, LX = 5, wpX = 2").init();
    PerturbationResults results = test(new Change.Drive("neuron > 0", 0), 50.0, 100.0, pairs(3, 2));
    TaskEffects effects = results.tasks().getFirst();
    assertThat(effects.neurons()).allSatisfy(bin -> {
      assertThat(bin.meanHz()).containsOnly(0);
      assertThat(bin.errorHz()).containsOnly(0);
    });
    assertThat(IntStream.range(0, 100).mapToDouble(neuron -> effects.ratesHz()[0][neuron]).sum()).isPositive();
  }

  @Test
  void shouldFindThatNeuronsFallSilentWithoutTheirOnlyInputs() throws IOException {
    new SmallExperiment(directory, FEED_FORWARD).init();
    TaskEffects silenced = test(new Change.Silence("excitatory"), null, null, pairs(3, 1)).tasks().getFirst();
    TaskEffects cut = test(new Change.Cut("from.excitatory and not to.excitatory"), null, null, pairs(3, 1)).tasks().getFirst();
    for (int bin = 0; bin < silenced.ratesHz().length; bin++) {
      for (int neuron = 50; neuron < 100; neuron++) {
        assertThat(silenced.ratesHz()[bin][neuron]).isPositive();
        assertThat(silenced.neurons().get(bin).meanHz()[neuron]).isCloseTo(-silenced.ratesHz()[bin][neuron], Offset.offset(1e-9));
      }
      assertThat(cut.neurons().get(bin).meanHz()).endsWith(Arrays.copyOfRange(silenced.neurons().get(bin).meanHz(), 50, 100));
    }
    assertThat(silenced.perturbation().in(Period.DURING).beyond()).isEqualTo(1);
    assertThat(silenced.sham().in(Period.DURING).beyond()).isLessThan(0.2);
  }

  private static List<Boolean> zeroByConstruction(PerturbationResults results) {
    return results.groups().stream().map(GroupEffect::zeroByConstruction).toList();
  }

  @Test
  void shouldKnowThatNeuronsWithoutOutgoingSynapsesChangeNoOthers() throws IOException {
    new SmallExperiment(directory, FEED_FORWARD + "X_bali = 1.5").init();
    assertThat(zeroByConstruction(test(new Change.Silence("not excitatory"), null, null, pairs(2, 1)))).containsExactly(true, false);
  }

  @Test
  void shouldKnowThatACutOfSynapsesWithoutWeightChangesNothing() throws IOException {
    new SmallExperiment(directory, FEED_FORWARD).init();
    assertThat(zeroByConstruction(test(new Change.Cut("to.excitatory"), null, null, pairs(2, 1)))).containsExactly(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {FEED_FORWARD, "wpee = 0, wpie = 0, wpei = 0, wpii = 0"})
  void shouldMeasureAnEffectOfZeroWherePlasticOrStaticSynapsesCouldCarryOne(String parameters) throws IOException {
    new SmallExperiment(directory, parameters).init();
    PerturbationResults results = test(new Change.Drive("excitatory", 0), null, null, pairs(2, 1));
    assertThat(results.groups().getFirst().changeHz()).isEqualTo(new Estimate(0, 0));
    assertThat(zeroByConstruction(results)).containsOnly(false);
  }

  /** The rate of a leaky integrate-and-fire neuron with a constant input X, a time constant of 10 ms and a refractory period of 0.1 ms. */
  private static double rateHz(double x) {
    return 1000 / (10 * Math.log(x / (x - 1)) + 0.1);
  }

  @Test
  void shouldMeasureTheEffectOfACurrentOnTheRate() throws IOException {
    new SmallExperiment(directory, FEED_FORWARD).init();
    GroupCounts perturbed = test(new Change.Drive("neuron <= 50", 0.5), 0.0, 200.0, pairs(20, 2)).groups().get(1).tasks().getFirst();
    double change = perturbed.changeHz().stream().mapToDouble(Estimate::mean).average().orElseThrow();
    assertThat(change).isCloseTo(rateHz(2) - rateHz(1.5), Offset.offset(2.0));
  }

  @Test
  void shouldNameTheOnlyAreaThatIsLeft() throws IOException {
    String areas = IntStream.range(0, 100).mapToObj(i -> (i + 1) + (i < 50 ? ",ALM\n" : ",M1\n")).collect(Collectors.joining());
    Files.writeString(directory.resolve("neurons.csv"), "neuron,area\n" + areas);
    new SmallExperiment(directory, FEED_FORWARD).init();
    PerturbationResults results = test(new Change.Silence("area == 'ALM'"), null, null, pairs(2, 1));
    assertThat(results.groups()).extracting(GroupEffect::name).containsExactly("others", "perturbed", "M1");
  }

  /** In each of two tasks, another half of the neurons fires. */
  public static final class RatesOfTwoTasks implements FeedForwardRates {
    @Override
    public void draw(int neuron, double[] rows) {
      draw(0, neuron, rows);
    }

    @Override
    public boolean differsBetweenTasks() {
      return true;
    }

    @Override
    public void draw(int task, int neuron, double[] rows) {
      Arrays.fill(rows, neuron % 2 == task ? 200 : 0);
    }
  }

  @Test
  void shouldFindSilentNeuronsHalfWayBetweenTwoTasks() throws IOException {
    new SmallExperiment(
        directory,
        "K = 0, sig = 0, Lexc = 1, Linh = 0, wpee = 0, wpie = 0, LX = 20, wpX = 5, tau_plas = 20 ms, feedforward_rates.plugin = \""
            + RatesOfTwoTasks.class.getName() + '"');
    LocalExperiment.open(directory).init(new InitOptions(2, null, 2), ProgressListener.NONE);
    PerturbationResults results = test(new Change.Silence("feedforward"), 100.0, null, pairs(20, 2));
    for (TaskEffects task : results.tasks()) {
      TaskPosition position = task.perturbation().position();
      assertThat(position.in(Period.BEFORE)).isEqualTo(new Estimate(1, 0));
      assertThat(position.changed().getLast().mean()).isCloseTo(0.5, Offset.offset(0.1));
      assertThat(task.sham().position().in(Period.DURING).mean()).isCloseTo(1, Offset.offset(0.1));
    }
  }

  @Test
  void shouldNotDependOnTheNumberOfThreads() throws IOException {
    new SmallExperiment(directory, "sig = 0.3").init();
    Files.writeString(
        directory.resolve("neurons.csv"), "area\n" + "ALM\n".repeat(20) + "TH\n".repeat(80));
    PerturbationResults one =
        test(new Change.Silence("area == 'ALM'"), 50.0, 100.0, new PerturbationOptions(4, 2, null, 1, null, null, null, null));
    byte[] file = Files.readAllBytes(PerturbationResultsFile.file(directory, one.choice()));
    test(new Change.Silence("area == 'ALM'"), 50.0, 100.0, new PerturbationOptions(4, 2, null, 3, null, null, null, null));
    assertThat(Files.readAllBytes(PerturbationResultsFile.file(directory, one.choice()))).isEqualTo(file);
    assertThat(one.tasks().getFirst().perturbation().in(Period.BEFORE).changeHz()).isEqualTo(new Estimate(0, 0));
    assertThat(one.tasks().getFirst().perturbation().in(Period.DURING).changeHz().mean()).isNotZero();
  }

  @Test
  void shouldSimulateTheTrialsWithoutAPerturbationOnceForSeveralPeriods() throws IOException {
    new SmallExperiment(directory, "sig = 0.3").init();
    Change half = new Change.Silence("50%");
    List<PerturbationChoice> choices = List.of(
        new PerturbationChoice("", half, 20.0, 90.0), new PerturbationChoice("", half, 75.0, null),
        new PerturbationChoice("", new Change.Drive("50%", 0.2), 20.0, 90.0));
    AtomicInteger simulated = new AtomicInteger();

    new PerturbationRunner(LocalExperiment.open(directory), pairs(3, 2), (_, _, _) -> simulated.incrementAndGet())
        .run(choices, (results, _) -> PerturbationResultsFile.write(directory, results));

    assertThat(simulated).hasValue(3 * (2 + choices.size()));
    for (PerturbationChoice choice : choices) {
      byte[] together = Files.readAllBytes(PerturbationResultsFile.file(directory, choice));
      test(choice.change(), choice.fromMs(), choice.toMs(), pairs(3, 1));
      assertThat(PerturbationResultsFile.file(directory, choice)).hasBinaryContent(together);
    }
  }

  @Test
  void shouldKnowTheNumberOfAllTrialsWithControlsAndDrawsFromTheFirstOne() throws IOException {
    new SmallExperiment(directory, "K = 0, sig = 0.05, X_bale = 0.8, stim_on = 0 ms, stimulus.args.sig = 1, wpee = 30, tau_plas = 200 ms");
    LocalExperiment.open(directory).init(new InitOptions(2, null, 2), ProgressListener.NONE);
    List<PerturbationChoice> choices =
        List.of(
            new PerturbationChoice("", new Change.Silence("10%"), 0.0, 5.0), new PerturbationChoice("", new Change.Silence("1"), 0.0, 5.0));
    List<Long> totals = new ArrayList<>();
    List<PerturbationResults> results = new ArrayList<>();

    new PerturbationRunner(
        LocalExperiment.open(directory), new PerturbationOptions(10, 1, null, 2, null, null, null, null),
        (_, _, total) -> totals.add(total))
        .run(choices, (tested, _) -> results.add(tested));

    assertThat(results.getFirst().recovery().draws()).hasSize(8);
    assertThat(totals).containsOnly((long) totals.size());
  }

  @Test
  void shouldNotLeaveEarlierVerdictsBesideNewResults() throws IOException {
    new SmallExperiment(directory, "").init();
    Change half = new Change.Silence("50%");
    Path review = PerturbationResultsFile.reviewFile(directory, test(half, null, null, pairs(2, 1)).choice());
    List<Path> verdicts = List.of(
        Files.writeString(review, "{\"format_version\": 2, \"effects\": []}"),
        Files.writeString(review.resolveSibling("silence-50-percent-verdicts.csv"), "perturbation,from_ms\n"));

    test(half, null, null, pairs(3, 1));

    assertThat(verdicts).noneMatch(Files::exists);
  }

  @Test
  void shouldRefuseTimesOutsideOfTheTrial() throws IOException {
    new SmallExperiment(directory, "").init();
    assertThatThrownBy(() -> test(new Change.Silence("10%"), 100.0, 300.0, pairs(2, 1))).isInstanceOf(ConfigException.class)
        .hasMessage("silence 10% from 100 ms to 300 ms: must be between -40.0 and 200.0 ms after the end of the stimulus");
    assertThatThrownBy(() -> test(new Change.Silence("10%"), 100.0, 100.001, pairs(2, 1)))
        .hasMessageContaining("is shorter than a time step");
  }

  @Test
  void shouldBeginWithTheTrialIfTheNetworkWouldOnlyHaveRestedBefore() throws IOException {
    new SmallExperiment(directory, "sig = 0.3, LX = 5, wpX = 2, lead_in = 40 ms").init();
    Change half = new Change.Silence("50%");

    assertThat(test(half, -800.0, 100.0, pairs(2, 1)).tasks()).usingRecursiveComparison()
        .withComparatorForType(Double::compare, Double.class)
        .isEqualTo(test(half, -40.0, 100.0, pairs(2, 1)).tasks());
    assertThatThrownBy(() -> test(half, -1200.0, 100.0, pairs(2, 1))).hasMessageContaining("must be between");
  }
}
