package io.entrain.verdict;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.WindowRates;
import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.parallel.Lazy;
import io.entrain.fit.coupling.ResponseDirection;
import io.entrain.fit.coupling.StimulationResponse;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.recordings.CellTypes;
import io.entrain.recordings.Dose.Direction;
import io.entrain.recordings.LocalCircuit;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the trials of one session determine of the effects of a perturbation. docs/explanation/validation.md shows how the rules fare.
 *
 * <p>Each recorded mean has Student's 95 % interval from the variance within the conditions, and the two margins add in quadrature. Neurons
 * that were not observed in these trials are left out, if they are at most a fifth of the group. An estimated range needs agreement in 40
 * simulated pairs. Its sampling noise, and the recorded margin divided by the lost fraction of the rate, add in quadrature, and it ends
 * where the recorded rate would be 0.
 *
 * <p>The trials that would determine an effect give a 95 % interval of a tenth of the rate on either side, if they vary like the
 * undisturbed ones, and if there are at least as many of those. In a pooled network, this is the number for the session with most neurons
 * of the group.
 */
public final class PerturbationTrials {
  /** Recorded neurons count as silenced if they lose this fraction of their rate. */
  private static final double MIN_SILENCING = 0.8;

  /** Trials in which they lose this fraction teach a network what a silencing does. */
  private static final double MIN_INHIBITION = 0.5;

  /** The error of a network that has learned such trials, as a fraction of the rate, or of the change if that is larger. */
  private static final double MODEL_ERROR = 0.3;

  /** Times are the same if they differ by this fraction of the duration of the perturbation. */
  private static final double TIME_TOLERANCE = 0.1;

  /** This fraction of the conditions of the session must have trials with a stimulation. */
  private static final double MIN_CONDITIONS = 0.8;

  private final SessionPart session;
  private final List<Stimulation> ofNetwork;
  private final List<Stimulation> stimulations;
  private final int[] conditions;
  private final Supplier<SpikeTrains> recorded;
  private final Function<List<Stimulation>, SpikeTrains> simulated;
  private final Supplier<List<Light>> lights;
  private @Nullable Undisturbed undisturbed;

  /**
   * The undisturbed trials in the period of the latest perturbation. All of its groups need them, and so do further settings of a scan.
   *
   * @param groups the rates of the groups that were asked for, by their neurons
   */
  private record Undisturbed(double fromMs, double toMs, List<WindowRates> rates, Map<BitSet, Optional<GroupRates>> groups) {}

  /** The tasks with one stimulation, one for each condition. */
  private record Light(List<Stimulation> tasks, ResponseDirection response) {
    Stimulation first() {
      return tasks.getFirst();
    }

    double fromMs() {
      return Math.max(0, first().fromMs());
    }

    /** The fraction of their rate that the stimulated neurons lose. */
    double loss() {
      return -response.stimulated().mean();
    }

    /** Whole areas that fall silent are inhibited, even if light has done this by exciting interneurons. */
    Optional<Direction> asSilencing() {
      return response.neighbours().isEmpty() ? Optional.of(Direction.INHIBIT) : response.known();
    }

    /** The change of some neurons from the beginning of the stimulation until a time. */
    Optional<Range> change(SpikeTrains trials, double toMs, int[] neurons) {
      Function<int[], Optional<GroupRates>> rates =
          own -> GroupRates.of(GroupRates.ofNeurons(trials, own, fromMs(), Math.min(toMs, trials.periodMs())), neurons);
      return rates.apply(tasks.stream().mapToInt(Stimulation::undisturbed).toArray())
          .flatMap(without -> rates.apply(tasks.stream().mapToInt(Stimulation::task).toArray()).map(with -> with.changeFrom(without)));
    }
  }

