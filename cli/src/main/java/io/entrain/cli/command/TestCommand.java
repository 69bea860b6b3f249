package io.entrain.cli.command;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.cli.cluster.SubmitOptions;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.GpuOption;
import io.entrain.cli.option.OptionConverters;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.JobConsole;
import io.entrain.cli.output.Screen;
import io.entrain.cli.output.TestOutput;
import io.entrain.cluster.run.Job;
import io.entrain.config.ConfigException;
import io.entrain.job.TestJob;
import io.entrain.metrics.SpikeFormat;
import io.entrain.plot.Format;
import io.entrain.training.TestOptions;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tests a network. */
@Command(
    name = "test",
    description = "Simulate trials of a trained network with frozen weights, and draw figures.",
    footer = {"  entrain test my-data -n 100 -i 1:16"})
public final class TestCommand extends BaseCommand {
  static final String DEFAULT_SPIKES_FORMAT = "sonata";

  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private GpuOption gpu;
  @Mixin
  private SharedOptions.Figures figures;
  @Mixin
  private SharedOptions.Output outputFormat;

  @ArgGroup(validate = false, heading = SubmitOptions.HEADING)
  private SubmitOptions submission = new SubmitOptions();

  @Parameters(paramLabel = "DIR", description = "Data directory.")
  private Path directory;

  @Option(
      names = {"-n", "--ntrials"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Number of trials of each condition (default: 1).")
  private @Nullable Integer trials;

  @Option(
      names = {"-i", "--neurons"},
      paramLabel = "I",
      converter = OptionConverters.Neurons.Converter.class,
      description = {
        "Neurons to record and draw, counted from 1, such as 1:16 or 1,5,9 (default: record the first example_neurons; draw the best, "
            + "median and worst fitted ones, and random ones)."
      })
  private OptionConverters.@Nullable Neurons neurons;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Checkpoint to test: loop R, 'best' or 'latest' (default: " + SharedOptions.DEFAULT_CHECKPOINT + ").")
  private @Nullable String restore;

  @Option(
      names = "--spikes",
      paramLabel = "I",
      converter = OptionConverters.Neurons.AllOrSome.class,
      description = "Write the spikes of these neurons in all trials to a file: 'all', or neurons as for --neurons.")
  private OptionConverters.@Nullable Neurons spikes;

  @Option(
      names = "--spikes-format",
      paramLabel = "F",
      defaultValue = DEFAULT_SPIKES_FORMAT,
      description = "Format of this file: sonata (HDF5), npz (NumPy) or nwb (default: ${DEFAULT-VALUE}).")
  private String spikesFormat;


  @Option(
      names = "--seed", paramLabel = "N",
      description = "Simulate other trials, with this seed for their noise (default: the same trials in each test).")
  private @Nullable Long seed;

  @Option(
      names = "--save-in", paramLabel = "FOLDER",
      description = "Write the results there, without figures, and keep the last test of DIR, such as the trials that a fit has scored.")
  private @Nullable Path folder;

  @Option(names = "--independent", description = "Simulate independent trials, which is the default.")
  boolean independent;

  @Option(names = "--no-plot", description = "Write only HDF5 files, no figures.")
  private boolean noPlot;

  @Override
  public Integer call() {
    Format format = Format.parse(figures.name());
    Screen screen = screen(outputFormat.json());
    RestorePoint checkpoint = OptionConverters.Checkpoint.point(restore);
    SpikeFormat spikeFormat = SpikeFormat.parse(spikesFormat);
    boolean submitted = submission.given(spec());
    if ((seed != null || folder != null) && submitted) {
      throw new ConfigException((seed != null ? "--seed" : "--save-in") + ": applies only to a test on this machine");
    }
    TestJob.Request request = new TestJob.Request(
        directory, trials == null ? TestJob.DEFAULT_TRIALS : trials, OptionConverters.Neurons.indices(neurons), checkpoint,
        spikes == null ? null : new TestOptions.SpikeOutput(OptionConverters.Neurons.indices(spikes), spikeFormat), seed,
        folder == null ? directory : folder, TestOptions.Sampling.INDEPENDENT);
    if (submitted) {
      Job job = new Job.Test(trials, typed("--neurons"), restore, typed("--spikes"), spikesFormat, noPlot, figures.name());
      return submission.submit(this, directory, job, outputFormat.json());
    }
    TestOutput.run(request, screen, noPlot || folder != null ? null : format, JobConsole.Contexts.local(threads.given(), gpu.count()));
    return ExitCode.OK;
  }

  /** The value of an option as the user has typed it; null if it is not given. */
  private @Nullable String typed(String option) {
    return spec().findOption(option).originalStringValues().stream().findFirst().orElse(null);
  }
}
