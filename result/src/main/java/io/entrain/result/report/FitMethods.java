package io.entrain.result.report;

import io.entrain.config.EquationCellConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.Parameter;
import io.entrain.config.expression.ValueText;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.fit.decoding.DecodedVariable.Kind;
import io.entrain.fit.decoding.DecodingScore;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.fit.signals.SignalScore;
import io.entrain.input.TimeCourse;
import io.entrain.input.TrialCurrents;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import io.entrain.request.FitSpec;
import io.entrain.request.InitSources;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.TrialCurrentsFile;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.verdict.ConnectivityCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** What one fit has done, from the files in its directory, as clauses for a {@link MethodsParagraph}. */
final class FitMethods {
  private final Path directory;
  private final Provenance provenance;
  private final FitSpec spec;
  private final LoadedConfig loaded;
  private final ExperimentFiles files;
  private final StoredDesign stored;

  private FitMethods(StoredNetwork network) {
    directory = network.path();
    provenance = network.provenance();
    spec = Objects.requireNonNull(provenance.fit());
    loaded = network.directory().loaded();
    files = network.directory().files();
    stored = StoredDesign.of(network);
  }

  /** Empty unless {@code fit} has made and scored the network, by today's method, which is the only one that the clauses describe. */
  static Optional<FitMethods> of(StoredNetwork network) {
    Provenance provenance = network.provenance();
    boolean known =
        provenance.selection() != null && StoredDesign.read(network).isPresent() && NetworkReleases.hasTodaysMethod(network.path())
            && Files.exists(network.path().resolve(ProvenanceFile.FIT_SUMMARY));
    return known ? Optional.of(new FitMethods(network)) : Optional.empty();
  }

  /** From 1; 0 if no trials are known to be held out. */
  int heldOutFold() {
    return Objects.requireNonNullElse(provenance.heldOutFold(), 0);
  }

  boolean isDenoised() {
    Provenance.Refinement calibration = provenance.pilotRun();
    return calibration != null && calibration.afterMs() > 0; // only an estimate can be shifted within its bins
  }

  /** Whether the network has a noise-corrected score. It has none if the recording has only the mean rates of each condition. */
  boolean isScored() {
    return VerdictsSection.fit(directory).hasNonNull("verdict");
  }

  FitMethod method() {
    return FitMethod.of(loaded.experiment());
  }

  String scoredTrials() {
    boolean paired = TrialCurrentsFile.read(files).filter(TrialCurrents::fluctuates).isPresent();
    return when(paired, "the simulated trials of the score came in antithetic pairs, which had opposite trial currents");
  }

  /** The steps up to the end of the training. All fits have equally many clauses, which are empty if they do not apply. */
  List<String> training() {
    ExperimentConfig config = loaded.experiment();
    boolean coupled = stored.keepsCouplings();
    int loops = Objects.requireNonNull(provenance.selection()).loop();
    RecordedUnits units = RecordedUnits.of(config);
    FitMethod.Description method = method().describe(stored.design(), units, this::parameter, isDenoised());
    Optional<String> imaging = NeuronAttributes.imaging(directory);
    List<Stimulation> stimulations = ExperimentFiles.stimulations(directory);
    List<String> predicted = stimulations.stream().filter(stimulation -> !stimulation.learned()).map(Stimulation::name).distinct().toList();
    List<String> driven = stimulations.stream().filter(each -> each.current().isPresent()).map(Stimulation::name).distinct().toList();
    String model = parameter("cell_model");
    String cell = switch (model) {
      case "lif" -> "leaky integrate-and-fire neurons";
      case EquationCellConfig.NAME -> parameter("cell_model.reset").isEmpty()
          ? "neurons without a reset (%s; threshold: %s)".formatted(parameter("cell_model.step"), parameter("cell_model.threshold"))
          : "integrate-and-fire neurons (%s; threshold: %s; reset: %s)"
              .formatted(parameter("cell_model.step"), parameter("cell_model.threshold"), parameter("cell_model.reset"));
      default -> model + " neurons";
    };
    return List.of(
        "we fitted a recurrent network of %d %s to the recording with %s, at a time step of %s".formatted(
            units.allNeurons(), cell,
            "Entrain " + String.join(" and ", provenance.versions()), parameter("dt")),
        when(!stored.designOverrides().isEmpty(), "the default method was changed by these settings: " + stored.designOverrides()),
        recording(),
        when(isPooled(), "the units of several sessions were pooled"),
        imaging.orElse(""),
        method.inputs(),
        method.hiddenNeurons(),
        method.targets(),
        SignalScore.read(directory.resolve(ProvenanceFile.FIT_SUMMARY)).map(FitMethods::signalsAhead).orElse(""),
        coupled
            ? "recurrent weights were initialised with couplings, estimated from the residuals of single trials by lasso regression"
            : when(method().connectsRecordedUnits(), withoutCouplings()),
        when(coupled && had(CouplingOutcome.NOT_DETERMINED), "sessions that did not determine couplings got none"),
        when(coupled && had(CouplingOutcome.WEAKENED), "couplings in feedback loops were weakened, to limit the loop gain"),
        when(coupled && had(CouplingOutcome.SOME_REMOVED), "some couplings were removed, because a pilot run missed the PSTHs with them"),
        when(spec.excitatory != null, "the units with " + spec.excitatory + " were taken to be excitatory"),
        when(parameter("plastic_wiring.sign").equals("dale"), "the weights obeyed Dale's law"),
        method.initialWeights(),
        when(stimulations.stream().anyMatch(Stimulation::learned), "trials with a stimulation entered the fit"),
        when(
            stored.design().start().stimulations(),
            "the weights from the stimulated neurons were adjusted to reproduce the recorded changes of the mean rates of the others"),
        when(
            !driven.isEmpty(),
            "these stimulations were simulated as currents in the stated direction, so the stimulated neurons did not have their "
                + "recorded rates: " + String.join(", ", driven)),
        when(!predicted.isEmpty(), "the trials with these stimulations were not learned: " + String.join(", ", predicted)),
        when(
            loops > 0,
            "the weights were then trained by recursive least squares (Arthur et al., 2023)"
                + when(config.dynamics().learning().guidance().loops() > 0, ", with teacher forcing")),
        method.caveat(),
        when(loops > 0, "we used the weights after " + loops + " simulated trials"),
        TrialCurrentsFile.read(files).map(currents -> variability(currents.timeCourse(), imaging.isPresent())).orElse(""));
  }

