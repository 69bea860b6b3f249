package io.entrain.fit.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.coupling.Couplings;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.method.FitSettings;
import io.entrain.fit.rates.EstimatedRates;
import io.entrain.fit.rates.GivenRates;
import io.entrain.input.EventResponses;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.TrialSpikes;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ten trials, aligned to a cue 1 s after their start, with a window from 0.5 s before the cue to 1.5 s after it. */
class RecordedNetworkTest {
  private static final DesignOverrides LONG_TRAINING = FitSettings.parse("regression=false");

  private static final int TRIALS = 10;

  @TempDir
  Path temporary;

  private AttributeTable trials = AttributeTable.ofRows(TRIALS)
      .with("task", column(0, 0, 1, 2))
      .with("start_time", column(100, 7, 0))
      .with("cue", column(101, 7, 0))
      .with("lick time", column(102, 7, 0, 0.2))
      .with("reward", column(104, 7, 0));

  private Optional<TrialSpikes> spikes = Optional.empty();
  private int neurons = 30;

  /** Cells that increase by {@code step} from trial to trial; {@code alternating} are added in turn. */
  private static String[] column(double first, double step, double... alternating) {
    String[] cells = new String[TRIALS];
    Arrays.setAll(cells, trial -> AttributeTable.cell(first + trial * step + alternating[trial % alternating.length]));
    return cells;
  }

  private String parameters(Inputs inputs, String settings) {
    Path file = temporary.resolve("session.h5");
    float[] rates = new float[100 * neurons];
    Arrays.fill(rates, 5);
    new ConvertedRecording(
        AttributeTable.ofRows(neurons), trials, List.of("side=left", "side=right"), new Timing(-0.5, 0.02, 100), List.of(rates, rates),
        List.of(), spikes, List.of(), "{\"settings\": {\"align\": \"cue\"" + settings + "}}").write(file);
    return "seed = 1\n" + RecordedNetwork.method(inputs)
        .parameters(NetworkRequest.of(EstimatedRates.of(TrainingSet.of(new RecordingFile(file), 0, List.of()))));
  }

  private static ExperimentConfig config(String parameters) {
    return ConfigLoader.parse(parameters, Path.of("")).experiment();
  }

  @Test
  void shouldSayThatASingleNeuronIsNoNetwork() {
    neurons = 1;
    assertThatThrownBy(() -> parameters(Inputs.TILED, "")).hasMessageEndingWith("a network needs at least two");
  }

  @Test
  void shouldFitTheNetworkToTheRecording() {
    ExperimentConfig config = config(parameters(Inputs.TILED, ""));
    assertThat(config.population().neurons()).isEqualTo(30);
    assertThat(config.time().trainDurationMs()).isEqualTo(2000);
    assertThat(config.time().learnEveryMs()).isEqualTo(20);
  }

  @Test
  void shouldKeepCouplingsOnlyIfTiledInputsCanCarryTheResponses() {
    float[] table = new float[100 * 2];
    Arrays.fill(table, 5);
    GivenRates rates = new GivenRates(RateTable.ofStored(List.of(table), 2), 20);
    Optional<SessionCouplings> couplings =
        Optional.of(couplings(1, -1));
    assertThat(
        RecordedNetwork.method(Inputs.NONE).parameters(new NetworkRequest(rates, couplings, OptionalInt.empty(), null, LONG_TRAINING)))
        .contains("penlambda = 0.0003 ");
    assertThat(
        RecordedNetwork.method(Inputs.TILED).parameters(new NetworkRequest(rates, couplings, OptionalInt.empty(), null, LONG_TRAINING)))
        .contains("penlambda = 0.2 ");
  }

  /** Two neurons whose rates follow a sine around 10 Hz. */
  private static String parametersOfSine(double amplitudeHz, boolean coupled) {
    float[] table = new float[100 * 2];
    IntStream.range(0, table.length).forEach(i -> table[i] = (float) (10 + amplitudeHz * Math.sin(i / 20.0)));
    SessionCouplings couplings = couplings(1, -1);
    GivenRates rates = new GivenRates(RateTable.ofStored(List.of(table), 2), 20);
    return "seed = 1\n"
        + RecordedNetwork.method(Inputs.TILED)
            .parameters(new NetworkRequest(rates, Optional.of(couplings).filter(_ -> coupled), OptionalInt.empty(), null, LONG_TRAINING));
  }

