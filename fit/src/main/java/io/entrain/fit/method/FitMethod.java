package io.entrain.fit.method;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.fit.calibration.Calibration;
import io.entrain.fit.calibration.SharedSteps;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.DesignSetting;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.network.CouplingStart;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.metrics.RecordedUnits;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * How a network with one kind of input is fitted. A fit asks its method for these things, in this order:
 *
 * <ol>
 * <li>whether it supports the options ({@link #requireSupported(Options)});
 * <li>the parameter files that may suit the estimated rates ({@link #candidates});
 * <li>the decisions for the chosen one ({@link #design});
 * <li>the steps that give it its initial weights and targets ({@link #calibration});
 * <li>its sentences of the methods paragraph ({@link #describe}).
 * </ol>
 */
public sealed interface FitMethod permits Tiled, Cues, Pulses, Plain {
  /** The options of a fit that not every method supports, as far as the user has asked for them. */
  record Options(boolean couplings, boolean cellTypes, @Nullable Integer hidden) {}

  /**
   * Clauses of the methods paragraph. Those that do not apply are empty.
   *
   * @param targetedNeuron what the paragraph calls a neuron whose target comes from a PSTH
   * @param caveat what a reader must know of the trained network
   */
  record Description(String inputs, String hiddenNeurons, String targetedNeuron, String initialWeights, String caveat) {
    static Description ofInputs(String inputs) {
      return new Description(inputs, "", "neuron", "", "");
    }
  }

  /** All methods, in the order in which they are asked to recognise a network. */
  static List<FitMethod> all() {
    return List.of(new Pulses(), new Plain(), new Cues(), new Tiled(true));
  }

  static FitMethod named(String name) {
    return all().stream().filter(method -> method.name().equals(name)).findFirst().orElseThrow();
  }

  /** The method for a network with these parameters. Input neurons from files or plugins count as tiled ones. */
  static FitMethod of(ExperimentConfig config) {
    return all().stream().filter(method -> method.recognises(config)).findFirst().orElse(new Tiled(false));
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

  /** The parameter file for a request. */
  String parameters(NetworkRequest request);

  /** The parameter files among which pilot runs choose, the usual one first. By default, there is one, with couplings if possible. */
  default List<String> candidates(NetworkRequest request, CouplingSearch search) {
    return List.of(search.parameters(this, request, OptionalDouble.empty()).orElseGet(() -> parameters(request)));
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

  /** What the input neurons get of the signals of each trial. Throws a {@link ConfigException} if the method cannot learn them. */
  default SignalCode signalInputs(SignalModel model) {
    throw new ConfigException("`inputs` " + name() + ": cannot learn the signals of this recording; use `inputs` tiled or pulses");
  }

  /** The least number of loops of all conditions together if the network learns signals. */
  default int signalLoops() {
    return 1;
  }

  /** The calibration of a draft, with the steps of this method in their order. {@code neurons}: what is known of them. */
  Calibration calibration(SharedSteps steps, AttributeTable neurons, DesignOverrides settings);

  /** {@code decay}: the time constant of the synapses, with its unit. */
  Description describe(FitDesign design, RecordedUnits units, String decay);

  /** Sentences for a user whose network is below the baseline; empty if the inputs cannot be the cause. */
  Optional<String> adviceBelowBaseline();

  /** Whether the network gets trial currents. {@code requested}: the option {@code variability}; null if it was not given. */
  default boolean hasTrialCurrents(@Nullable Boolean requested) {
    return Boolean.TRUE.equals(requested);
  }

  /** Whether the inputs are known to signal the condition throughout the trial. */
  default boolean signalsCondition() {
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
