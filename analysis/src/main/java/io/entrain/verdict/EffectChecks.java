package io.entrain.verdict;

import io.entrain.comparison.SpikeTrains;
import io.entrain.coupling.LinearModel;
import io.entrain.coupling.WeakenedLoops;
import io.entrain.linalg.BitSets;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.TimeBins;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.recording.SessionPart;
import io.entrain.recording.Stimulation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Checks the effects that a network predicts against the recording that it has learned. */
public final class EffectChecks {
  /** The checks were validated with simultaneous recordings, so they need both sides in this fraction of the trials. */
  private static final double MIN_OBSERVED_TOGETHER = 0.8;

  private final LinearModel model;
  private final List<String> areas;
  private final Supplier<Optional<WeakenedLoops>> loops;

  /**
   * @param recording all trials, with the same neurons as the network
   * @param tauMs time constant of the couplings
   * @param areas the area of each neuron
   * @param loops those of the network, if it began with couplings. They are asked for only if an effect passes all other checks
   */
  public EffectChecks(
      SpikeTrains recording, List<Stimulation> stimulations, double tauMs, List<String> areas,
      Supplier<Optional<WeakenedLoops>> loops) {
    this.loops = loops;
    model = new LinearModel(recording.select(trial -> Stimulation.in(stimulations, trial.task()).isEmpty()), tauMs);
    this.areas = areas;
  }

  /** The verdicts if the same reason applies to all groups. */
  public static List<EffectVerdict> forAll(List<GroupEffect> groups, Reason reason) {
    return groups.stream().map(group -> EffectVerdict.of(group, reason, 0)).toList();
  }

  /**
   * The verdicts for a network of several sessions. None is supported. A perturbation can show its effect only in the sessions that have
   * perturbed neurons, so a group is doubted unless most of it was recorded in these.
   */
  public static List<EffectVerdict> ofPooled(
      PerturbationResults results, List<GroupEffect> groups, List<SessionPart> sessions, Optional<Reason> doubt) {
    int[] sessionOf = new int[sessions.stream().mapToInt(session -> session.neurons().length).sum()];
    IntStream.range(0, sessions.size()).forEach(i -> Arrays.stream(sessions.get(i).neurons()).forEach(neuron -> sessionOf[neuron] = i));
    return groups.stream().map(group -> {
      BitSet reached = BitSets.of(Arrays.stream(perturbed(results, group)).map(i -> sessionOf[i]));
      long together = Arrays.stream(group.neurons()).filter(neuron -> reached.isEmpty() || reached.get(sessionOf[neuron])).count();
      boolean apart = together < MIN_OBSERVED_TOGETHER * group.neurons().length;
      return EffectVerdict.of(group, apart ? Reason.NOT_RECORDED_TOGETHER : doubt.orElse(Reason.POOLED_SESSIONS), 0);
    }).toList();
  }

  /** Why no recording can support this kind of perturbation; empty if one can. */
  public static Optional<Reason> uncheckable(PerturbationResults results) {
    Change change = results.choice().change();
    int neurons = results.ratesHz().length;
    boolean inputs = Arrays.stream(results.perturbed().neurons()).anyMatch(neuron -> neuron >= neurons);
    boolean unmeasured = results.groups().stream().anyMatch(group -> Double.isNaN(group.changeHz().mean()));
    boolean cutsInputs = change instanceof Change.Cut
        && results.groups().stream().flatMapToDouble(group -> IntStream.range(0, neurons).mapToDouble(group.cutFraction()))
            .noneMatch(fraction -> fraction > 0);
    if (inputs || cutsInputs || unmeasured || change instanceof InputChange.Strength) {
      return Optional.of(Reason.OUTSIDE_RECORDING);
    }
    return change instanceof InputChange ? Optional.of(Reason.CHANGED_INPUTS) : Optional.empty();
  }

  /**
   * Judges each group by the trials without a stimulation.
   *
   * @param results of a perturbation that is not {@link #uncheckable}
   * @param doubt what is wrong with the network as a whole
   */
  public List<EffectVerdict> judge(PerturbationResults results, Optional<Reason> doubt) {
    List<GroupEffect> groups = results.groups();
    List<Evidence> evidence = groups.stream().map(group -> evidence(results, group)).toList();
    boolean drives = groups.getFirst().driven();
    BitSet circuit = inAreasOf(groups.getFirst().neurons());
    List<Reason> reasons =
        drives ? ofDriving(evidence, i -> circuit.get(groups.get(i).neurons()[0])) : evidence.stream().map(Evidence::ofSilencing).toList();
    return IntStream.range(0, groups.size()).mapToObj(i -> {
      Evidence own = evidence.get(i);
      Reason reason = doubt.orElse(
          reasons.get(i).verdict() == Verdict.SUPPORTED && !isValidated(results, groups.get(i))
              ? Reason.NOT_VALIDATED
              : reasons.get(i));
      if (model.observedTogether(perturbed(results, groups.get(i)), groups.get(i).neurons()) < MIN_OBSERVED_TOGETHER) {
        reason = Reason.NOT_RECORDED_TOGETHER;
      }
      EffectVerdict verdict = EffectVerdict.of(groups.get(i), reason, own.forward().error());
      return reason == Reason.DIRECTED_INFLUENCE && isChangedByLoopLimit(results, groups.get(i)) ? verdict.withWeakenedLoops() : verdict;
    }).toList();
  }

