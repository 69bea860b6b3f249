package io.entrain.job;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.files.Json;
import io.entrain.fit.FitSpec;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.job.FitPlan.Stage;
import io.entrain.provenance.Provenance;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.recording.ConvertedRecording.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Continues a fit whose network has a checkpoint. Only the limit of loops may change; other options must agree with the recorded ones. */
record TrainedFit(FitJob.Request request, Session session, Reporter reporter) {
  /** The warnings that only the estimation and the calibration give. */
  private static final Set<Warning.Kind> OF_PREPARATION =
      Set.of(Warning.Kind.COUPLINGS, Warning.Kind.EVENTS, Warning.Kind.SILENT_NETWORK, Warning.Kind.SYNCHRONY);

  /** The part of the summary of a fit that is read here. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Summary(List<Warning> warnings) {}

  FitPreparation.Prepared resume() {
    Path directory = request.directory();
    FitSpec given = request.spec().over(FitSpec.DEFAULT);
    Provenance provenance = ProvenanceFile.read(directory);
    LoadedConfig loaded = ConfigLoader.inspect(directory, given.settings());
    Inputs inputs = requireInputs(request, loaded.experiment());
    LearnedRecording.requireSame(directory, provenance, request.recording(), session);
    OptionalInt heldOutFold = LearnedRecording.heldOutFold(directory, provenance, request.recording(), reporter);
    LearnedRecording.requireFold(directory, heldOutFold, given.fold());
    requireSameOptions(given, provenance.fit());
    Experiment.requireInitialised(ExperimentDirectory.local(directory, loaded));
    int scoredFold = heldOutFold.orElse(Objects.requireNonNullElse(given.fold(), FitPreparation.defaultFold(session)));
    FitPlan plan =
        FitPlan.read(directory).filter(stored -> stored.isComplete(Stage.CALIBRATION) && provenance.fit() != null).orElseGet(() -> {
          FitSpec known = Objects.requireNonNullElse(provenance.fit(), FitSpec.DEFAULT).withInputs(inputs).withLoops(null);
          return adopt(known.withFold(heldOutFold.isPresent() ? scoredFold : null).withSeed(loaded.experiment().seed()));
        });
    // The limit of loops holds until the fit is complete. After that, a fit without a limit trains on.
    boolean keepsLimit = given.loops() == null && !plan.isComplete(Stage.EVALUATION);
    plan.restart(Stage.EVALUATION, keepsLimit ? plan.spec() : plan.spec().withLoops(given.loops()));
    plan.repeatWarnings(Stage.ESTIMATION, reporter);
    plan.repeatWarnings(Stage.CALIBRATION, reporter);
    return new FitPreparation.Prepared(plan, heldOutFold, scoredFold, Optional.empty());
  }

  /** Begins a plan for a network that has none, because an earlier release or another command has made it. */
  private FitPlan adopt(FitSpec spec) {
    FitPlan plan = FitPlan.begin(request.directory(), spec, Provenance.Recording.of(request.recording()).sha256());
    plan.record(Stage.CALIBRATION, true, Map.of(), earlierWarnings());
    return plan;
  }

  /** Release 0.4.0 has kept warnings in the summary only, which may be missing or damaged. */
  private List<Warning> earlierWarnings() {
    try {
      JsonNode json = new ObjectMapper().readTree(request.directory().resolve(ProvenanceFile.FIT_SUMMARY).toFile());
      return ProvenanceFile.read(request.directory()).fit() == null
          ? List.of()
          : Json.read(json, Summary.class).warnings.stream().filter(warning -> OF_PREPARATION.contains(warning.kind())).toList();
    } catch (IOException | IllegalArgumentException _) {
      return List.of();
    }
  }

  /** Returns the inputs that these parameters have, and refuses a request for others. */
  static Inputs requireInputs(FitJob.Request request, ExperimentConfig config) {
    Inputs inputs = RecordedNetwork.inputs(config);
    Inputs requested = Objects.requireNonNullElse(request.spec().inputs(), inputs);
    requireEqual(request, "inputs", requested.text(), inputs.text(), "has the parameters for");
    return inputs;
  }

  private void requireSameOptions(FitSpec given, @Nullable FitSpec recorded) {
    if (recorded == null) {
      if (!given.events().isEmpty() || !given.predict().isEmpty() || given.excitatory() != null || given.noCouplings()) {
        reporter.warn(
            Warning.Kind.UNKNOWN_PROVENANCE,
            "`events`, `predict`, `excitatory` and `no_couplings` have no effect on the network in " + request.directory()
                + ", which is trained already; it does not record whether it was made with the same ones");
      }
      return;
    }
    String verb = "was fitted with";
    requireEqual(request, "events", names(given.events(), ""), names(recorded.events(), "all that the neurons respond to"), verb);
    requireEqual(request, "predict", names(given.predict(), ""), names(recorded.predict(), "none"), verb);
    requireEqual(
        request, "excitatory", Objects.requireNonNullElse(given.excitatory(), ""),
        Objects.requireNonNullElse(recorded.excitatory(), "none"), verb);
    if (given.noCouplings() && !recorded.noCouplings()) {
      throw new ConfigException(
          "`no_couplings`: the network in " + request.directory() + " was fitted with couplings; use a new directory");
    }
  }

  /** A set of names as one text, so that their order does not count. */
  private static String names(List<String> names, String ifEmpty) {
    return names.isEmpty() ? ifEmpty : String.join(",", new TreeSet<>(names));
  }

  /** {@code requested}: empty if the option is not given. */
  private static void requireEqual(FitJob.Request request, String option, String requested, String recorded, String verb) {
    if (!requested.isEmpty() && !requested.equals(recorded)) {
      throw new ConfigException(
          "`%s` %s: the network in %s %s this value: %s; leave the option out, or use a new directory"
              .formatted(option, requested, request.directory(), verb, recorded));
    }
  }
}
