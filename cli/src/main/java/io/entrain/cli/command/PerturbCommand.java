package io.entrain.cli.command;

import io.entrain.cli.cluster.SubmitOptions;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.GpuOption;
import io.entrain.cli.option.OptionConverters;
import io.entrain.cli.option.PerturbationArguments;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.cli.output.PerturbationOutput;
import io.entrain.cli.output.VerdictOutput;
import io.entrain.cluster.run.Job;
import io.entrain.config.ConfigException;
import io.entrain.job.PerturbJob;
import io.entrain.metrics.SpikeFormat;
import io.entrain.perturbation.PerturbationOptions;
import io.entrain.plot.Format;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures the effect of a perturbation in a network, and says what the recording determines of it. */
@Command(
    name = "perturb",
    description = "Silence or drive neurons, or cut synapses, and measure the effect.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain perturb my-network --silence \"area == 'ALM'\" --from 0.2s --to 0.6s",
      "  entrain perturb my-network --drive \"type == 'inh': 0.2\" --from go-100ms --to go"
    })
public final class PerturbCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;

  @Mixin
  private GpuOption gpu;

  @Mixin
  private SharedOptions.Figures figures;

  @Mixin
  private SharedOptions.BriefOutput outputFormat;

  @Mixin
  private PerturbationArguments perturbation;

  @ArgGroup(validate = false, heading = SubmitOptions.HEADING)
  private SubmitOptions submission = new SubmitOptions();

  @Parameters(paramLabel = "DIR", description = "Data directory, or that of a cross-validation to perturb each of its fits.")
  private Path directory;

  @Option(
      names = "--from",
      paramLabel = "T",
      description = "Begin to silence or drive at this time, with a unit: 0.2s after the event that the recorded trials are aligned to, or "
          + "go-100ms. Without recorded trials, 0 is the end of the stimulus (default: with the trial).")
  private @Nullable String from;

  @Option(names = "--to", paramLabel = "T", description = "End it at this time (default: with the trial).")
  private @Nullable String to;

  @Option(
      names = {"-n", "--ntrials"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      defaultValue = "" + PerturbationOptions.TRIALS,
      description = "Number of pairs of trials of each condition (default: ${DEFAULT-VALUE}).")
  private int trials;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Checkpoint to perturb: loop R, 'best' or 'latest' (default: " + SharedOptions.DEFAULT_CHECKPOINT + ").")
  private @Nullable String restore;

  @Option(names = "--spikes", paramLabel = "all", description = "Keep the spikes of all neurons in the perturbed trials.")
  private @Nullable String spikes;

  @Option(
      names = "--spikes-format", paramLabel = "F", defaultValue = TestCommand.DEFAULT_SPIKES_FORMAT,
      description = "Format of their file: sonata (HDF5), npz (NumPy) or nwb (default: ${DEFAULT-VALUE}).")
  private String spikesFormat;

  @Option(names = "--seed", paramLabel = "N", description = "With --save-in: simulate other trials, with this seed for their noise.")
  private @Nullable Long seed;

  @Option(names = "--save-in", paramLabel = "FOLDER", description = "Write the results there, without figures, and keep those of DIR.")
  private @Nullable Path folder;

  @Option(names = "--no-plot", description = "Draw no figure, and write no tables of single neurons.")
  private boolean noPlot;

  @Override
  public Integer call() {
    Format format = Format.parse(figures.name());
    if (!perturbation.given()) {
      throw new ConfigException("a perturbation is missing: give --silence, --drive, --cut, --shift, --strength, --mix or --perturbations");
    }
    if (spikes != null && !spikes.equals("all")) {
      throw new ConfigException("--spikes " + spikes + ": must be all, because the results of a perturbation contain all neurons");
    }
    if (seed != null && folder == null) {
      throw new ConfigException("--seed " + seed + ": needs --save-in, because all stored perturbations have the same trials");
    }
    PerturbJob.Request request = new PerturbJob.Request(
        directory, PerturbationOutput.change(perturbation.changes(), perturbation.file),
        from, to, perturbation.file, trials,
        perturbation.controls, OptionConverters.Checkpoint.point(restore), spikes == null ? null : SpikeFormat.parse(spikesFormat),
        perturbation.recording, seed, folder);
    if (submission.given(spec())) {
      if (folder != null || !spikesFormat.equals(TestCommand.DEFAULT_SPIKES_FORMAT)) {
        throw new ConfigException("--save-in, --spikes-format: apply only on this machine");
      }
      Job job = new Job.Perturb(
          perturbation.changes(), Objects.toString(perturbation.file, null), from, to, trials, perturbation.controls, restore,
          Objects.toString(perturbation.recording, null), noPlot, figures.name(), spikes);
      return submission.submit(this, directory, job, outputFormat.json());
    }
    VerdictOutput
        .run(request, outputFormat.screen(this), noPlot || folder != null ? null : format, JobConsole.Contexts.local(threads.given(), gpu.count()));
    return ExitCode.OK;
  }
}