  @Test
  void shouldLetEveryNetworkWithTiledInputsSettleWithTonicOnes() {
    assertThat(List.of(parametersOfSine(2, true), parametersOfSine(9, true), parametersOfSine(2, false), parametersOfSine(9, false)))
        .map(RecordedNetworkTest::config).allSatisfy(config -> {
          assertThat(config.generators().feedForwardRates().integer("tonic")).isEqualTo(4);
          assertThat(config.generators().stimulus().number("sig")).isZero();
          assertThat(config.time().silentSteps()).isZero();
        });
  }

  @Test
  void shouldWidenTheInputsOfManyConditionsInsteadOfLeavingGaps() {
    float[] table = new float[50 * 2];
    Arrays.fill(table, 20, 22, 100);
    ExperimentConfig config =
        config(
            "seed = 1\n" + RecordedNetwork.method(Inputs.TILED)
                .parameters(NetworkRequest.of(new GivenRates(RateTable.ofStored(Collections.nCopies(60, table), 2), 10))));
    int tiles = config.population().feedForward() - 4;
    assertThat(tiles).isBetween(800, 1000);
    EventResponses responses = new EventResponses(config, config.generators().feedForwardRates());
    assertThat(IntStream.range(0, 500))
        .allMatch(ms -> IntStream.range(0, tiles).anyMatch(i -> responses.response(59, i).applyAsDouble(ms) > 250));
  }

  @Test
  void shouldLeaveNeuronsForTheEventsIfTheUserChoosesFewInputs() {
    ExperimentConfig config = config(parametersOfSine(2, true) + "LX = 6");
    assertThat(new EventResponses(config, config.generators().feedForwardRates()).response(0, 0).applyAsDouble(1900)).isLessThan(2);
  }

  @Test
  void shouldLetThousandsOfNeuronsBeginWithCouplings() {
    int many = 2600;
    float[] table = new float[2 * many];
    Arrays.fill(table, 5);
    SessionCouplings couplings = couplings(new int[many]);
    GivenRates rates = new GivenRates(RateTable.ofStored(List.of(table), many), 20);
    String parameters = RecordedNetwork.method(Inputs.TILED)
        .parameters(new NetworkRequest(rates, Optional.of(couplings), OptionalInt.empty(), null, LONG_TRAINING));
    assertThat(CouplingStart.tauMs(config("seed = 1\n" + parameters), many)).hasValue(40);
  }

  @Test
  void shouldFindTheEventsInTheWindowWithTheirTimeInEachTask() {
    PluginConfig responses = config(parameters(Inputs.TILED, "")).generators().feedForwardRates();
    assertThat(responses.text("events")).isEqualTo("window_start, cue, lick_time");
    assertThat(responses.numbers("cue")).containsExactly(500, 500);
    assertThat(responses.numbers("lick_time")).containsExactly(1500, 1700);
  }

  @Test
  void shouldKnowTheUnitOfTheTimesOfEvents() {
    trials =
        trials.with("cue", column(101_000, 7000, 0)).with("lick time", column(102_000, 7000, 0)).with("reward", column(104_000, 7000, 0));
    PluginConfig responses = config(parameters(Inputs.TILED, ", \"time_unit_s\": 0.001")).generators().feedForwardRates();
    assertThat(responses.numbers("lick_time")).containsExactly(1500, 1500);
  }

  @Test
  void shouldNotConfuseAnEventWithAParameter() {
    trials = trials.with("K", column(101.5, 7, 0));
    assertThat(config(parameters(Inputs.TILED, "")).generators().feedForwardRates().text("events"))
        .isEqualTo("window_start, cue, at_K, lick_time");
  }

