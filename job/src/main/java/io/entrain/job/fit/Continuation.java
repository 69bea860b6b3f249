package io.entrain.job.fit;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.BaseParameters;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.files.Json;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.method.FitMethod;
import io.entrain.job.LearnedRecording;
import io.entrain.job.Reporter;
import io.entrain.job.Warning;
import io.entrain.request.FitChoices;
import io.entrain.request.FitSpec;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.metrics.RecordedUnits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a request may continue a fit or a cross-validation that is trained. No option may contradict a recorded one, except the
 * limit of loops, the number of seeds and the readout. A request that names its recording must also {@linkplain #requireAsNew give what it
 * would give in a new directory}. Resolved values are compared, so it does not matter how an option is written, or whether a default is
 * named. This class writes nothing; its caller holds the lock of the directory.
 *
 * @param recording the file that the request names
 * @param given the options of the request
 * @param design its overrides of the design
 */
record Continuation(DirectoryIdentity work, RecordingFile recording, FitSpec given, DesignOverrides design, Reporter reporter) {
  /** The options as texts by name, with their defaults. Seed and settings are left out, because they are compared as parameters. */
  static Map<String, String> fixedOptions(FitSpec spec) {
    FitSpec resolved = spec.withoutReadout().withInputs(Objects.requireNonNullElse(spec.inputs, Inputs.parse(FitChoices.DEFAULT_INPUTS)));
    if (resolved.hasDefaultVariability()) {
      resolved = resolved.withVariability(null); // so it does not matter whether the default is named
    }
    Map<String, String> options = new TreeMap<>();
    Json.of(resolved).remove(List.of("loops", "seed", "set")).properties().forEach(option -> {
      String name = option.getKey();
      JsonNode value = option.getValue();
      String text = value.isArray()
          ? value.valueStream().map(JsonNode::asText).distinct().sorted().collect(Collectors.joining(","))
          : value.asText("");
      options.put(name, !text.isEmpty() ? text : name.equals("events") ? "all that the neurons respond to" : "none");
    });
    return options;
  }

  /** Checks the request for a single network. Returns its options as far as they are known; the fold may be null. */
  FitSpec requireSameFit() {
    Path directory = work.directory();
    LoadedConfig loaded = ConfigLoader.inspect(directory, given.over(new FitSpec()).settings());
    StoredNetwork network = StoredNetwork.in(ExperimentDirectory.local(directory, loaded));
    Provenance provenance = network.provenance();
    Inputs inputs = requireInputs(loaded.experiment());
    LearnedRecording.requireSame(network, recording);
    OptionalInt fold = LearnedRecording.heldOutFold(provenance);
    LearnedRecording.requireFold(directory, fold, given.fold);
    FitSpec recorded = Objects.requireNonNullElse(provenance.fit(), new FitSpec().withVariability(false)).withInputs(inputs);
    if (provenance.fit() != null) {
      requireOptions(recorded);
    } else if (contradiction(recorded).isPresent()) {
      reporter.warn(
          Warning.Kind.UNKNOWN_PROVENANCE,
          "`events`, `predict`, `excitatory` and `no_couplings` have no effect on " + subject()
              + ", which is trained already; it does not record whether it was made with the same ones");
    }
    requireDesign(StoredDesign.overridesOf(network));
    Experiment.requireInitialised(network.directory());
    return recorded.withLoops(null).withFold(fold.isPresent() ? fold.getAsInt() : null).withSeed(loaded.experiment().seed());
  }

  /** Checks the request for a cross-validation. {@code requested}: the plan that it would have. */
  void requireSameStudy(CrossValidationPlan stored, CrossValidationPlan requested) {
    List<CrossValidationPlan.Fit> trained = stored.trainedFits(work.directory());
    StoredNetwork first = StoredNetwork.in(trained.getFirst().directory());
    LearnedRecording.requireSame(first, recording);
    requireOptions(Objects.requireNonNullElse(first.provenance().fit(), stored.spec()).withInputs(RecordedNetwork.inputs(first.config())));
    requireInputs(first.config());
    requireDesign(stored.designOverrides());
    if (!Objects.equals(stored.spec().seed, requested.spec().seed)) {
      throw refusal("seed = " + requested.spec().seed, "was begun with the seed " + stored.spec().seed);
    }
    boolean common = Files.exists(work.directory().resolve(ConfigLoader.FILE_NAME));
    for (CrossValidationPlan.Fit fit : trained) {
      List<String> differences = BaseParameters.forInitialisation(common ? work.directory() : fit.directory(), GivenSettings.NONE)
          .differencesTo(fit.directory(), requested.spec().withSeed(fit.seed()).over(new FitSpec()).settings());
      if (!differences.isEmpty()) {
        throw new ConfigException(
            "%s was fitted with other parameters: %s; change them back, or use a new directory"
                .formatted(subject(), String.join("; ", differences)));
      }
    }
  }

