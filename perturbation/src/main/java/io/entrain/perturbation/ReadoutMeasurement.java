package io.entrain.perturbation;

import io.entrain.config.TimeConfig;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.ReadoutEffect.Route;
import io.entrain.perturbation.ReadoutEffect.Twins;
import io.entrain.training.readout.OutputRecorder;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutPlan;
import io.entrain.training.readout.ReadoutTrials;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads out the trials of one perturbation and their twins, by each route that applies. Trials may be added from any thread. */
final class ReadoutMeasurement {
  private final PerturbedNetwork network;
  private final PlannedPerturbation perturbation;
  private final ReadoutPlan plan;
  private final OutputRecorder alone;
  private final OutputRecorder changed;
  private final @Nullable Deletion deletion;
  private final @Nullable Spared spared;
  private final boolean readsPerturbedUnits;
  private final Map<Integer, OutputRecorder> controls = new TreeMap<>();

  private record Deletion(NeuronPerturbation silence, OutputRecorder outputs) {}

  private record Spared(OutputRecorder alone, OutputRecorder changed) {}

  /** {@code alone}: gets the unperturbed trials from the caller, since all perturbations share them. */
  ReadoutMeasurement(PerturbedNetwork network, PlannedPerturbation perturbation, ReadoutPlan plan, OutputRecorder alone) {
    this.network = network;
    this.perturbation = perturbation;
    this.plan = plan;
    this.alone = alone;
    changed = new OutputRecorder(plan, false);
    BitSet neurons = perturbation.neurons();
    deletion = perturbation.choice().change() instanceof Change.Silence
        ? new Deletion(perturbation.of(neurons, Map.of(), network.config()), new OutputRecorder(plan, false))
        : null;
    readsPerturbedUnits = !plan.readout().isOfTask() && readsAny(plan.readout(), neurons);
    spared = (readsPerturbedUnits ? network.options().spared().without(neurons) : Optional.<Readout>empty()).map(plan::with)
        .map(own -> new Spared(new OutputRecorder(own, false), new OutputRecorder(own, false))).orElse(null);
  }

  void addAlone(int task, int trial, SimulatedSpikes spikes) {
    if (deletion != null) {
      deletion.outputs.add(network.experiment(), task, trial, spikes.without(deletion.silence));
    }
    if (spared != null) {
      spared.alone.add(network.experiment(), task, trial, spikes);
    }
  }

  void addChanged(int task, int trial, SimulatedSpikes spikes) {
    changed.add(network.experiment(), task, trial, spikes);
    if (spared != null) {
      spared.changed.add(network.experiment(), task, trial, spikes);
    }
  }

  /** Takes the trials of a random set of neurons. */
  TrialSet.Observer control(int number) {
    if (!plan.readout().isOfTask()) {
      return TrialSet.Observer.NONE;
    }
    OutputRecorder outputs = controls.computeIfAbsent(number, _ -> new OutputRecorder(plan, false));
    return (task, trial, spikes) -> outputs.add(network.experiment(), task, trial, spikes);
  }

  /** The result, after all trials. {@code reached}: whether the perturbation can change the spikes of a neuron. */
  ReadoutEffect effect(IntPredicate reached) {
    ReadoutTrials unperturbed = alone.trials();
    Map<Route, Twins> twins = new EnumMap<>(Map.of(Route.PERTURBED, new Twins(unperturbed, changed.trials())));
    if (deletion != null) {
      twins.put(Route.DELETED, new Twins(unperturbed, deletion.outputs.trials()));
    }
    if (spared != null) {
      twins.put(Route.SPARED, new Twins(spared.alone.trials(), spared.changed.trials()));
    }
    List<ReadoutChange> changes = new ArrayList<>();
    twins.forEach((route, pair) -> changes.addAll(compare(route, pair, route == Route.DELETED ? perturbation.neurons()::get : reached)));
    Route main = readsPerturbedUnits ? Route.SPARED : Route.PERTURBED;
    Optional<String> whyNone = readsPerturbedUnits && spared == null ? Optional.of(network.options().spared().whyNone()) : Optional.empty();
    return new ReadoutEffect(twins, main, whyNone, changes, controlChanges(unperturbed, changes));
  }

  private double[] controlChanges(ReadoutTrials unperturbed, List<ReadoutChange> changes) {
    Optional<ReadoutChange> headline = ReadoutEffect.headline(changes.stream().filter(each -> each.route() == Route.PERTURBED).toList());
    return controls.values().stream()
        .flatMap(control -> compare(Route.PERTURBED, new Twins(unperturbed, control.trials()), _ -> true).stream())
        .filter(each -> each.quantity().equals(headline.orElseThrow().quantity())).mapToDouble(each -> each.change().mean()).toArray();
  }

  /** A silence removes spikes only while it lasts, but its effects on other spikes have no end. */
  private List<ReadoutChange> compare(Route route, Twins twins, IntPredicate neurons) {
    Readout readout = twins.alone().readout();
    TimeConfig time = network.config().time();
    double fromMs = (perturbation.first() - 1 - time.stimOffStep()) * time.dtMs();
    double toMs = route == Route.DELETED ? perturbation.toMs(time) : Double.POSITIVE_INFINITY;
    boolean read = IntStream.range(0, readout.weights().neurons()).filter(readout.weights()::reads).anyMatch(neurons);
    boolean anyTime = perturbation.inputs().isPresent(); // changed inputs are measured from the beginning of the trial
    return ReadoutComparison.of(
        route, twins, row -> read && (anyTime || readout.weights().counts(row, readout.timesMs()[row], fromMs, toMs)),
        !(perturbation.choice().change() instanceof InputChange.Mix));
  }

  private static boolean readsAny(Readout readout, BitSet neurons) {
    return neurons.stream().anyMatch(readout.weights()::reads);
  }
}