  private boolean isChangedByLoopLimit(PerturbationResults results, GroupEffect group) {
    IntPredicate targets = results.choice().change() instanceof Change.Cut ? BitSets.of(Arrays.stream(group.neurons()))::get : _ -> true;
    WeakenedLoops.Removal removal =
        new WeakenedLoops.Removal(BitSets.of(Arrays.stream(perturbed(results, group))), targets, results.ratesHz(), durationMs(results));
    return loops.get().filter(weakened -> weakened.changesEffect(removal, group.neurons())).isPresent();
  }

  private static double durationMs(PerturbationResults results) {
    TimeBins bins = results.bins();
    return bins.edgeMs(bins.end(Period.DURING)) - bins.edgeMs(bins.begin(Period.DURING));
  }

  /**
   * Whether the validation covers this kind of question: what silencing one whole area, or cutting all of its synapses onto another one,
   * does to that other area. Recorded neurons stand in for all neurons of their area, so the effect of a part of them is exaggerated.
   */
  private boolean isValidated(PerturbationResults results, GroupEffect group) {
    int[] perturbed = perturbed(results, group);
    BitSet area = inAreasOf(perturbed);
    boolean oneWholeArea = Arrays.stream(perturbed).mapToObj(areas::get).distinct().count() == 1 && area.cardinality() == perturbed.length;
    boolean complete = switch (results.choice().change()) {
      case Change.Silence _ -> true;
      case Change.Cut _ -> Arrays.stream(perturbed).allMatch(neuron -> group.cutFraction().applyAsDouble(neuron) == 1)
          && results.groups().stream().filter(other -> perturbed(results, other).length > 0).count() == 1;
      default -> false;
    };
    return oneWholeArea && complete && Arrays.stream(group.neurons()).noneMatch(area::get);
  }

  private Evidence evidence(PerturbationResults results, GroupEffect group) {
    double[] ratesHz = results.ratesHz();
    double[] changesHz = results.changesHz();
    Arrays.stream(group.neurons()).forEach(neuron -> changesHz[neuron] = 0);
    double[] cut = IntStream.range(0, ratesHz.length).mapToDouble(group.cutFraction()).toArray();
    Arrays.setAll(changesHz, neuron -> (1 - cut[neuron]) * changesHz[neuron] - cut[neuron] * ratesHz[neuron]);
    LinearModel.Influence influence = model.influence(changesHz, group.neurons(), durationMs(results));
    int[] perturbed = perturbed(results, group);
    BitSet sources = inAreasOf(perturbed.length == 0 || group.driven() ? IntStream.range(0, cut.length).toArray() : perturbed);
    if (perturbed.length == 0 || group.driven()) {
      Arrays.stream(group.neurons()).forEach(sources::clear);
    }
    Estimate explained = model.explainedResponse(sources, group.neurons());
    return new Evidence(
        group.rateHz(), group.changeHz().mean(), influence.forward(), influence.backward(), explained,
        model.explainedWithoutFirstComponent(sources, group.neurons()));
  }

  /** The neurons that are silenced or driven, or whose synapses onto a group are cut. */
  private static int[] perturbed(PerturbationResults results, GroupEffect group) {
    int neurons = results.tasks().getFirst().ratesHz()[0].length;
    IntStream cut = IntStream.range(0, neurons).filter(neuron -> group.cutFraction().applyAsDouble(neuron) > 0);
    return IntStream.concat(Arrays.stream(results.perturbed().neurons()), cut).toArray();
  }

  /** All neurons in the areas of these ones. */
  private BitSet inAreasOf(int[] neurons) {
    Set<String> chosen = Arrays.stream(neurons).mapToObj(areas::get).collect(Collectors.toSet());
    BitSet members = new BitSet();
    IntStream.range(0, areas.size()).filter(neuron -> chosen.contains(areas.get(neuron))).forEach(members::set);
    return members;
  }

  /**
   * The first group is the driven one. In a circuit that is stabilised by inhibition, their neighbours reverse their response (paradoxical
   * effect), so nothing is supported unless the recording shows both halves of this loop. Whole areas have no neighbours that could.
   *
   * @param local whether the group with an index is in an area of the driven neurons
   */
  static List<Reason> ofDriving(List<Evidence> evidence, IntPredicate local) {
    List<Evidence> neighbours = IntStream.range(1, evidence.size()).filter(local).mapToObj(evidence::get).toList();
    if (neighbours.isEmpty() || !evidence.getFirst().isExplained() || !neighbours.stream().allMatch(Evidence::showsLocalEffect)) {
      return Collections.nCopies(evidence.size(), Reason.UNKNOWN_FEEDBACK);
    }
    return IntStream.range(0, evidence.size()).mapToObj(i -> local.test(i) ? Reason.SIGN_ONLY : evidence.get(i).ofDrivingRemotely())
        .toList();
  }
}