  private static String signalsAhead(SignalScore score) {
    List<String> signals = score.ahead().stream()
        .map(
            name -> name + score.leads().stream().filter(lead -> lead.signal().equals(name)).findFirst()
                .map(lead -> " (by up to " + ValueText.plain(lead.readMs()) + " ms)").orElse(""))
        .toList();
    return when(!signals.isEmpty(), "the network received these signals before they happened: " + String.join(", ", signals));
  }

  private boolean isPooled() {
    return has("comparison-sessions.csv") || Objects.requireNonNullElse(provenance.sources(), new InitSources()).targetFiles().stream()
        .flatMap(file -> ConvertedRecording.session(file).stream()).anyMatch(session -> SessionPart.of(session).size() > 1);
  }

  /** The size of the recording, which the estimated rates describe, too. */
  private String recording() {
    return ConvertedRecording.session(directory.resolve(ProvenanceFile.ESTIMATED_RATES)).map(session -> {
      int sessions = SessionPart.of(session).size();
      long trials = Arrays.stream(session.trials().numbers("task")).filter(Double::isFinite).count();
      long folds = heldOutFold() == 0 ? 0 : Arrays.stream(session.trials().numbers("fold")).filter(Double::isFinite).distinct().count();
      return "the recording had " + trials + " trials in " + (sessions == 1 ? "one session" : sessions + " sessions")
          + when(folds > 0, ", which were divided into " + folds + " folds");
    }).orElse("");
  }

  String readout() {
    return DecodingScore.read(directory.resolve(ProvenanceFile.FIT_SUMMARY)).map(readout -> {
      String windows = readout.windows().stream().map(window -> window.period().text()).collect(Collectors.joining(", "));
      return ("we decoded %s from the spike counts of the units (%s) by ridge regression on the recorded training trials, with a penalty "
          + "from five-fold cross-validation over these trials, and report the %s of this decoder (\u00b1 jackknife s.e. over trials)")
          .formatted(
              readout.name(), readout.kind() == Kind.SIGNAL ? windows + " from each decoded time" : "separately in " + windows,
              readout.kind() == Kind.CLASSES ? "balanced accuracy" : "R\u00b2");
    }).orElse("");
  }

  String scoredBins() {
    return ResultInputs.binMsOfComparison(directory).filter(_ -> method().learnsMeanResponses())
        .map(binMs -> "the score was computed in bins of " + binMs + " ms").orElse("");
  }

  private static String variability(TimeCourse course, boolean imaged) {
    String kind = course.isConstant()
        ? "were constant within a trial"
        : "were the sum of a constant and an Ornstein-Uhlenbeck process with a time constant of " + ValueText.plain(course.tauMs()) + " ms";
    return "trial-to-trial variability was modelled by shared and private currents that " + kind
        + ", and estimated from the " + (imaged ? "summed activity" : "spike counts") + " of the training trials";
  }

  /** The result of the connectivity check. */
  String check() {
    String result = VerdictsSection.fit(directory).path("check").asText();
    return "the check " + (result.equals(ConnectivityCheck.NOT_POSSIBLE.text()) ? "was " : "") + result;
  }

  private String withoutCouplings() {
    return when(had(CouplingOutcome.NOT_DETERMINED), "single trials did not determine couplings, so ")
        + (stored.design().keepsOnlyStimulationWeights()
            ? "the recurrent weights from unstimulated neurons were kept near 0"
            : "the recurrent weights were fitted to mean responses only");
  }

  private String parameter(String key) {
    return loaded.parameters().stream().filter(each -> each.key().equals(key)).map(Parameter::text).findFirst().orElse("");
  }

  private boolean has(String file) {
    return Files.exists(directory.resolve(file));
  }

  private boolean had(CouplingOutcome outcome) {
    return stored.outcomes().contains(outcome);
  }

  private static String when(boolean condition, String text) {
    return condition ? text : "";
  }
}