  /**
   * @param ofNetwork its stimulations, which say whether it has learned them
   * @param neurons those of the whole recording, like the {@code types}
   * @param simulated returns trials of the network in some tasks with a stimulation, and in their undisturbed tasks
   */
  public PerturbationTrials(
      SessionTrials trials, List<Stimulation> ofNetwork, AttributeTable neurons, CellTypes types,
      Function<List<Stimulation>, SpikeTrains> simulated) {
    this.ofNetwork = ofNetwork;
    this.simulated = simulated;
    session = trials.part();
    stimulations = session.stimulations(ofNetwork);
    conditions = Arrays.stream(session.tasks()).filter(task -> Stimulation.in(ofNetwork, task).isEmpty()).toArray();
    recorded = new Lazy<>(trials::read);
    lights = new Lazy<>(() -> StimulationResponse.of(recorded.get(), stimulations).stream().map(response -> {
      LocalCircuit circuit = LocalCircuit.of(response.stimulation(), neurons.select(session.neurons()), types.select(session.neurons()));
      return new Light(response.tasks(), ResponseDirection.of(response, circuit));
    }).filter(light -> light.tasks.size() >= MIN_CONDITIONS * conditions.length).toList());
  }

  /** {@code group}: all of its neurons were recorded in these trials. */
  EffectVerdict judge(Question question, GroupEffect group) {
    if (stimulations.stream().noneMatch(stimulation -> hasNeuronsOf(question, stimulation))) {
      return EffectVerdict.of(group, Reason.NO_TRIALS);
    }
    List<Light> own = lights.get().stream().filter(light -> hasNeuronsOf(question, light.first()))
        .sorted(Comparator.comparingDouble(light -> -light.loss())).toList();
    Optional<EffectVerdict> verdict = question.change() instanceof Change.Drive(var _, double current, var _)
        ? ofDriving(question, current, group, own)
        : ofSilencing(question, group, own);
    return verdict.orElse(EffectVerdict.of(group, Reason.NO_TRIALS));
  }

  /** How many trials would determine the effect on a group; 0 if the undisturbed trials give no estimate. */
  int trialsNeeded(Question question, GroupEffect group) {
    return rates(question, group).map(GroupRates::trialsNeeded).orElse(0);
  }

  private Optional<GroupRates> rates(Question question, GroupEffect group) {
    int[] neurons = inSession(group.neurons());
    if (neurons.length == 0) {
      return Optional.empty();
    }
    if (undisturbed == null || undisturbed.fromMs != question.fromMs() || undisturbed.toMs != question.toMs()) {
      List<WindowRates> rates = GroupRates.ofNeurons(recorded.get(), conditions, question.fromMs(), question.toMs());
      undisturbed = new Undisturbed(question.fromMs(), question.toMs(), rates, new HashMap<>());
    }
    List<WindowRates> rates = undisturbed.rates;
    return undisturbed.groups.computeIfAbsent(BitSets.of(Arrays.stream(neurons)), _ -> GroupRates.of(rates, neurons));
  }

  private Optional<EffectVerdict> ofSilencing(Question question, GroupEffect group, List<Light> own) {
    List<Light> inhibiting = own.stream().filter(light -> light.loss() >= MIN_INHIBITION).toList();
    List<Light> certain = inhibiting.stream().filter(light -> light.asSilencing().equals(Optional.of(Direction.INHIBIT))).toList();
    Stream<EffectVerdict> same =
        certain.stream().filter(light -> question.change() instanceof Change.Silence && light.loss() >= MIN_SILENCING)
            .flatMap(
                light -> recordedRange(question, group, light).stream()
                    .map(range -> EffectVerdict.of(group, range.ofSilencing(group), range, wasLearned(light))));
    // Trials in which the neurons are held say nothing of the feedback onto themselves.
    boolean isOutside = Arrays.stream(group.neurons()).noneMatch(question.sources()::get);
    Stream<EffectVerdict> similar =
        certain.stream().filter(light -> light.first().learned() && isOutside).flatMap(light -> estimate(question, group, light).stream());
    return Stream.concat(same, similar).findFirst().or(
        () -> inhibiting.stream().filter(light -> light.asSilencing().isEmpty()).findFirst()
            .map(_ -> EffectVerdict.of(group, Reason.UNKNOWN_DIRECTION)));
  }

