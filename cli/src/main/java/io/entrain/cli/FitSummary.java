package io.entrain.cli;

import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.VarianceShare;
import io.entrain.conversion.RecordedNetwork.Inputs;
import io.entrain.files.SafeText;
import io.entrain.metrics.RecordedTrials;
import io.entrain.plot.Format;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.TrialEvents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The end of a fit: how much the network explains, what limits it, one picture, and what to do next.
 *
 * @param heldOut fold that was held out, from 1; 0: none
 * @param picture figure with the rates of typical neurons
 * @param trials what is known of the recorded trials
 * @param inputs the feed-forward neurons, which tell the network the time
 */
record FitSummary(Path directory, int heldOut, Path picture, Optional<RecordedTrials> trials, Inputs inputs, Screen screen) {
  /** {@code results}: null if the recording has only mean rates, with which the network cannot be compared. */
  void print(@Nullable ComparisonResults results) {
    if (results != null) {
      VarianceShare judged = results.shares().getLast();
      share(judged);
      if (!Double.isNaN(judged.explainable().value())) {
        screen.text(FitVerdict.of(judged, results.comparison(), heldOut > 0, trials, inputs, alignment()).text());
        if (Math.max(judged.explained().value(), judged.explainedByMean().value()) > 1.005) {
          screen.text("More than 100 % is chance: the noise of single trials is subtracted.");
        }
      }
    }
    screen.line("recorded and model rates of typical neurons: " + picture);
    screen.line("all results on one page: " + Screen.program() + " page " + SafeText.shellWord(directory));
  }

  /** Suggests a perturbation, if the weights predict single trials. */
  void printNextStep(Format format) {
    boolean determined = DeterminedWeights.read(directory).areDetermined();
    if (determined && alignment().isPresent()) {
      screen.text("Align the trials before you try perturbations: responses that come early or late together look like couplings.");
    } else if (determined) {
      screen.text(
          "The weights also predict which neurons fluctuate together, as well as this recording allows. Input that they share from "
              + "neurons that were not recorded looks the same. Next, silence some neurons:");
      screen.line("  " + silenceCommand("10%", format));
    }
  }

  /** Returns the command that silences some neurons in the middle of the trial. {@code neurons}: as the shell needs them. */
  String silenceCommand(String neurons, Format format) {
    String figures = format == Format.PDF ? "" : " --format " + format.name().toLowerCase(Locale.ROOT);
    return Screen.program() + " test " + SafeText.shellWord(directory) + " --silence " + neurons + " " + duringTrial() + figures;
  }

  private Optional<String> alignment() {
    Path rates = directory.resolve(FitStart.RATES);
    return Files.exists(rates)
        ? ConvertedRecording.session(rates).flatMap(session -> TrialEvents.alignmentNote(rates, session)).map(SafeText::printableWords)
        : Optional.empty();
  }

  /** A time in the middle of the trial, from the event that trials are aligned to if there is one. */
  private String duringTrial() {
    return trials.map(known -> String.format(Locale.ROOT, "--from %1$s+200ms --to %1$s+400ms", known.names().getFirst()))
        .orElse("--from 200ms --to 400ms");
  }

  private void share(VarianceShare judged) {
    if (Double.isNaN(judged.explainable().value())) {
      if (heldOut > 0) {
        screen.text("No task has two held-out trials, so it is not known how much the network explains: convert with fewer --folds.");
      }
      return;
    }
    if (!judged.hasSignal()) {
      screen.text(
          "These " + judged.trialCount()
              + " trials contain too little signal to judge the network: record more trials, or convert with fewer --folds.");
      return;
    }
    if (!judged.explained().isKnown()) {
      return;
    }
    String which = heldOut == 0
        ? "; no trials were held out, so this includes noise that it has learned"
        : " in trials that it has not learned";
    screen.text(
        String.format(
            Locale.ROOT, "The network explains %.0f %% of the explainable variance of the recorded responses%s.",
            100 * judged.explained().value(), which));
  }
}
