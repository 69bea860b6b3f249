package io.entrain.perturbation;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.Lazy;
import io.entrain.perturbation.PerturbationResults.NeuronSet;
import io.entrain.recordings.SessionPart;
import io.entrain.training.metrics.RecordedUnits;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The sets of trials that one perturbation needs, and their analysis. Its own trials come last, so that no trials wait for others. */
final class Measurement {
  /** The recovery from a percentage of the neurons is that of this number of random sets, each with a fraction of the trials. */
  private static final int DRAWS = 8;
  private static final double DRAW_TRIAL_FRACTION = 0.2;

  private final PerturbedNetwork network;
  private final PlannedPerturbation perturbation;
  private final TimeBins bins;
  private final Supplier<Reference> reference;
  private final int cutSynapses;
  private final @Nullable ReadoutMeasurement readout;
  private final ExperimentConfig config;
  private final RecordedUnits units;
  private final int trials;
  private final List<NeuronSet> controls = new ArrayList<>();
  private final List<List<Effect>> controlEffects = new ArrayList<>();
  private final List<RecoveryMeter.Draw> draws = new ArrayList<>();

  /**
   * @param reference is asked for when the first set is analysed, or before any trial if there are controls
   * @param cutSynapses the number of synapses that the perturbation cuts
   * @param readout null if the network has none
   */
  Measurement(
      PerturbedNetwork network, PlannedPerturbation perturbation, Supplier<Reference> reference, int cutSynapses,
      @Nullable ReadoutMeasurement readout) {
    this.readout = readout;
    this.network = network;
    this.perturbation = perturbation;
    this.reference = reference;
    this.cutSynapses = cutSynapses;
    config = network.config();
    units = network.units();
    trials = network.options().trials();
    bins = TimeBins.of(config.time(), perturbation.first(), perturbation.last());
  }

  /** The number of trials of each task. */
  static long trials(PerturbedNetwork network, PlannedPerturbation perturbation) {
    PerturbationOptions options = network.options();
    return options.trials() * (1L + options.controls()) + (hasDraws(network, perturbation) ? DRAWS * trialsOfDraw(options.trials()) : 0);
  }

  /** Whether the recovery needs draws, provided that the conditions turn out to differ. */
  private static boolean hasDraws(PerturbedNetwork network, PlannedPerturbation perturbation) {
    return perturbation.isShare() && network.experiment().tasks().size() > 1 && perturbation.last() < network.config().time().steps()
        && !perturbation.isFollowedByCue(network.experiment());
  }

  private static int trialsOfDraw(int trials) {
    return (int) Math.ceil(DRAW_TRIAL_FRACTION * trials);
  }

  /**
   * The sets of trials, which must be simulated in this order.
   *
   * @param kept takes the trials with the perturbation itself; null: they are not kept
   * @param results receives the results after the last set
   */
  List<TrialSet> sets(@Nullable KeptTrials kept, Consumer<PerturbationResults> results) {
    ResponseRecorder recorder = network.recorder(List.of(bins), true);
    List<TrialSet> sets = new ArrayList<>();
    IntStream.range(0, network.options().controls()).forEach(control -> sets.add(control(control, recorder)));
    if (hasDraws(network, perturbation)) {
      IntStream.range(0, DRAWS).forEach(draw -> sets.add(draw(draw)));
    }
    TrialSet.Observer observer = readout == null ? TrialSet.Observer.NONE : readout::addChanged;
    sets.add(new TrialSet(this::change, 0, trials, recorder, kept, observer, changed -> results.accept(analyse(changed.getFirst()))));
    return sets;
  }

  private TrialSet.Change change() {
    return new TrialSet.Change(
        perturbation.of(perturbation.neurons(), Map.of(), config), perturbation.feedForwardRates(network.experiment()));
  }

  private TrialSet control(int number, ResponseRecorder recorder) {
    ControlSets sets = new ControlSets(perturbation.neurons(), reference.get().ratesHz(), config.population(), config.seed());
    Lazy<BitSet> set = new Lazy<>(() -> sets.draw(number));
    Supplier<TrialSet.Change> change = () -> TrialSet.Change.of(perturbation.of(set.get(), sets.originals(number), config));
    return new TrialSet(change, 0, trials, recorder, null, readout == null ? TrialSet.Observer.NONE : readout.control(number), changed -> {
      controls.add(NeuronSet.of(set.get(), reference.get().ratesHz(), units));
      controlEffects.add(Effect.ofTasks(reference.get().pairs(changed.getFirst()), PlannedPerturbation.others(set.get(), units)));
    });
  }

  /** The draws take turns with the trials, so that the spread between them includes the noise. */
  private TrialSet draw(int number) {
    int count = trialsOfDraw(trials);
    int first = number % (trials / count) * count;
    BitSet drawn = perturbation.randomNeurons(number, units.allNeurons(), config.seed());
    return new TrialSet(
        () -> TrialSet.Change.of(perturbation.of(drawn, Map.of(), config)), first, count, network.recorder(List.of(bins), false),
        null, TrialSet.Observer.NONE, changed -> draws.add(new RecoveryMeter.Draw(first, changed.getFirst())));
  }

  private PerturbationResults analyse(List<List<TrialResponse>> changed) {
    RecoveryMeter meter = reference.get().meter(perturbation.isFollowedByCue(network.experiment()));
    List<TrialPairs> pairs = reference.get().pairs(changed);
    List<Effect> effects = Effect.ofTasks(pairs, PlannedPerturbation.others(perturbation.neurons(), units));
    List<Effect> shams = reference.get().shams(perturbation.neurons());
    List<TaskEffects> tasks = IntStream.range(0, pairs.size()).mapToObj(
        task -> new TaskEffects(
            effects.get(task), shams.get(task), controlEffects.stream().map(control -> control.get(task)).toList(),
            effects.get(task).halfTimeMs(bins), pairs.get(task).changes(), pairs.get(task).ratesHz()))
        .toList();
    Recovery recovery = draws.isEmpty() || !meter.isDefined() ? meter.of(changed) : meter.ofDraws(draws);
    draws.clear();
    Map<String, int[]> sessions = units.select(network.attributes()).groups(SessionPart.COLUMN);
    IntPredicate reached = perturbation.reached(network.paths());
    return new PerturbationResults(
        perturbation.choice(), NeuronSet.of(perturbation.neurons(), reference.get().ratesHz(), units), perturbation.cut(), cutSynapses,
        controls,
        trials, network.intact().weightsId(), config.digest(), bins, perturbation.fromMs(config.time()), perturbation.toMs(config.time()),
        tasks, perturbation.groups(network.attributes(), units, pairs, sessions, reached), sessions, recovery,
        reference.get().timeJump(changed), perturbation.whyUntrained(network.experiment()), units.count(),
        Optional.ofNullable(readout).map(measured -> measured.effect(reached)));
  }
}
