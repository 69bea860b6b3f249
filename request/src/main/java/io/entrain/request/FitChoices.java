package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.entrain.config.ConfigException;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.decoding.DecodedVariable;
import io.entrain.fit.decoding.DecoderChoices;
import io.entrain.fit.pulses.PulseParameters;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that a fit and a cross-validation have in common. They have no defaults here: what is null, empty or false has its
 * default if the request names a recording, and otherwise the value that the data directory has recorded.
 */
public sealed class FitChoices extends OptionGroup permits FitSpec {
  public static final String DEFAULT_INPUTS = "tiled";
  public static final String NO_READOUT = "none";

  @Section(Section.MAIN)
  @Option(
      names = "--inputs",
      paramLabel = "KIND", converter = OptionConverters.KindOfInputs.class,
      description = "What tells the network the time and the condition: tiled, pulses or none. The network mainly replays "
          + "tiled inputs; with pulses, it has to generate the activity (default: "
          + DEFAULT_INPUTS + ").")
  public @Nullable Inputs inputs;

  @Option(
      names = "--seed", paramLabel = "N",
      description = "Seed of all random numbers (default: that of entrain.conf; or else a random one, and in a cross-validation "
          + CrossValidateRequest.DEFAULT_SEED + ").")
  public @Nullable Long seed;

  @Section("The model")
  @Option(
      names = "--events",
      paramLabel = "COLUMN",
      split = ",",
      description = "Events that the inputs of a new network tell it: columns of the table of trials with times, such as cue,go (default: "
          + "all that the neurons respond to).")
  public List<String> events = List.of();

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @Option(
      names = "--hidden",
      paramLabel = "N",
      converter = OptionConverters.NotNegative.class,
      description = "With --inputs pulses: number of hidden neurons, which stand for the unrecorded circuit (default: 256 to 2048, with "
          + "fewer for many units).")
  public @Nullable Integer hidden;

  @Option(
      names = "--excitatory",
      paramLabel = "CONDITION",
      description = "The excitatory neurons, such as 'type == \"exc\"'; the others count as inhibitory. Weights can still have either "
          + "sign: Dale's law is not imposed (default: the recording decides).")
  public @Nullable String excitatory;

  @Option(
      names = "--no-couplings",
      description = "Fit the PSTHs only, without estimating functional connectivity from single trials. The recording then does "
          + "not determine the weights, so the network cannot predict perturbations.")
  public boolean noCouplings;

  /** It is never stored. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  @Option(names = "--couplings", description = "The opposite of --no-couplings (default, if RECORDING is named).")
  public boolean couplings;

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @Option(
      names = "--variability", negatable = true,
      description = "Add currents that vary between trials, so that simulated trials have the Fano factors and noise correlations of the "
          + "recording (default: with tiled inputs and pulses). With --no-variability, simulated spikes are nearly independent.")
  public @Nullable Boolean variability;

  @Option(names = "--set", paramLabel = "KEY=VALUE", description = Request.SET_HELP)
  public List<String> set = List.of();

  @Section("Training")
  @Option(
      names = {"-n", "--nloops"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Train for at most N loops (default: 4 to 50 for each condition).")
  public @Nullable Integer loops;

  @Option(
      names = "--predict",
      paramLabel = "NAME",
      split = ",",
      description = "Stimulations of the recording that the network does not learn, but predicts (default: it learns all).")
  public List<String> predict = List.of();

  @Section("The readout")
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @Option(
      names = "--readout",
      paramLabel = "NAME",
      description = "A column of the trials or a signal, which is decoded from the recorded training trials and then read out of simulated "
          + "ones. It can be added or changed without training again, and stays until NAME is " + NO_READOUT + ".")
  public @Nullable String readout;

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @Option(
      names = "--readout-windows",
      paramLabel = "FROM:TO",
      split = ",",
      description = "When the readout counts spikes, such as 0s:0.5s,0.5s:1s. A column is decoded in each window (default: steps of "
          + "250 ms). A signal is decoded from all of them, and they count from its time (default: -200ms:-100ms,-100ms:0s).")
  public List<String> readoutWindows = List.of();

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @Option(
      names = "--readout-kind",
      paramLabel = "KIND",
      description = "Whether the column of the readout has classes or numbers (default: numbers if it has more than 12 different ones).")
  public @Nullable String readoutKind;

  /** What the options of the readout ask for; empty if it is no readout. */
  public final Optional<DecoderChoices> decoder() {
    if (readout == null || readout.equals(NO_READOUT)) {
      if (!readoutWindows.isEmpty() || readoutKind != null) {
        throw new ConfigException("`readout_" + (readoutKind == null ? "windows" : "kind") + "`: needs the name of a `readout`");
      }
      return Optional.empty();
    }
    return Optional.of(
        new DecoderChoices(
            readout, ReadoutWindows.parse(readoutWindows), readoutKind == null ? null : DecodedVariable.Kind.ofColumn(readoutKind)));
  }

  final void checkTogether() {
    if (readout != null) { // otherwise the directory may have recorded one
      var _ = decoder();
    }
    if (hidden != null && hidden > PulseParameters.MAX_HIDDEN) {
      throw new ConfigException("`hidden` %d: must be from 0 to %d".formatted(hidden, PulseParameters.MAX_HIDDEN));
    }
    if (couplings && noCouplings) {
      throw new ConfigException("`no_couplings`: cannot be combined with a request for couplings");
    }
  }
}
