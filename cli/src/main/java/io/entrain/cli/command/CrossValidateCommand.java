package io.entrain.cli.command;

import io.entrain.cli.cluster.SubmitOptions;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.FitArguments;
import io.entrain.cli.option.GpuOption;
import io.entrain.cli.option.OptionConverters;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.CrossValidationOutput;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.cluster.run.Job;
import io.entrain.fit.FitSpec;
import io.entrain.job.fit.CrossValidationJob;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fits a network for each fold of a recording, and scores each in its held-out fold. */
@Command(
    name = "cross-validate",
    description = {
      "Fit a network for each fold of a recording, and average the scores.",
      "Each fit is that of 'entrain fit --fold K', without figures, and has a data directory in DIR. 'entrain perturb DIR' gives each "
          + "effect for each fold."
    },
    exitCodeList = {ExitCode.OK_TEXT, ExitCode.FAILED_TEXT, ExitCode.BAD_INPUT_TEXT, ExitCode.INTERRUPTED_TEXT},
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain cross-validate my-study session.h5",
      "  entrain cross-validate my-study session.h5 --seeds 3",
      "If it is interrupted, run the command again to continue. Options that you leave out keep their values."
    })
public final class CrossValidateCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;

  @Mixin
  private GpuOption gpu;

  @Mixin
  private SharedOptions.BriefOutput output;

  @ArgGroup(validate = false, heading = SubmitOptions.HEADING)
  private SubmitOptions submission = new SubmitOptions();

  @Parameters(paramLabel = "DIR", description = "Directory to create, or one with a parameter file entrain.conf for all fits.")
  private Path directory;

  @Parameters(paramLabel = "RECORDING", description = "Recorded activity, in a file that 'entrain convert --folds' wrote.")
  private Path recording;

  @Mixin
  private FitArguments options;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed of the first fit of each fold (default: that of entrain.conf, or " + CrossValidationJob.DEFAULT_SEED + ").")
  private @Nullable Long seed;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Fit each fold with N consecutive seeds (default: 1).")
  private @Nullable Integer seeds;

  @Override
  public Integer call() {
    FitSpec spec = options.spec(null, seed);
    if (submission.given(spec())) {
      return submission.submit(this, directory, new Job.CrossValidate(recording.toString(), spec, seeds), output.json());
    }
    boolean complete = CrossValidationOutput.run(
        new CrossValidationJob.Request(directory, recording, spec, seeds), output.screen(this), typed(),
        JobConsole.Contexts.local(threads.given(), gpu.count()));
    return complete ? ExitCode.OK : ExitCode.INTERRUPTED;
  }
}