  @Test
  void shouldTellTheTimeBeforeTheFirstEventButNotTheTask() {
    ExperimentConfig config = config(parameters(Inputs.TILED, ""));
    EventResponses responses = new EventResponses(config, config.generators().feedForwardRates());
    assertThat(differences(responses, config.population().feedForward(), 50)).isZero();
    assertThat(responses.response(0, 0).applyAsDouble(50)).isGreaterThan(100);
    assertThat(differences(responses, config.population().feedForward(), 700)).isPositive();
  }

  @Test
  void shouldKnowOnlyOfTiledInputsThatTheyTellTheTask() {
    assertThat(FitMethod.of(config(parameters(Inputs.TILED, ""))).signalsCondition()).isTrue();
    assertThat(FitMethod.of(config(parameters(Inputs.TILED, "") + "feedforward_rates.args.responses = cues")).signalsCondition()).isFalse();
    assertThat(FitMethod.of(config("seed = 1\nLX = 4")).signalsCondition()).isFalse();
  }

  /** Number of feed-forward neurons that fire differently in both tasks at this time. */
  private static long differences(EventResponses responses, int neurons, double timeMs) {
    return IntStream.range(0, neurons)
        .filter(neuron -> responses.response(0, neuron).applyAsDouble(timeMs) != responses.response(1, neuron).applyAsDouble(timeMs))
        .count();
  }

  @Test
  void shouldBeginWithoutPlasticWeightsAndWithInputsBeforeTheTargets() {
    ExperimentConfig config = config(parameters(Inputs.TILED, ""));
    assertThat(config.generators().plasticWiring().number("wpee")).isZero();
    assertThat(config.time().silentSteps()).isLessThan(config.time().stimOffStep());
  }

  @Test
  void shouldTakeNoConditionForAnEvent() {
    trials = AttributeTable.ofRows(TRIALS)
        .with("task", column(0, 0, 1, 2))
        .with("cue", column(0.5, 0, 0))
        .with("side", column(0, 0, 1, 2));
    assertThat(config(parameters(Inputs.TILED, ", \"by\": \"side\"")).generators().feedForwardRates().text("events"))
        .isEqualTo("window_start, cue");
  }

  /** Neuron 0 fires in trials of the first task, neuron 1 in the others, 20 times after the given time. */
  private static TrialSpikes spikesFrom(double firstMs) {
    int[] tasks = IntStream.range(0, TRIALS).map(trial -> trial % 2).toArray();
    int[] counts = new int[TRIALS];
    Arrays.fill(counts, 20);
    return new TrialSpikes(
        2000, tasks, new int[TRIALS], counts,
        trial -> IntStream.range(0, 20).mapToLong(spike -> TrialSpikes.pack(firstMs + 10 * spike, trial % 2)).toArray());
  }

  private double[] windowStart() {
    return config(parameters(Inputs.TILED, "")).generators().feedForwardRates().numbers("window_start");
  }

  @Test
  void shouldTellTheTaskBeforeTheFirstEventIfTheNeuronsKnowIt() {
    spikes = Optional.of(spikesFrom(100));
    assertThat(windowStart()).containsExactly(0, 0);
    spikes = Optional.of(spikesFrom(600));
    assertThat(windowStart()).containsExactly(0);
  }

  @Test
  void shouldBeginAtTheWindowIfThereAreNoEvents() {
    trials = AttributeTable.ofRows(TRIALS).with("task", column(0, 0, 1, 2));
    assertThat(config(parameters(Inputs.TILED, "")).generators().feedForwardRates().numbers("window_start")).containsExactly(0, 0);
  }

  @Test
  void shouldLeaveOutFeedForwardNeuronsOnRequest() {
    assertThat(config(parameters(Inputs.NONE, "")).population().feedForward()).isZero();
  }

  /** Only the time constant and the signs of couplings matter for parameters. */
  private static SessionCouplings couplings(int... signs) {
    SparseMatrix none = SparseMatrix.zeros(new int[signs.length][0]);
    return CouplingStartTest.oneSession(
        new Couplings(40, none, signs, true, new double[signs.length], none, new double[signs.length], Optional.of(none), 0.01, 0.001));
  }
}
