package io.entrain.cli;

import io.entrain.cluster.run.Job;
import io.entrain.fit.FitSpec;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.job.FitJob;
import io.entrain.job.InitJob;
import io.entrain.plot.Format;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a network on a recording: init, train, test and compare with settings that follow from the recording. */
@Command(
    name = "fit",
    description = {
      "Train a network on a recording, and score it on held-out trials.",
      "Does 'init', 'train', 'test' and 'compare' in one step, with parameters that follow from the recording. Training may end by early "
          + "stopping, when simulations with frozen weights no longer improve."
    },
    exitCodeList = {ExitCode.OK_TEXT, ExitCode.FAILED_TEXT, ExitCode.BAD_INPUT_TEXT, ExitCode.INTERRUPTED_TEXT, ExitCode.ENDED_EARLY_TEXT},
    footer = {
      "  entrain convert session.nwb session.h5 --align cue --window -1s:2s --by side --folds 5",
      "  entrain fit my-data session.h5",
      "  entrain fit my-data session.h5 --submit --wait",
      "If it is interrupted, run the same command again to continue from the last checkpoint. The directory records the recording and the "
          + "options: those that you leave out keep their values, and other values are refused."
    })
final class FitCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private SharedOptions.Settings settings;
  @Mixin
  private SharedOptions.Figures figures;

  @Mixin
  private GpuOption gpu;

  @Mixin
  private SharedOptions.OutputWithProgress output;

  @ArgGroup(validate = false, heading = SubmitOptions.HEADING)
  private SubmitOptions submission = new SubmitOptions();

  @Parameters(paramLabel = "DIR", description = "Data directory to create, or one with your own parameter file entrain.conf.")
  private Path directory;

  @Parameters(paramLabel = "RECORDING", description = "Recorded activity, in a file that 'entrain convert' wrote.")
  private Path recording;

  @Option(
      names = "--fold",
      paramLabel = "K",
      converter = OptionConverters.NotNegative.class,
      description = "Hold out the trials of fold K, and score the network on them (default: 1 if there are folds; 0: train on all).")
  private @Nullable Integer fold;

  @Option(
      names = "--inputs",
      paramLabel = "KIND",
      description = "What tells the network the time and the condition: tiled, cues or none; see 'entrain init --help' (default: "
          + InitJob.DEFAULT_INPUTS + ").")
  private @Nullable String inputs;

  @Option(
      names = "--excitatory",
      paramLabel = "CONDITION",
      description = "The excitatory neurons, such as 'type == \"exc\"'; the others inhibit (default: the recording decides).")
  private @Nullable String excitatory;

  @Option(
      names = "--no-couplings",
      description = "Fit the PSTHs only, without estimating functional connectivity from single trials. The weights are then not "
          + "identifiable, so the network cannot predict perturbations.")
  private boolean withoutCouplings;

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
      description = "Train for at most N loops (default: about 50 for each task).")
  private @Nullable Integer loops;

  @Option(names = "--seed", paramLabel = "N", description = "Seed of all random numbers (default: that of entrain.conf, or a random one).")
  private @Nullable Long seed;

  @Override
  public Integer call() {
    FitSpec spec = new FitSpec(
        fold, inputs == null ? null : Inputs.parse(inputs), events, predicted, excitatory, withoutCouplings, loops, seed,
        settings.given().lines());
    Format format = Format.parse(figures.name());
    if (submission.given(spec())) {
      return submission.submit(this, directory, new Job.Fit(recording.toString(), spec, figures.name()), output.json());
    }
    boolean complete = FitOutput.run(
        new FitJob.Request(directory, recording, spec), output.screen(out(), err()), TrainingView.typed(spec()), format,
        JobConsole.Contexts.local(threads.given(), gpu.count()));
    return complete ? ExitCode.OK : ExitCode.INTERRUPTED;
  }
}
