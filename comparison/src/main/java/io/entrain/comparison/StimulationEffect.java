package io.entrain.comparison;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.random.RandomStream;
import io.entrain.recordings.Dose;
import io.entrain.recordings.Stimulation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * What a stimulation of some neurons changes in the others: predicted by a network, and recorded in trials that it has not learned.
 *
 * @param learned whether the network has learned other trials with this stimulation
 * @param trials number of recorded trials with the stimulation
 * @param changes the changes of all neurons that are not stimulated, for one condition after the other
 * @param correlation of predicted and recorded changes; NaN if they do not vary
 * @param ceiling the highest correlation to be expected, because recorded changes contain noise; NaN if there are too few trials to know it
 * @param chance correlation that one of 20 predictions exceeds in which neurons are exchanged at random
 * @param errorOfSumHz standard error of the sum of the recorded changes
 * @param delivery how the stimulation was given
 */
public record StimulationEffect(
    String name, boolean learned, int trials, List<Change> changes, double correlation, double ceiling, double chance,
    double errorOfSumHz, StimulationDelivery delivery) {
  private static final int EXCHANGES = 400;
  private static final double CHANCE = 0.95;

  /**
   * The change of a neuron during the stimulation: its rate with minus its rate without it.
   *
   * @param task the task with the stimulation, from 0
   * @param neuron the neuron, from 0
   * @param networkErrorHz standard error of the change in the network; NaN if there is only one trial
   * @param recordedErrorHz the same of the recorded change
   * @param commonFactorHz the change that the {@link CommonFactor} predicts
   */
  public record Change(
      int task, int neuron, double networkHz, double recordedHz, double networkErrorHz, double recordedErrorHz, double commonFactorHz) {}

  public StimulationEffect {
    changes = List.copyOf(changes);
  }

  /** Mean over the neurons of the predicted changes, Hz. */
  public double networkHz() {
    return Vectors.mean(changes, Change::networkHz);
  }

  /** Mean over the neurons of the recorded changes, Hz. */
  public double recordedHz() {
    return Vectors.mean(changes, Change::recordedHz);
  }

  /** The measures that depend on the size of the changes. */
  public StimulationScore score() {
    return new StimulationScore(
        name, learned, networkHz(), recordedHz(), errorOfSumHz / changes.size(), explained(Change::networkHz),
        Vectors.mean(changes, Change::commonFactorHz), explained(Change::commonFactorHz),
        delivery.dose().direction().map(Dose.Direction::text).orElse(null), delivery.dose().intensity().orElse(Double.NaN),
        delivery.extrapolated(), delivery.isParadoxical(), delivery.current().orElse(Double.NaN));
  }

  private double explained(ToDoubleFunction<Change> predictedHz) {
    double[] recorded = changes.stream().mapToDouble(Change::recordedHz).toArray();
    double[] errors = changes.stream().mapToDouble(change -> predictedHz.applyAsDouble(change) - change.recordedHz).toArray();
    return 1 - Vectors.dot(errors, errors) / Vectors.dot(recorded, recorded);
  }

  /**
   * Compares all stimulations. Conditions without recorded trials are left out.
   *
   * @param model trials of the network, with its stimulations
   * @param heldOutFold fold that the network has not learned, from 1; 0: all trials are compared
   * @param stimulations those of the network
   */
  public static List<StimulationEffect> of(SpikeTrains model, SpikeTrains recorded, int heldOutFold, List<Stimulation> stimulations) {
    Map<String, List<Stimulation>> byName = new LinkedHashMap<>();
    stimulations.forEach(each -> byName.computeIfAbsent(each.name(), _ -> new ArrayList<>()).add(each));
    SpikeTrains heldOut = recorded.inFold(heldOutFold);
    CommonFactor baseline = new CommonFactor(recorded.withoutFold(heldOutFold), stimulations);
    List<StimulationEffect> effects = new ArrayList<>();
    byName.forEach((name, conditions) -> {
      List<Change> changes = new ArrayList<>();
      int trials = 0;
      double errorHz = 0;
      for (Stimulation condition : conditions) {
        WindowRates stimulated = WindowRates.with(condition, condition.learned() ? heldOut : recorded);
        WindowRates undisturbed = WindowRates.without(condition, heldOut);
        if (stimulated.trials() > 0 && undisturbed.trials() > 0) {
          trials += stimulated.trials();
          List<Change> own = changes(model, condition, stimulated, undisturbed, baseline.changesHz(condition));
          int[] neurons = own.stream().mapToInt(Change::neuron).toArray();
          errorHz = StrictMath.hypot(errorHz, StrictMath.hypot(stimulated.errorOfSumHz(neurons), undisturbed.errorOfSumHz(neurons)));
          changes.addAll(own);
        }
      }
      if (!changes.isEmpty()) {
        StimulationDelivery delivery =
            StimulationDelivery.of(conditions, baseline.doseResponse(conditions.getFirst()).extrapolated(), recorded);
        effects.add(of(name, conditions.getFirst().learned(), trials, changes, errorHz, delivery));
      }
    });
    return effects;
  }

  /** The effects in a whole recording, from those in its sessions. */
  static List<StimulationEffect> join(NeuronSets sessions, List<List<StimulationEffect>> parts) {
    Map<String, List<StimulationEffect>> byName = new LinkedHashMap<>();
    for (int session = 0; session < parts.size(); session++) {
      int[] neurons = sessions.sets().get(session);
      parts.get(session).forEach(effect -> byName.computeIfAbsent(effect.name, _ -> new ArrayList<>()).add(effect.ofNeurons(neurons)));
    }
    return byName.values().stream().map(
        same -> of(
            same.getFirst().name, same.getFirst().learned, same.stream().mapToInt(StimulationEffect::trials).sum(),
            same.stream().flatMap(effect -> effect.changes.stream()).toList(),
            same.stream().mapToDouble(StimulationEffect::errorOfSumHz).reduce(0, StrictMath::hypot),
            StimulationDelivery.join(same.stream().map(StimulationEffect::delivery).toList())))
        .toList();
  }

  private StimulationEffect ofNeurons(int[] numbers) {
    List<Change> renumbered = changes.stream()
        .map(
            one -> new Change(
                one.task, numbers[one.neuron], one.networkHz, one.recordedHz, one.networkErrorHz, one.recordedErrorHz, one.commonFactorHz))
        .toList();
    return new StimulationEffect(name, learned, trials, renumbered, correlation, ceiling, chance, errorOfSumHz, delivery);
  }

  private static List<Change> changes(
      SpikeTrains model, Stimulation condition, WindowRates stimulated, WindowRates undisturbed, double[] baselineHz) {
    WindowRates with = WindowRates.with(condition, model);
    WindowRates without = WindowRates.without(condition, model);
    if (with.trials() == 0 || without.trials() == 0) {
      throw new ConfigException("the network has no trials with stimulation " + condition.name() + "; test it again with --spikes all");
    }
    return IntStream.range(0, Math.min(model.neurons(), baselineHz.length))
        .filter(neuron -> !condition.stimulates(neuron) && !Double.isNaN(stimulated.meanHz(neuron) + undisturbed.meanHz(neuron)))
        .mapToObj(
            neuron -> new Change(
                condition.task(), neuron, with.meanHz(neuron) - without.meanHz(neuron),
                stimulated.meanHz(neuron) - undisturbed.meanHz(neuron),
                StrictMath.hypot(with.errorHz(neuron), without.errorHz(neuron)),
                StrictMath.hypot(stimulated.errorHz(neuron), undisturbed.errorHz(neuron)), baselineHz[neuron]))
        .toList();
  }

  private static StimulationEffect of(
      String name, boolean learned, int trials, List<Change> changes, double errorOfSumHz, StimulationDelivery delivery) {
    double[] network = changes.stream().mapToDouble(Change::networkHz).toArray();
    double[] recording = changes.stream().mapToDouble(Change::recordedHz).toArray();
    double noise = changes.stream().mapToDouble(Change::recordedErrorHz).map(error -> error * error).average().orElse(Double.NaN);
    double variance = BinnedSpikes.covariance(recording, recording);
    double ceiling = variance > 0 ? Math.sqrt(Math.max(0, 1 - noise / variance)) : Double.NaN;
    double[] exchanged =
        Vectors.of(EXCHANGES, number -> BinnedSpikes.correlation(exchanged(network, number), recording));
    return new StimulationEffect(
        name, learned, trials, changes, BinnedSpikes.correlation(network, recording), ceiling, Quantiles.of(exchanged).at(CHANCE),
        errorOfSumHz, delivery);
  }

  /** The values in random order, always the same for a number. */
  private static double[] exchanged(double[] values, int number) {
    return Vectors.select(values, RandomStream.of(0, "exchanged-changes").sequence(0, number).nextPermutation(values.length));
  }
}
