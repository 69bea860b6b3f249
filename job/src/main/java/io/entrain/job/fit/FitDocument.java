package io.entrain.job.fit;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.Ablation;
import io.entrain.comparison.ShiftScore;
import io.entrain.comparison.VarianceShare;
import io.entrain.files.SafeText;
import io.entrain.fit.coupling.SingleTrialScore;
import io.entrain.job.CompareDocument;
import io.entrain.job.CompareJob;
import io.entrain.job.FitVerdict;
import io.entrain.job.Warning;
import io.entrain.job.Warning.Kind;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.result.Document;
import io.entrain.result.Document.Step;
import io.entrain.result.Table;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import io.entrain.result.figure.HeldOutTrialFigure;
import io.entrain.training.metrics.TestResults;
import io.entrain.verdict.ConnectivityCheck;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The result of {@code fit}. */
final class FitDocument {

  private static final int MAX_AREAS = 5;

  private FitDocument() {}

  static Document of(FitJob.Evaluation fit, List<Warning> warnings) {
    return fit.method().learnsMeanResponses() ? ofMeanResponses(fit, warnings) : ofSingleTrials(fit, warnings);
  }

  private static Document ofSingleTrials(FitJob.Evaluation fit, List<Warning> warnings) {
    String answer = fit.signals().map(SignalFindings::answer).orElse("The network has no held-out score: it has learned all trials.");
    Document document = Document.of(answer, recording(fit.recording()));
    Table about = describeCheckpoint(fit, document);
    fit.signals().ifPresent(score -> SignalFindings.addTo(document, score, fit.method()));
    fit.readout().ifPresent(readout -> new ReadoutFindings(readout).addTo(document));
    addConnectivity(fit, warnings, document);
    addWarnings(fit, warnings, document, about);
    if (fit.method().generatesActivity()) {
      document.next().add(recoveryStep(fit.recording().session().timing()));
    }
    document.next().add(Step.REPORT);
    fit.signals().ifPresent(_ -> document.attachments().add(HeldOutTrialFigure.of(fit.directory())));
    return document;
  }

  /** Adds the first of the details, and returns them. */
  private static Table describeCheckpoint(FitJob.Evaluation fit, Document document) {
    Table about = document.detail("");
    about.say(
        fit.loop() == 0
            ? "The weights are copied from a rate network that was trained by gradients, so there is no checkpoint."
            : "The scored checkpoint, which other commands use by default, is that of loop " + fit.loop() + ".");
    return about;
  }

  private static Document ofMeanResponses(FitJob.Evaluation fit, List<Warning> warnings) {
    boolean failed = Warning.first(warnings, Kind.FAILED_FIT).isPresent();
    Optional<CompareJob.Result> comparison = fit.comparison();
    String answer = failed
        ? "The fit has failed: the network explains much less than its baseline."
        : comparison.map(CompareDocument::answer)
            .orElse("The network is trained, but has no held-out score: the recording has only mean rates.");
    int hidden = fit.ablation().map(Ablation::hiddenNeurons).orElse(0);
    Document document = Document.of(answer, recording(fit.recording()) + (hidden > 0 ? "; " + hidden + " hidden neurons" : ""));
    Table about = describeCheckpoint(fit, document);

    comparison.ifPresent(compared -> CompareDocument.addScore(compared, document));
    comparison.flatMap(FitDocument::missingScore).ifPresent(about::say);
    fit.verdict().ifPresent(verdict -> {
      if (verdict.limit() == FitVerdict.Limit.RECORDING) {
        about.say(verdict.text());
      } else {
        document.note(verdict.text());
      }
    });
    fit.ablation().ifPresent(ablation -> addAblation(ablation, document, about));
    comparison.ifPresent(compared -> CompareDocument.addVariability(compared.results(), document));
    fit.readout().ifPresent(readout -> new ReadoutFindings(readout).addTo(document));
    addConnectivity(fit, warnings, document);
    comparison.ifPresent(compared -> {
      compared.results().stimulationScores().forEach(score -> CompareDocument.addStimulation(score, document));
      CompareDocument.addDetails(compared, document);
    });
    addWarnings(fit, warnings, document, about);

    if (!failed && fit.method().generatesActivity()) {
      document.next().add(recoveryStep(fit.recording().session().timing()));
    } else if (!failed && fit.determined() && fit.misaligned()) {
      about.say("Align the trials before you try perturbations: responses that come early or late together look like couplings.");
    } else if (!failed && fit.determined()) {
      String event = fit.recording().trials().names().getFirst();
      document.next().add(Step.silencing("10%", event + "+200ms", event + "+400ms"));
    }
    document.next().add(Step.REPORT);
    return document;
  }

  static String recording(FitJob.Started started) {
    Session session = started.session();
    AttributeTable neurons = session.neurons();
    Map<String, Long> areas = IntStream.range(0, neurons.rows()).mapToObj(neuron -> neurons.textOr(TestResults.AREA, neuron, "other"))
        .collect(Collectors.groupingBy(SafeText::printableWords, TreeMap::new, Collectors.counting()));
    String ofAreas = areas.size() < 2
        ? ""
        : " (" + SafeText.list(List.copyOf(areas.entrySet()), MAX_AREAS, area -> area.getKey() + " " + area.getValue()) + ")";
    Timing timing = session.timing();
    int sessions = started.sessions();
    return "%s%s%s, %s, %s to %s s from %s".formatted(
        Words.counted(neurons.rows(), "unit"), ofAreas, sessions > 1 ? " of " + sessions + " sessions" : "",
        Words.counted(session.undisturbedTasks(), "condition"), seconds(timing.startS()),
        seconds(timing.startS() + timing.rows() * timing.binWidthS()), SafeText.printableWords(started.trials().event()));
  }

