package io.entrain.perturbation;

import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.RecordedTrials;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.SynapseCut;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * What a perturbation did to a network.
 *
 * @param perturbed the neurons that it acted on, and their mean rate without it; those of a control set have nearly the same
 * @param cut the synapses that were cut
 * @param synapses their number
 * @param trials number of pairs of trials of each task
 * @param weights the weights that were tested
 * @param bins the bins of all results over time
 * @param fromMs when it begins, ms after the end of the stimulus. One that was given no beginning counts from the first bin, if it
 *     lasts until then
 * @param toMs when it ends
 * @param groups the effects on groups of neurons; the first one has all on which the effect is measured
 * @param sessions the units of each session, if they have this column
 * @param recovery how much of the difference between the tasks is left
 * @param timeJump the trials that go on at another time; only networks with pulses are checked
 * @param whyUntrained sentences that say why training has not prepared the network for the changed inputs
 * @param recordedNeurons the number of neurons, the first ones, that are not hidden
 * @param readout the change of the outputs and choices; empty if the network has no readout
 */
public record PerturbationResults(
    PerturbationChoice choice,
    NeuronSet perturbed,
    Optional<SynapseCut> cut,
    int synapses,
    List<NeuronSet> controls,
    int trials,
    WeightsId weights,
    String parametersDigest,
    TimeBins bins,
    double fromMs,
    double toMs,
    List<TaskEffects> tasks,
    List<GroupEffect> groups,
    Map<String, int[]> sessions,
    Recovery recovery,
    Optional<TimeJump> timeJump,
    Optional<String> whyUntrained,
    int recordedNeurons,
    Optional<ReadoutEffect> readout) {
  /** The loop of the checkpoint that was tested; 0 for the untrained network. */
  public int checkpointLoop() {
    return weights.loop();
  }

  /** The change with its period. {@code recorded}: the trials that the network has learned. */
  public String title(Optional<RecordedTrials> recorded) {
    return PerturbationTimes.title(choice.change().text(), PerturbationTimes.period(fromMs, toMs, recorded));
  }

  /** Whether the network has learned a task. It then has no targets, and no brain to which an effect could apply. */
  public boolean isOfTask() {
    return readout.filter(effect -> effect.alone().readout().isOfTask()).isPresent();
  }

  /** The number of neurons, with the hidden ones. */
  public int networkNeurons() {
    return tasks.getFirst().ratesHz()[0].length;
  }

  /** The groups that get a verdict: the driven units, the other units of each area or of the only one, and the driven hidden neurons. */
  public List<GroupEffect> judgedGroups() {
    boolean drives = choice.change() instanceof PerturbationChoice.Change.Drive;
    boolean hasOthers = !drives || Arrays.stream(perturbed.neurons).filter(neuron -> neuron < recordedNeurons).count() < recordedNeurons;
    return groups.stream().filter(group -> switch (group.kind()) {
      case PERTURBED, HIDDEN -> drives;
      case OTHERS -> hasOthers && areas().isEmpty();
      case AREA -> hasOthers;
    }).sorted(Comparator.comparing(GroupEffect::kind)).toList();
  }

  public PerturbationResults withGroups(List<GroupEffect> others) {
    return new PerturbationResults(
        choice, perturbed, cut, synapses, controls, trials, weights, parametersDigest, bins, fromMs, toMs, tasks, others, sessions,
        recovery, timeJump,
        whyUntrained, recordedNeurons, readout);
  }

  /** The groups that are areas; none if the network has only one. */
  public List<GroupEffect> areas() {
    return groups.stream().filter(group -> group.kind() == GroupEffect.Kind.AREA).toList();
  }

  /** The rate of each neuron without the perturbation while it would last, on average over the tasks. */
  public double[] ratesHz() {
    return during((task, bin) -> task.ratesHz()[bin]);
  }

  /** How the perturbation changes these rates. */
  public double[] changesHz() {
    return during((task, bin) -> task.neurons().get(bin).meanHz());
  }

  private double[] during(BiFunction<TaskEffects, Integer, double[]> ofBin) {
    List<double[]> rows =
        tasks.stream().flatMap(task -> IntStream.range(bins.during(), bins.after()).mapToObj(bin -> ofBin.apply(task, bin))).toList();
    return Vectors.of(networkNeurons(), neuron -> Vectors.mean(rows, row -> row[neuron]));
  }

  /**
   * Some neurons.
   *
   * @param neurons their numbers, from 0; feed-forward neurons follow the others
   * @param rateHz their mean rate without the perturbation in the training period; NaN for feed-forward neurons, and if there are
   *     none. Hidden neurons count only if there are no others
   */
  public record NeuronSet(int[] neurons, double rateHz) {
    static NeuronSet of(BitSet chosen, double[] ratesHz, RecordedUnits units) {
      boolean onlyHidden = chosen.stream().allMatch(units::isHidden);
      double rate = chosen.stream().filter(neuron -> onlyHidden || !units.isHidden(neuron))
          .mapToDouble(neuron -> neuron < ratesHz.length ? ratesHz[neuron] : Double.NaN).average()
          .orElse(Double.NaN);
      return new NeuronSet(chosen.stream().toArray(), rate);
    }
  }
}
