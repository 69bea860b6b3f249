package io.entrain.cli.command;

import io.entrain.cli.cluster.SubmitOptions;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.FitArguments;
import io.entrain.cli.option.GpuOption;
import io.entrain.cli.option.OptionConverters;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.FitOutput;
import io.entrain.cli.output.JobConsole;
import io.entrain.cluster.run.Job;
import io.entrain.fit.FitSpec;
import io.entrain.job.fit.FitJob;
import io.entrain.plot.Format;
import java.nio.file.Path;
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
      "If it is interrupted, run the command again to continue."
    },
    exitCodeList = {ExitCode.OK_TEXT, ExitCode.FAILED_TEXT, ExitCode.BAD_INPUT_TEXT, ExitCode.INTERRUPTED_TEXT, ExitCode.ENDED_EARLY_TEXT},
    footer = {
      "  entrain convert session.nwb session.h5 --align cue --window -1s:2s --by side",
      "  entrain fit my-data session.h5",
      "  entrain fit generated session.h5 --inputs pulses"
    })
public final class FitCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private SharedOptions.Figures figures;

  @Mixin
  private GpuOption gpu;

  @Mixin
  private SharedOptions.BriefOutput output;

  @ArgGroup(validate = false, heading = SubmitOptions.HEADING)
  private SubmitOptions submission = new SubmitOptions();

  @Parameters(
      paramLabel = "DIR",
      description = "Data directory to create, or one with your own parameter file entrain.conf. It records the options: those that you "
          + "leave out later keep their values, -n until the fit is complete. Once the network is trained, other values are refused.")
  private Path directory;

  @Parameters(paramLabel = "RECORDING", description = "Recorded activity, in a file that 'entrain convert' wrote.")
  private Path recording;

  @Option(
      names = "--fold",
      paramLabel = "K",
      converter = OptionConverters.NotNegative.class,
      description = "Hold out the trials of fold K, and score the network on them (default: 1 if there are folds; 0: train on all).")
  private @Nullable Integer fold;

  @Mixin
  private FitArguments options;

  @Option(names = "--seed", paramLabel = "N", description = "Seed of all random numbers (default: that of entrain.conf, or a random one).")
  private @Nullable Long seed;

  @Override
  public Integer call() {
    FitSpec spec = options.spec(fold, seed);
    Format format = Format.parse(figures.name());
    if (submission.given(spec())) {
      return submission.submit(this, directory, new Job.Fit(recording.toString(), spec, figures.name()), output.json());
    }
    boolean complete = FitOutput.run(
        new FitJob.Request(directory, recording, spec), output.screen(this), typed(), format,
        JobConsole.Contexts.local(threads.given(), gpu.count()));
    return complete ? ExitCode.OK : ExitCode.INTERRUPTED;
  }
}
