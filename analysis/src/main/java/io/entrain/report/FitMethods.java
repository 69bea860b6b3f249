package io.entrain.report;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.Parameter;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.coupling.CouplingNotes;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.fit.FitSpec;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RegressionStart;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.recording.Stimulation;
import io.entrain.verdict.ConnectivityCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What one fit has done, from the files in its directory, as clauses for a {@link MethodsParagraph}. */
final class FitMethods {
  private final Path directory;
  private final Provenance provenance;
  private final FitSpec spec;
  private final LoadedConfig loaded;
  private final List<String> notes;
  private final boolean calibrated;

  private FitMethods(Path directory, Provenance provenance) {
    this.directory = directory;
    this.provenance = provenance;
    spec = Objects.requireNonNull(provenance.fit());
    loaded = ConfigLoader.inspect(directory);
    notes = notes(directory);
    calibrated = Optional.ofNullable(provenance.pilotRun()).map(Provenance.Refinement::rounds).orElse(0) > 0;
  }

  /** Empty unless {@code fit} has made and scored the network, with the methods of release 0.6.0 or a later one. */
  static Optional<FitMethods> of(Path directory) {
    return ProvenanceFile.stored(directory).filter(each -> each.fit() != null && each.selection() != null && !each.predatesDenoising())
        .filter(_ -> Files.exists(directory.resolve(ProvenanceFile.FIT_SUMMARY))).map(each -> new FitMethods(directory, each));
  }

  /** Whether the network has begun with couplings, of which the fit has kept at least some. */
  static boolean keepsCouplings(Path directory) {
    return Files.exists(directory.resolve(ExperimentFiles.CHANGE_PENALTY))
        && notes(directory).stream().noneMatch(note -> note.startsWith(CouplingNotes.ALL + " " + CouplingNotes.GIVEN_UP));
  }

  private static List<String> notes(Path directory) {
    Path file = directory.resolve(ProvenanceFile.FIT_SUMMARY);
    return Files.exists(file) ? ReportData.read(file).path("warnings").findValuesAsText("message") : List.of();
  }

  /** From 1; 0 if no trials are known to be held out. */
  int heldOutFold() {
    return Objects.requireNonNullElse(provenance.heldOutFold(), 0);
  }

  boolean isDenoised() {
    return has(ProvenanceFile.ESTIMATED_RATES);
  }

  /** The steps up to the end of the training. All fits have equally many clauses, which are empty if they do not apply. */
  List<String> training() {
    ExperimentConfig config = loaded.experiment();
    boolean coupled = keepsCouplings(directory);
    String cell = parameter("cell_model");
    return List.of(
        "we fitted a recurrent network of %d %s neurons to the recording with %s, at a time step of %s".formatted(
            config.population().neurons(), cell.equals("lif") ? "leaky integrate-and-fire" : cell,
            String.valueOf(provenance.program()).replace("entrain", "Entrain"), parameter("dt")),
        when(has("comparison-sessions.csv"), "the units of several sessions were pooled"),
        inputs(config),
        "the target current of each neuron was computed from " + (isDenoised() ? "the denoised" : "the") + " peri-stimulus time histogram "
            + "(PSTH) of its training trials" + when(calibrated, ", and corrected for the errors of pilot runs"),
        coupled
            ? "recurrent weights were initialised with couplings, estimated from the residuals of single trials by lasso regression"
            : withoutCouplings(),
        when(coupled && says(CouplingNotes.NOT_DETERMINED), "sessions that did not determine couplings got none"),
        when(coupled && says(CouplingNotes.WEAKENED), "couplings in feedback loops were weakened, to limit the loop gain"),
        when(coupled && says(CouplingNotes.GIVEN_UP), "some couplings were removed, because a pilot run missed the PSTHs with them"),
        when(spec.excitatory() != null, "the units with " + spec.excitatory() + " were taken to be excitatory"),
        when(parameter("plastic_wiring.sign").equals("dale"), "the weights obeyed Dale's law"),
        when(calibrated && RegressionStart.suits(config), "input weights were initialised by ridge regression of the target currents"),
        when(ExperimentFiles.stimulations(directory).stream().anyMatch(Stimulation::learned), "trials with a stimulation entered the fit"),
        when(!spec.predict().isEmpty(), "the trials with these stimulations were not learned: " + String.join(", ", spec.predict())),
        "the weights were then trained by recursive least squares (Arthur et al., 2023)",
        "we used the weights after " + Objects.requireNonNull(provenance.selection()).loop() + " simulated trials",
        when(
            has(ExperimentFiles.TRIAL_CURRENTS),
            "trial-to-trial variability was modelled by shared and private currents that were constant within a trial, and estimated "
                + "from the spike counts of the training trials"));
  }

  /** The result of the connectivity check. */
  String check() {
    String result = VerdictsSection.fit(directory).path("check").asText();
    return "the check " + (result.equals(ConnectivityCheck.NOT_POSSIBLE.text()) ? "was " : "") + result;
  }

  private static String inputs(ExperimentConfig config) {
    return switch (RecordedNetwork.inputs(config)) {
      case TILED -> "input neurons that fired in sequence throughout the trial signalled the time and the condition";
      case CUES -> "input neurons fired only briefly after each event of a trial";
      case NONE -> "no input neurons were locked to the events of a trial";
    };
  }

  private String withoutCouplings() {
    return when(says(CouplingNotes.NOT_DETERMINED), "single trials did not determine couplings, so ")
        + "the recurrent weights were fitted to mean responses only";
  }

  private String parameter(String key) {
    return loaded.parameters().stream().filter(each -> each.key().equals(key)).map(Parameter::text).findFirst().orElse("");
  }

  private boolean has(String file) {
    return Files.exists(directory.resolve(file));
  }

  private boolean says(String words) {
    return notes.stream().anyMatch(note -> note.contains(words));
  }

  private static String when(boolean condition, String text) {
    return condition ? text : "";
  }
}