  private static String seconds(double time) {
    return AttributeTable.cell(Math.rint(time * 1e6) / 1e6);
  }

  /** What to do if the trials give no score. */
  private static Optional<String> missingScore(CompareJob.Result compared) {
    VarianceShare score = compared.results().score();
    if (Double.isNaN(score.explainable().value())) {
      return Optional
          .of("No condition has two held-out trials, so it is not known how much the network explains: convert with fewer `folds`.")
          .filter(_ -> compared.heldOutFold() > 0);
    }
    return Optional
        .of(
            "These " + score.trialCount()
                + " trials contain too little signal to judge the network: record more trials, or convert with fewer `folds`.")
        .filter(_ -> !score.hasSignal());
  }

  /** Where the responses come from. {@code details}: gets the same in sentences. */
  static void addAblation(Ablation ablation, Document document, Table details) {
    if (ablation.ofMeanRates()) {
      document.finding("R\u00b2", Words.wholePercent(ablation.intact()), Tone.DOUBT, "of the mean rates that the network has learned");
    }
    double recurrence = ablation.withoutRecurrence();
    document.finding(
        "Recurrence", ablation.conclusion(recurrence, "needed", "matters", "hardly needed").orElse("not known"), Tone.PLAIN,
        Words.wholePercent(recurrence) + " without it" + ablation.conclusion(recurrence, "", "", ": mainly a replay of inputs").orElse(""));
    Optional.ofNullable(ablation.withoutRecordedOutputs()).ifPresent(
        score -> document.finding(
            "Recorded units", ablation.conclusion(score, "needed", "matter", "a read-out").orElse("not known"), Tone.PLAIN,
            Words.wholePercent(score) + " without their outputs"));
    details.say(ablation.text());
    for (ShiftScore shift : ablation.shifts()) {
      Boolean follows = shift.follows();
      document.finding(
          "Shift of " + SafeText.printableWords(shift.event()), follows == null ? "not known" : follows ? "followed" : "not followed",
          Boolean.TRUE.equals(follows) ? Tone.GOOD : Tone.DOUBT,
          "%s early, %s late, %s in time"
              .formatted(Words.wholePercent(shift.earlier()), Words.wholePercent(shift.later()), Words.wholePercent(shift.usual())));
      details.say(shift.text());
    }
  }

  private static void addConnectivity(FitJob.Evaluation fit, List<Warning> warnings, Document document) {
    Optional<SingleTrialScore> score = fit.comparison().flatMap(CompareJob.Result::singleTrials);
    Optional<Warning> doubt = Warning.first(warnings, Kind.UNDETERMINED_WEIGHTS);
    ConnectivityCheck check =
        ConnectivityCheck.of(score.isPresent(), doubt.isPresent(), Warning.first(warnings, Kind.FAILED_FIT).isPresent());
    String evidence = score.filter(known -> !Double.isNaN(known.error()))
        .map(known -> Words.format("r = %.3f, needs %.3f; ", known.network(), known.needed())).orElse("");
    switch (check) {
      case PASSED -> document.finding("Connectivity", "check passed", Tone.GOOD, evidence + "not a proof");
      case FAILED -> document.finding("Connectivity", "check failed", Tone.BAD, evidence + "weights undetermined");
      case NOT_POSSIBLE -> addUncheckedConnectivity(fit.method().generatesActivity() && fit.method().learnsMeanResponses(), document);
    }
    Table details = document.detail("Connectivity check: " + check.text());
    if (doubt.isPresent()) {
      details.say(doubt.get().message() + score.map(known -> " " + known.rule()).orElse(""));
    } else if (check == ConnectivityCheck.PASSED) {
      details.say(
          "The weights predict single-trial residuals. Shared input from unrecorded neurons can also produce this result. "
              + score.orElseThrow().rule());
    } else if (score.isPresent()) {
      details.say("The weights say nothing about a network that does not reproduce the responses.");
    }
  }

  static void addUncheckedConnectivity(boolean pulses, Document document) {
    document
        .finding("Connectivity", "not checked", Tone.DOUBT, pulses ? "pulses learn mean responses only" : "the weights may be arbitrary");
  }

  /** A warning is only a detail if the answer or a finding says the same. Notes on couplings come last. */
  private static void addWarnings(FitJob.Evaluation fit, List<Warning> warnings, Document document, Table details) {
    for (Warning warning : couplingsLast(warnings)) {
      boolean answered = switch (warning.kind()) {
        case FAILED_FIT, NOT_COMPARED -> true;
        case LOW_VARIABILITY -> fit.comparison().flatMap(compared -> compared.results().variability()).isPresent();
        case COUPLINGS -> fit.method().generatesActivity();
        default -> false;
      };
      if (answered) {
        details.say(warning.message());
      } else if (warning.kind() != Kind.UNDETERMINED_WEIGHTS && warning.kind() != Kind.RUN) {
        document.note(warning.message());
      }
    }
  }

  static List<Warning> couplingsLast(List<Warning> warnings) {
    return warnings.stream().sorted(Comparator.comparing(warning -> warning.kind() == Kind.COUPLINGS)).toList();
  }

  /** Silences half of a network for up to 400 ms, which its synapses cannot bridge, and leaves it time to recover. */
  private static Step recoveryStep(Timing timing) {
    long lengthMs = Math.round(1000 * timing.rows() * timing.binWidthS());
    long startMs = Math.round(1000 * timing.startS());
    long eventMs = startMs < 0 && -startMs <= lengthMs / 2 ? 0 : startMs;
    long leftMs = startMs + lengthMs - eventMs;
    return Step.silencing("50%", (eventMs + Math.min(100, leftMs / 4)) + "ms", (eventMs + Math.min(500, leftMs / 2)) + "ms");
  }
}