  /** The range around the change in the network. The uncertainty of the learned effect grows with the extrapolation to a silencing. */
  private Optional<EffectVerdict> estimate(Question question, GroupEffect group, Light light) {
    double toMs = light.first().toMs();
    return light.change(recorded.get(), toMs, inSession(group.neurons())).flatMap(learned -> rates(question, group).map(without -> {
      double reproducedHz = light.change(simulated.apply(light.tasks), toMs, group.neurons()).orElseThrow().centreHz();
      if (learned.missedByHz(reproducedHz, group.rateHz()) > 0) {
        return EffectVerdict.of(group, Reason.NOT_REPRODUCED);
      }
      double changeHz = group.changeHz().mean();
      double ofModelHz = MODEL_ERROR * Math.max(group.rateHz(), changeHz);
      double ofTrialsHz = StrictMath.hypot(learned.marginHz() / light.loss(), Range.STANDARD_ERRORS * group.changeHz().error());
      Range range = Range.around(changeHz, StrictMath.hypot(ofModelHz, ofTrialsHz));
      double toSilenceHz = Math.min(changeHz, -without.meanHz() - without.marginHz());
      return Double.isNaN(ofTrialsHz)
          ? EffectVerdict.of(group, Reason.INCONCLUSIVE)
          : EffectVerdict.of(group, Reason.SIMILAR_TRIALS, new Range(Math.max(range.lowHz(), toSilenceHz), range.highHz()), false);
    }));
  }

  /** The sign of an effect can depend on the dose, so any stimulation can contradict it, even one whose direction is in doubt. */
  private Optional<EffectVerdict> ofDriving(Question question, double current, GroupEffect group, List<Light> own) {
    Predicate<Light> mayBeSame = light -> current != 0 && current * light.response.known().map(Direction::sign).orElse(0) >= 0;
    List<Reason> precedence = List.of(
        Reason.PARADOXICAL_RESPONSE, Reason.CONTRADICTED, Reason.UNKNOWN_DIRECTION, Reason.SIGN_ONLY, Reason.INCONCLUSIVE);
    return own.stream().filter(mayBeSame).flatMap(light -> recordedRange(question, group, light).stream().map(range -> {
      Reason reason = range.ofDriving(group);
      if (light.response.known().isEmpty() && reason != Reason.INCONCLUSIVE) {
        reason = Reason.UNKNOWN_DIRECTION;
      } else if (light.response.isParadoxical() && reason == Reason.CONTRADICTED) {
        reason = Reason.PARADOXICAL_RESPONSE;
      }
      return EffectVerdict.of(group, reason, Range.NONE, wasLearned(light));
    })).min(Comparator.comparingInt(verdict -> precedence.indexOf(verdict.reason())));
  }

  /** The recorded change, if the stimulation begins with the perturbation and lasts as long. What it does later cannot matter. */
  private Optional<Range> recordedRange(Question question, GroupEffect group, Light light) {
    Stimulation stimulation = light.first();
    double toleranceMs = TIME_TOLERANCE * (question.toMs() - question.fromMs());
    boolean sameTime = Math.abs(question.fromMs() - light.fromMs()) <= toleranceMs
        && question.toMs() <= stimulation.toMs() + toleranceMs;
    int[] neurons = inSession(group.neurons());
    return sameTime && neurons.length > 0
        ? light.change(recorded.get(), Math.min(question.toMs(), stimulation.toMs()), neurons)
        : Optional.empty();
  }

  private int[] inSession(int[] neurons) {
    return Arrays.stream(neurons).map(neuron -> Arrays.binarySearch(session.neurons(), neuron)).filter(own -> own >= 0).toArray();
  }

  /** Whether the network has learned a stimulation of any of these neurons, so that agreement with the trials is no test of it. */
  private boolean wasLearned(Light light) {
    return stimulations.stream().anyMatch(each -> each.learned() && each.neurons().intersects(light.first().neurons()));
  }

  /** Whether a stimulation reaches the same neurons of the session as the perturbation, and the same hidden ones. */
  private boolean hasNeuronsOf(Question question, Stimulation stimulation) {
    if (!question.isLikeLight()) {
      return false;
    }
    int[] neurons = inSession(question.sources().stream().toArray());
    BitSet different = Stimulation.in(ofNetwork, stimulation.task()).orElseThrow().neurons();
    different.xor(question.sources());
    return neurons.length > 0 && Arrays.equals(neurons, stimulation.neurons().stream().toArray()) && different.length() <= question.units();
  }
}
