package io.entrain.verdict;

import io.entrain.engine.parallel.Lazy;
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
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** What a recording determines of the effects of a perturbation on each group of neurons. */
public final class RecordedEffects {
  /** The neurons of a group in one session. */
  private record Part(Optional<PerturbationTrials> trials, GroupEffect effect, EffectVerdict verdict) {}

  private final PerturbationResults measured;
  private final Map<String, PerturbationTrials> recording;
  private final Reason withoutTrials;
  private final Lazy<Question> question;
  private final List<GroupEffect> groups;
  private final List<EffectVerdict> verdicts = new ArrayList<>();
  private final List<SessionEffect> sessions = new ArrayList<>();
  private final List<GroupEffect> shownAreas = new ArrayList<>();

  /**
   * Judges the effects.
   *
   * @param recording the trials of each session by its name, which is empty if there is only one; none if they are not known
   * @param withoutTrials the reason for a session whose trials are not known
   */
  public RecordedEffects(PerturbationResults measured, Map<String, PerturbationTrials> recording, Reason withoutTrials) {
    this.measured = measured;
    this.recording = recording;
    this.withoutTrials = withoutTrials;
    question = new Lazy<>(() -> Question.of(measured));
    groups = new ArrayList<>(measured.groups());
    for (GroupEffect group : measured.judgedGroups()) {
      add(group, parts(group));
    }
    if (!shownAreas.isEmpty()) {
      groups.set(0, groups.getFirst().only(shownAreas));
    }
  }

  /**
   * The results in which each group has only the neurons of its verdict: those of the pooled sessions that can show the effect. The group
   * of all other neurons has those of the areas that can.
   */
  public PerturbationResults results() {
    return measured.withGroups(groups);
  }

  /** One for each of the {@link PerturbationResults#judgedGroups}. */
  public List<EffectVerdict> verdicts() {
    return verdicts;
  }

  /** The effects in each session, group after group; empty unless several are pooled. */
  public List<SessionEffect> sessions() {
    return sessions;
  }

  /** Judges a group in each session, and returns its parts in those that the perturbation reaches. */
  private List<Part> parts(GroupEffect group) {
    if (group.sessions().isEmpty() || recording.size() == 1) {
      return List.of(part(group, recording.values().stream().findFirst()));
    }
    List<Part> parts = new ArrayList<>();
    group.sessions().forEach((name, effect) -> {
      if (withoutTrials == Reason.NO_RECORDING || withoutTrials == Reason.ENDS_IN_STIMULUS || reaches(name)) {
        parts.add(part(effect, Optional.ofNullable(recording.get(name))));
        sessions.add(new SessionEffect(name, parts.getLast().verdict));
      } else {
        sessions.add(new SessionEffect(name, EffectVerdict.of(effect, Reason.NOT_RECORDED_TOGETHER)));
      }
    });
    return parts;
  }

  /** A change of inputs or of hidden neurons alone reaches all sessions. */
  private boolean reaches(String session) {
    Predicate<int[]> hasSources = units -> Arrays.stream(units).anyMatch(question.get().sources()::get);
    return hasSources.test(measured.sessions().get(session)) || measured.sessions().values().stream().noneMatch(hasSources);
  }

  private Part part(GroupEffect effect, Optional<PerturbationTrials> trials) {
    return new Part(
        trials, effect, trials.map(known -> known.judge(question.get(), effect)).orElse(EffectVerdict.of(effect, withoutTrials)));
  }

  /** The sessions that can show an effect are those with perturbed neurons, and among them those whose trials say most of it. */
  private void add(GroupEffect whole, List<Part> parts) {
    if (parts.isEmpty()) {
      verdicts.add(EffectVerdict.of(whole, Reason.NOT_RECORDED_TOGETHER));
      return;
    }
    Basis best = Collections.max(parts.stream().map(part -> part.verdict.reason().basis()).toList());
    List<Part> shown = parts.stream().filter(part -> part.verdict.reason().basis() == best).toList();
    GroupEffect mean = whole.only(shown.stream().map(Part::effect).toList());
    EffectVerdict verdict = shown.size() == 1 ? shown.getFirst().verdict : pooled(mean, shown, best);
    Part largest = Collections.max(shown, Comparator.comparingInt(part -> part.effect.neurons().length));
    groups.set(groups.indexOf(whole), mean);
    if (mean.kind() == GroupEffect.Kind.AREA) {
      shownAreas.add(mean);
    }
    verdicts.add(
        largest.trials.filter(_ -> verdict.reason() == Reason.NO_TRIALS).map(trials -> trials.trialsNeeded(question.get(), largest.effect))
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
