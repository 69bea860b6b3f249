package io.entrain.fit.method;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LearningRule;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.DesignSetting;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.network.CouplingStart;
import io.entrain.fit.network.Estimates;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.input.SignalNeurons;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.metrics.RecordedUnits;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a network with one kind of input is fitted. A fit asks its method for these things, in this order:
 *
 * <ol>
 * <li>whether it supports the options ({@link #requireSupported(Options)});
 * <li>the parameter file that suits the estimated rates ({@link #chooseParameters});
 * <li>the decisions for this network ({@link #design});
 * <li>the steps that give it its initial weights and targets ({@link #calibration});
 * <li>its sentences of the methods paragraph ({@link #describe}).
 * </ol>
 *
 * <p>A recording with signals is fitted by the {@link Signals} method that belongs to the chosen inputs.
 */
public sealed interface FitMethod permits Tiled, Cues, Pulses, Plain, Signals, Task {
  /** The options of a fit that not every method supports, as far as the user has asked for them. */
  record Options(boolean couplings, boolean trialCurrents, boolean cellTypes, @Nullable Integer hidden) {}

  /**
   * Clauses of the methods paragraph. Those that do not apply are empty.
   *
   * @param caveat what a reader must know of the trained network
   */
  record Description(String inputs, String hiddenNeurons, String targets, String initialWeights, String caveat) {
    static Description of(String inputs, String targets) {
      return new Description(inputs, "", targets, "", "");
    }

    /** The clause on targets that come from PSTHs. {@code neuron}: what the paragraph calls a neuron with such a target. */
    static String psthTargets(String neuron, FitDesign design, UnaryOperator<String> parameter, boolean denoised) {
      return "the target current of each %s was computed from the %speri-stimulus time histogram (PSTH) of its training trials, "
          .formatted(neuron, denoised ? "denoised " : "") + "in bins of " + parameter.apply("learn_every")
          + (design.pilot().correction() == FitDesign.Correction.ITERATED ? ", and corrected for the errors of pilot runs" : "");
    }
  }

  /** The methods for trial averages, in the order in which they are asked to recognise a network. */
  static List<FitMethod> all() {
    return List.of(new Pulses(), new Plain(), new Cues(), new Tiled(true));
  }

  static FitMethod named(String name) {
    return all().stream().filter(method -> method.name().equals(name)).findFirst().orElseThrow();
  }

  /** The method for a network with these parameters. Input neurons from files or plugins count as tiled ones. */
  static FitMethod of(ExperimentConfig config) {
    FitMethod method =
        Stream.concat(Stream.of(new Task()), all().stream()).filter(each -> each.recognises(config)).findFirst().orElse(new Tiled(false));
    return SignalNeurons.of(config).exist() ? method.withSignals().orElse(method) : method;
  }

  /** The method with these inputs that learns a recording. Throws a {@link ConfigException} if the inputs cannot carry its signals. */
  default FitMethod forRecording(Session recording) {
    if (learnsMeanResponsesOf(recording)) {
      return this;
    }
    return withSignals().orElseThrow(
        () -> new ConfigException("`inputs` " + name() + ": cannot learn the signals of this recording; use `inputs` tiled or pulses"));
  }

  /** Whether the methods for a recording learn its mean responses. Those for a recording with signals learn its single trials. */
  static boolean learnsMeanResponsesOf(Session recording) {
    return !TrialSignals.areIn(recording);
  }

  /** The method that adds the signals of each trial to these inputs; empty if there is none. */
  default Optional<FitMethod> withSignals() {
    return Optional.empty();
  }

  /** The value of the option {@code inputs}. */
  String name();

  /** Whether a network has the inputs of this method. */
  boolean recognises(ExperimentConfig config);

  /** The settings that only this method has. */
  default List<DesignSetting> settings() {
    return List.of();
  }

  /** Throws a {@link ConfigException} if the options ask for something that such a network cannot have. */
  default void requireSupported(Options options) {
    if (options.hidden() != null) {
      throw new ConfigException("`hidden` %d: only a network with `inputs` pulses has hidden neurons".formatted(options.hidden()));
    }
  }

  /** Checks the parameters in the same way, because a user may have changed them. */
  default void requireSupported(ExperimentConfig config) {}

  /** Checks the sources of an initialisation in the same way, by the names of those that are given. */
  default void requireSupportedSources(List<String> given) {}

  /** Throws a {@link ConfigException} if this method only serves networks that have their parameters already. */
  default void requireForNewNetworks() {}

  /** The parameter file for a request. */
  String parameters(NetworkRequest request);

  /** The parameter file for a recording, with its couplings if that is possible. */
  default String chooseParameters(NetworkRequest request, CouplingSearch search) {
    return search.parameters(this, request, OptionalDouble.empty()).orElseGet(() -> parameters(request));
  }

  /** The parameter file of a fit, which has these estimates from its training trials. */
  default String chooseParameters(NetworkRequest request, CouplingSearch search, Estimates estimates, ProgressListener progress) {
    return chooseParameters(request, search);
  }

  /** As {@link CouplingStart#tauMs}, but also empty if the method gives this network no couplings. */
  default OptionalDouble couplingTauMs(ExperimentConfig config, int simultaneous) {
    return whyNoCouplings().isPresent() ? OptionalDouble.empty() : CouplingStart.tauMs(config, simultaneous);
  }

  /** The decisions that differ between methods. */
  FitDesign.Choices choices(NetworkTraits network, DesignOverrides settings);

  /** All decisions for a network. {@code loopsPerTask}: the limit of the user, if there is one. */
  default FitDesign design(NetworkTraits network, OptionalInt loopsPerTask, DesignOverrides settings) {
    return FitDesign.of(name(), choices(network, settings), network, loopsPerTask, settings);
  }

  /** The decisions for a network that is trained for the default number of loops. */
  default FitDesign design(NetworkTraits network, DesignOverrides settings) {
    return design(network, OptionalInt.empty(), settings);
  }

  /** The decisions for a network whose parameter file is still to be written. */
  default FitDesign design(NetworkRequest request) {
    return design(NetworkTraits.generated(request.couplings().isPresent()), request.settings());
  }

  /** The decisions for a network that is to learn the training trials of these estimates. */
  default FitDesign designOfFit(
      ExperimentConfig config, NetworkTraits network, Estimates estimates, OptionalInt loopsPerTask, DesignOverrides settings) {
    FitDesign design = design(network, loopsPerTask, settings);
    int units = estimates.training().description().neurons().rows();
    // Training would mix stimulated conditions into their controls. If weights can be set and kept like couplings, it is not needed.
    boolean keepsWeights = !network.coupled() && design.start().stimulations() && couplingTauMs(config, units).isPresent();
    return keepsWeights
        ? design(NetworkTraits.of(config, true, network.stimulations()), loopsPerTask, settings).withoutCouplings()
        : design;
  }

  /**
   * The network with its initial weights and targets, if this method needs no {@link #calibration} for them.
   *
   * @param learned the estimates from the training trials; empty if the network learns no converted recording
   */
  default Optional<Experiment> withoutCalibration(
      Supplier<Draft> draft, Supplier<Optional<Estimates>> learned, DesignOverrides settings, ProgressListener progress) {
    return Optional.empty();
  }

  /** The calibration of a draft, with the steps of this method in their order. {@code neurons}: what is known of them. */
  Calibration calibration(SharedSteps steps, AttributeTable neurons, DesignOverrides settings);

  /** {@code parameter}: gives the value of a parameter with its unit. {@code denoised}: whether the learned PSTHs were denoised. */
  Description describe(FitDesign design, RecordedUnits units, UnaryOperator<String> parameter, boolean denoised);

  /** Sentences for a user whose network is below the baseline; empty if the inputs cannot be the cause. */
  Optional<String> adviceBelowBaseline();

  /** Whether the network gets trial currents. {@code requested}: the option {@code variability}; null if it was not given. */
  default boolean hasTrialCurrents(@Nullable Boolean requested) {
    return Boolean.TRUE.equals(requested);
  }

  /** Whether the network learns the mean response of each condition, and is judged by it. Otherwise, this holds for single trials. */
  default boolean learnsMeanResponses() {
    return true;
  }

  /** The rule that the parameters of a new network have. */
  default LearningRule learningRule() {
    return LearningRule.BALANCED;
  }

  /** Whether the recorded neurons have outgoing synapses. Without these, a network has neither couplings nor cell types. */
  default boolean connectsRecordedUnits() {
    return true;
  }

  /** A clause that says why the inputs of such a network cannot be shifted, scaled or mixed, and what to do; empty if they can. */
  default Optional<String> whyNoInputChanges() {
    return Optional.empty();
  }

  /** Whether the inputs are known to signal the condition throughout the trial. */
  default boolean signalsCondition() {
    return false;
  }

  /** Whether the inputs are made narrower if the trial averages have brief peaks. */
  default boolean buildsBriefPeaks() {
    return false;
  }

  /** Whether the network gets only a pulse at each event, so that it has to keep the time and the condition by itself. */
  default boolean generatesActivity() {
    return false;
  }

  /** Whether the second population is hidden. The calibration gives it its targets and synapses, so even {@code init} must run one. */
  default boolean hasHiddenPopulation() {
    return false;
  }

  /** A clause that says why single trials can never determine the weights of such a network; empty if they can. */
  default Optional<String> whyNoCouplings() {
    return Optional.empty();
  }
}
