package io.entrain.cli.option;

import io.entrain.config.ConfigException;
import io.entrain.fit.FitSpec;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.job.InitJob;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that a fit and a cross-validation have in common. */
public final class FitArguments {
  @Mixin
  private SharedOptions.Settings settings;

  @Option(
      names = "--inputs",
      paramLabel = "KIND",
      description = "What tells the network the time and the condition: tiled, pulses, cues or none. The network mainly replays "
          + "tiled inputs; with pulses, it has to generate the activity (default: "
          + InitJob.DEFAULT_INPUTS + ").")
  private @Nullable String inputs;

  @Option(
      names = "--hidden",
      paramLabel = "N",
      converter = OptionConverters.NotNegative.class,
      description = "With --inputs pulses: number of hidden neurons, which stand for the unrecorded circuit (default: 256 to 2048, with "
          + "fewer for many units).")
  private @Nullable Integer hidden;

  @Option(
      names = "--excitatory",
      paramLabel = "CONDITION",
      description = "The excitatory neurons, such as 'type == \"exc\"'; the others count as inhibitory. Weights can still have either "
          + "sign: Dale's law is not imposed (default: the recording decides).")
  private @Nullable String excitatory;

  @Option(
      names = "--no-couplings",
      description = "Fit the PSTHs only, without estimating functional connectivity from single trials. The recording then does "
          + "not determine the weights, so the network cannot predict perturbations.")
  private boolean withoutCouplings;

  @Option(names = "--couplings", description = "The opposite of --no-couplings (default, unless the directory has recorded that option).")
  private boolean withCouplings;

  @Option(
      names = "--variability",
      description = "Add currents that vary between trials, so that simulated trials have the Fano factors and noise correlations of the "
          + "recording (default: with tiled inputs and pulses).")
  private boolean withVariability;

  @Option(names = "--no-variability", description = "Leave out these currents. Simulated spikes are then nearly independent.")
  private boolean withoutVariability;

  @Option(
      names = "--events",
      paramLabel = "COLUMN",
      split = ",",
      description = "Events that the inputs of a new network tell it: columns of the table of trials with times, such as cue,go (default: "
          + "all that the neurons respond to).")
  private List<String> events = List.of();

  @Option(
      names = "--predict",
      paramLabel = "NAME",
      split = ",",
      description = "Stimulations of the recording that the network does not learn, but predicts (default: it learns all).")
  private List<String> predicted = List.of();

  @Option(
      names = {"-n", "--nloops"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Train for at most N loops (default: 10 to 50 for each condition).")
  private @Nullable Integer loops;

  public FitSpec spec(@Nullable Integer fold, @Nullable Long seed) {
    if (withVariability && withoutVariability) {
      throw new ConfigException("--variability: cannot be combined with --no-variability");
    }
    return new FitSpec(
        fold, inputs == null ? null : Inputs.parse(inputs), events, predicted, excitatory, withoutCouplings, loops, seed,
        settings.given().lines(), withCouplings, withVariability || withoutVariability ? withVariability : null, hidden);
  }
}