  /**
   * Refuses a network that was made with other options than these, where what they leave out has its default.
   *
   * @param parameters the directory with the parameter file of the request
   * @param wanted the options for this network, with its fold
   */
  void requireAsNew(Path network, Path parameters, FitSpec wanted) {
    Provenance provenance = ProvenanceFile.read(network);
    Optional<FitPlan> plan = FitPlan.read(network).filter(_ -> provenance.fit() != null);
    boolean chosen = plan.filter(FitPlan::hasChosenParameters).isPresent();
    FitSpec spec = wanted.over(new FitSpec());
    List<String> differences = new ArrayList<>();
    LearnedRecording.heldOutFold(provenance).ifPresent(fold -> addDifference("fold", fold, wanted.fold, differences));
    FitSpec recorded = provenance.fit();
    if (recorded != null) {
      Inputs inputs = RecordedNetwork.inputs(ConfigLoader.inspect(network).experiment());
      FitSpec now = chosen ? spec : spec.withInputs(inputs);
      MethodOptions options = MethodOptions.of(inputs, recording.session());
      FitMethod method = options.method();
      Map<String, String> after = fixedOptions(options.resolved(now));
      fixedOptions(recorded.withInputs(inputs)).forEach((name, before) -> {
        if (!Set.of("fold", "hidden", "variability").contains(name)) {
          addDifference(name, before, after.get(name), differences);
        }
      });
      if (chosen && spec.hidden == null) {
        addDifference("hidden", recorded.hidden, null, differences);
      }
      addDifference("variability", method.hasTrialCurrents(recorded.variability), method.hasTrialCurrents(spec.variability), differences);
      addLoops(recorded.loops, plan.isPresent() ? plan.get().spec().loops : recorded.loops, differences);
    }
    if (differences.isEmpty()) {
      differences.addAll(ConfigLoader.differencesOfNew(parameters, spec.settings(), network, chosen));
    }
    if (!differences.isEmpty()) {
      throw new ConfigException(
          "%s was made otherwise: %s; leave out the recording to go on with the recorded options, or use a new directory"
              .formatted(subject(), String.join("; ", differences)));
    }
  }

  /** The targets are calibrated for the limit with which a fit begins. */
  private void addLoops(@Nullable Integer first, @Nullable Integer last, List<String> differences) {
    if (Objects.equals(first, last)) {
      addDifference("nloops", first, given.loops, differences);
    } else {
      differences.add("`nloops` was %s, and was then changed to %s".formatted(text(first), text(last)));
    }
  }

  private static void addDifference(String option, @Nullable Object before, @Nullable Object now, List<String> differences) {
    if (!Objects.equals(before, now)) {
      differences.add("`%s` was %s and is now %s".formatted(option, text(before), text(now)));
    }
  }

  private static String text(@Nullable Object value) {
    return Objects.toString(value, "left out");
  }

  /** Returns the inputs that these parameters have, and refuses a request for others. */
  Inputs requireInputs(ExperimentConfig config) {
    Inputs inputs = RecordedNetwork.inputs(config);
    Inputs requested = Objects.requireNonNullElse(given.inputs, inputs);
    if (requested != inputs) {
      throw refusal("`inputs` " + requested.text(), "has the parameters for this value: " + inputs.text());
    }
    MethodOptions.of(inputs, recording.session()).requireSupported(given);
    requireHidden(given, config, work.directory());
    return inputs;
  }

  /** Refuses a number of hidden neurons that these parameters do not have. */
  static void requireHidden(FitSpec spec, ExperimentConfig config, Path directory) {
    Integer hidden = spec.hidden;
    if (hidden != null && hidden != RecordedUnits.of(config).hiddenCount()) {
      throw new ConfigException(
          "`hidden` %d: the parameters of %s have Ni = %d hidden neurons; give this number, or use a new directory"
              .formatted(hidden, directory, RecordedUnits.of(config).hiddenCount()));
    }
  }

  private void requireDesign(DesignOverrides recorded) {
    if (!design.orElse(recorded).equals(recorded)) {
      throw refusal(DesignOverrides.PROPERTY + "=" + design, "was fitted with " + (recorded.isEmpty() ? "the default design" : recorded));
    }
  }

  private void requireOptions(FitSpec recorded) {
    contradiction(recorded).ifPresent(refusal -> {
      throw refusal;
    });
  }

  private Optional<ConfigException> contradiction(FitSpec recorded) {
    FitSpec requested = given.withFold(null).withHidden(null).over(recorded);
    if (requested.noCouplings != recorded.noCouplings) {
      return Optional.of(
          requested.noCouplings
              ? refusal("`no_couplings`", "was fitted with couplings")
              : refusal("couplings are requested", "was fitted with `no_couplings`"));
    }
    if (given.variability != null && given.hasVariability() != recorded.hasVariability()) {
      return Optional.of(
          given.hasVariability()
              ? refusal("`variability`", "was fitted without trial currents")
              : refusal("no trial currents are requested", "was fitted with `variability`"));
    }
    Map<String, String> before = fixedOptions(recorded);
    return fixedOptions(requested.withVariability(null)).entrySet().stream()
        .filter(option -> !option.getValue().equals(before.get(option.getKey())))
        .map(
            option -> refusal(
                "`" + option.getKey() + "` " + option.getValue(), "was fitted with this value: " + before.get(option.getKey())))
        .findFirst();
  }

  private ConfigException refusal(String option, String reason) {
    return new ConfigException("%s: %s %s; give the options that it has, or use a new directory".formatted(option, subject(), reason));
  }

  private String subject() {
    return (work instanceof DirectoryIdentity.Study ? "the cross-validation in " : "the network in ") + work.directory();
  }
}
