package io.entrain.fit.method;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.signals.SignalStart;
import io.entrain.input.SignalNeurons;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.SignalCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The fit of a recording with signals, which learns single trials with the help of a GLM. The recorded neurons have no outgoing synapses,
 * and the network has neither trial currents nor pilot runs.
 */
sealed interface Signals extends FitMethod permits TiledSignals, PulsedSignals {
  /** The method for trial averages that has the same inputs for the time and the condition. */
  FitMethod ofAverages();

  /** What the input neurons get of the signals of each trial. */
  SignalCode code(SignalModel model);

  /** The parameter file for a request that has the input neurons of {@link #code}. */
  String parameters(NetworkRequest request, SignalModel model);

  /** Gives a draft its single trials and its weights. */
  Experiment complete(Draft draft, SignalModel model, DesignOverrides settings, ProgressListener progress);

  @Override
  default String name() {
    return ofAverages().name();
  }

  @Override
  default boolean recognises(ExperimentConfig config) {
    return ofAverages().recognises(config) && SignalNeurons.of(config).exist();
  }

  @Override
  default Optional<FitMethod> withSignals() {
    return Optional.of(this);
  }

  @Override
  default void requireSupported(Options options) {
    refuse(options.couplings(), "couplings");
    refuse(options.trialCurrents(), "variability");
    refuse(options.cellTypes(), "excitatory");
    ofAverages().requireSupported(options);
  }

  private static void refuse(boolean given, String option) {
    if (given) {
      throw new ConfigException(
          "`" + option + "`: a network that learns signals has no couplings, trial currents or cell types; leave this out, or convert the "
              + "recording without `signals`");
    }
  }

  @Override
  default void requireSupportedSources(List<String> given) {
    ofAverages().requireSupportedSources(given);
  }

  /** Without a GLM, no input neuron follows a signal. */
  @Override
  default String parameters(NetworkRequest request) {
    return ofAverages().parameters(request);
  }

  @Override
  default String chooseParameters(NetworkRequest request, CouplingSearch search, Estimates estimates, ProgressListener progress) {
    progress.advanced("fitting the GLM", 0, 1);
    SignalModel model = estimates.signals();
    return parameters(request.withSignals(code(model).size()), model);
  }

  @Override
  default FitDesign.Choices choices(NetworkTraits network, DesignOverrides settings) {
    return ofAverages().choices(network, settings);
  }

  @Override
  default FitDesign designOfFit(
      ExperimentConfig config, NetworkTraits network, Estimates estimates, OptionalInt loopsPerTask, DesignOverrides settings) {
    SignalStart.requireSuitable(config, code(estimates.signals()));
    return design(network, loopsPerTask, settings).withoutPilotRuns(1);
  }

  @Override
  default Optional<Experiment> withoutCalibration(
      Supplier<Draft> draft, Supplier<Optional<Estimates>> learned, DesignOverrides settings, ProgressListener progress) {
    SignalModel model = learned.get().filter(estimates -> TrialSignals.areIn(estimates.training().description()))
        .orElseThrow(() -> new ConfigException("feedforward_rates.args.signals: needs a converted recording with signals")).signals();
    return Optional.of(complete(draft.get(), model, settings, progress));
  }

  @Override
  default Calibration calibration(SharedSteps steps, AttributeTable neurons, DesignOverrides settings) {
    throw new IllegalStateException("a network that learns signals has no pilot runs");
  }

  /** The baseline is the GLM. */
  @Override
  default Optional<String> adviceBelowBaseline() {
    return Optional.of("With pulses, the hidden neurons have to keep the past of the signals. The default fit gets it from its inputs.")
        .filter(_ -> generatesActivity());
  }

  @Override
  default boolean hasTrialCurrents(@Nullable Boolean requested) {
    return false;
  }

  @Override
  default boolean learnsMeanResponses() {
    return false;
  }

  @Override
  default boolean connectsRecordedUnits() {
    return false;
  }

  @Override
  default boolean signalsCondition() {
    return ofAverages().signalsCondition();
  }

  @Override
  default boolean generatesActivity() {
    return ofAverages().generatesActivity();
  }

  @Override
  default boolean hasHiddenPopulation() {
    return ofAverages().hasHiddenPopulation();
  }

  @Override
  default Optional<String> whyNoCouplings() {
    return Optional.of("with signals, it learns firing rates without couplings, and many other networks would generate them");
  }

  @Override
  default Optional<String> whyNoInputChanges() {
    return Optional.of("this network follows the signals of each trial; give it other `signals`");
  }
}
