package io.entrain.verdict;

import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.verdict.Reason.Basis;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * What a recording determines of the effects of a perturbation on each group of neurons.
 *
 * @param groups the effects in the network. With pooled sessions, each is the mean of those that can show it
 * @param verdicts one for each of these
 * @param sessions the effects in each session, group after group; empty unless several are pooled
 */
public record RecordedEffects(List<GroupEffect> groups, List<EffectVerdict> verdicts, List<SessionEffect> sessions) {
  /** The neurons of a group in one session. */
  private record Part(Optional<PerturbationTrials> trials, GroupEffect effect, EffectVerdict verdict) {}

  /** The effects in a network that has learned no recording. */
  public static RecordedEffects withoutRecording(PerturbationResults results) {
    List<SessionEffect> sessions = results.judgedGroups().stream().flatMap(group -> group.sessions().entrySet().stream())
        .map(part -> new SessionEffect(part.getKey(), EffectVerdict.of(part.getValue(), Reason.NO_RECORDING))).toList();
    return new RecordedEffects(
        results.judgedGroups(), results.judgedGroups().stream().map(group -> EffectVerdict.of(group, Reason.NO_RECORDING)).toList(), sessions);
  }

  /**
   * Judges the effects.
   *
   * @param recording the trials of each session by its name, which is empty if there is only one; none if they are not known
   * @param withoutTrials the reason for a session whose trials are not known
   */
  public static RecordedEffects of(PerturbationResults results, Map<String, PerturbationTrials> recording, Reason withoutTrials) {
    Question question = Question.of(results);
    Set<String> reached = results.sessions().entrySet().stream()
        .filter(session -> Arrays.stream(session.getValue()).anyMatch(question.sources()::get)).map(Map.Entry::getKey)
        .collect(Collectors.toSet());
    RecordedEffects all = new RecordedEffects(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (GroupEffect group : results.judgedGroups()) {
      boolean pooled = !group.sessions().isEmpty() && recording.size() != 1;
      List<Part> parts = new ArrayList<>();
      (pooled ? group.sessions() : Map.of("", group)).forEach((name, effect) -> {
        Optional<PerturbationTrials> trials = pooled ? Optional.ofNullable(recording.get(name)) : recording.values().stream().findFirst();
        boolean together = !pooled || reached.isEmpty() || reached.contains(name);
        EffectVerdict verdict = together
            ? trials.map(known -> known.judge(question, effect)).orElse(EffectVerdict.of(effect, withoutTrials))
            : EffectVerdict.of(effect, Reason.NOT_RECORDED_TOGETHER);
        if (together) {
          parts.add(new Part(trials, effect, verdict));
        }
        if (pooled) {
          all.sessions.add(new SessionEffect(name, verdict));
        }
      });
      all.add(question, group, parts);
    }
    return all;
  }

  /** The sessions that can show an effect are those with perturbed neurons, and among them those whose trials say most of it. */
  private void add(Question question, GroupEffect whole, List<Part> parts) {
    if (parts.isEmpty()) {
      groups.add(whole);
      verdicts.add(EffectVerdict.of(whole, Reason.NOT_RECORDED_TOGETHER));
      return;
    }
    Basis best = Collections.max(parts.stream().map(part -> part.verdict.reason().basis()).toList());
    List<Part> shown = parts.stream().filter(part -> part.verdict.reason().basis() == best).toList();
    GroupEffect mean = whole.only(shown.stream().map(Part::effect).toList());
    EffectVerdict verdict = shown.size() == 1 ? shown.getFirst().verdict : pooled(mean, shown, best);
    Part largest = Collections.max(shown, Comparator.comparingInt(part -> part.effect.neurons().length));
    groups.add(mean);
    verdicts.add(
        largest.trials.filter(_ -> verdict.reason() == Reason.NO_TRIALS).map(trials -> trials.trialsNeeded(question, largest.effect))
            .filter(trials -> trials > 0).map(verdict::needing).orElse(verdict));
  }

  /** The errors of recorded ranges are independent, whereas those of a network may be the same in all sessions. */
  private static EffectVerdict pooled(GroupEffect mean, List<Part> parts, Basis basis) {
    boolean learned = parts.stream().anyMatch(part -> part.verdict.learned());
    if (basis == Basis.LEARNED_TRIALS) {
      Range range = new Range(mean(parts, Range::lowHz), mean(parts, Range::highHz));
      return EffectVerdict.of(mean, Reason.SIMILAR_TRIALS, range, false);
    }
    if (parts.stream().allMatch(part -> part.verdict.hasRange())) {
      Estimate recorded = Estimate.average(
          parts.stream().map(part -> new Estimate(part.verdict.range().centreHz(), part.verdict.range().marginHz())).toList(),
          sizes(parts));
      Range range = Range.around(recorded.mean(), recorded.error());
      return EffectVerdict.of(mean, range.ofSilencing(mean), range, learned);
    }
    List<EffectVerdict> all = parts.stream().map(Part::verdict).toList();
    List<EffectVerdict> supported = all.stream().filter(each -> each.verdict() == Verdict.SUPPORTED).toList();
    boolean oneSign = supported.stream().allMatch(each -> each.changeHz() * mean.changeHz().mean() > 0);
    Reason reason = all.stream().filter(each -> each.verdict() == Verdict.DOUBTED).findFirst().or(() -> supported.stream().findFirst())
        .orElse(all.getFirst()).reason();
    return EffectVerdict.of(mean, reason == Reason.SIGN_ONLY && !oneSign ? Reason.INCONCLUSIVE : reason, Range.NONE, learned);
  }

  private static double mean(List<Part> parts, ToDoubleFunction<Range> end) {
    return Estimate.average(parts.stream().map(part -> new Estimate(end.applyAsDouble(part.verdict.range()), 0)).toList(), sizes(parts))
        .mean();
  }

  private static int[] sizes(List<Part> parts) {
    return parts.stream().mapToInt(part -> part.effect.neurons().length).toArray();
  }
}
