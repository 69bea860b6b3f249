package io.entrain.job;

import io.entrain.comparison.Ablation;
import io.entrain.comparison.ShiftScore;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NeuronValues;
import io.entrain.files.SafeText;
import io.entrain.fit.method.FitMethod;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.Recovery;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.provenance.ProvenanceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns if a network was not made for a perturbation, or if its recovery cannot be measured or is not what it seems. */
record PerturbationLimits(Path directory, ExperimentConfig config) {
  /** After a silence of this number of time constants, less than 2 % of a synaptic current are left. */
  private static final double BRIDGED_TIME_CONSTANTS = 4;

  private static final String NO_DIFFERENCE =
      "There is no recovery to measure, because the conditions do not differ clearly after the perturbation.";

  private static final String NO_PATH =
      "The change in %s is zero by construction, because the network has no synapses that lead there from what is perturbed. This says "
          + "nothing about the brain.";
  private static final int MAX_NAMED_GROUPS = 8;

  List<Warning> warnings(PerturbationResults results, Optional<RecordedTrials> recorded) {
    String title = results.title(recorded) + ": ";
    List<Warning> warnings = new ArrayList<>();
    List<GroupEffect> unreached = results.judgedGroups().stream().filter(GroupEffect::zeroByConstruction).toList();
    if (!unreached.isEmpty()) {
      String groups = SafeText.list(unreached, MAX_NAMED_GROUPS, group -> EffectRows.neurons(group.title()));
      warnings.add(new Warning(Warning.Kind.ZERO_BY_CONSTRUCTION, title + NO_PATH.formatted(groups)));
    }
    if (results.recovery().absence().equals(Optional.of(Recovery.Absence.NO_DIFFERENCE))) {
      warnings.add(new Warning(Warning.Kind.NO_RECOVERY, title + NO_DIFFERENCE));
    }
    if (FitMethod.of(config).generatesActivity()) {
      results.whyUntrained().or(() -> failedShift(results.choice().change()))
          .ifPresent(text -> warnings.add(new Warning(Warning.Kind.UNTRAINED_INPUT, title + text)));
      Stream.concat(shortSilence(results).stream(), jump(results).stream())
          .forEach(text -> warnings.add(new Warning(Warning.Kind.DOUBTED_RECOVERY, title + text)));
    }
    return warnings;
  }

  /** What the fit has found, if the response did not follow this event. */
  private Optional<String> failedShift(Change change) {
    if (!(change instanceof InputChange.Shift(String event, double _))) {
      return Optional.empty();
    }
    return Ablation.read(directory.resolve(ProvenanceFile.FIT_SUMMARY)).stream().flatMap(ablation -> ablation.shifts().stream())
        .filter(score -> Boolean.FALSE.equals(score.follows()) && RecordedTrials.isSameEvent(score.event(), event)).findFirst()
        .map(ShiftScore::text).map(text -> "The fit has tried to shift this event. " + text);
  }

  private Optional<String> shortSilence(PerturbationResults results) {
    double silentMs = Math.rint(results.toMs() - results.fromMs());
    boolean silenced = results.choice().change() instanceof Change.Silence && results.recovery().isDefined();
    if (silenced && config.dynamics().synapses().tauPlasMs() instanceof NeuronValues.Uniform(double tauMs)
        && silentMs < BRIDGED_TIME_CONSTANTS * tauMs) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "The synapses, which decay with %.0f ms, can carry the condition through these %.0f ms without any spikes. For a recovery "
                  + "that shows a memory in the other neurons, silence for at least %.0f ms.",
              tauMs, silentMs, BRIDGED_TIME_CONSTANTS * tauMs));
    }
    return Optional.empty();
  }

  /** Trials with signals have no usual course. */
  private Optional<String> jump(PerturbationResults results) {
    return results.timeJump().filter(_ -> FitMethod.of(config).learnsMeanResponses()).map(
        jump -> String.format(
            Locale.ROOT, "Afterwards, %.0f %% of the trials %s by about %.1f s, so they do not return to their usual course.%s",
            100 * jump.share(), jump.aheadMs() > 0 ? "jump ahead in time" : "fall behind in time", Math.abs(jump.aheadMs()) / 1000,
            results.recovery().isDefined() ? " The recovery does not show this." : ""));
  }
}
