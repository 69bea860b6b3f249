package io.entrain.cli.command;

import io.entrain.cli.cluster.SubmitOptions;
import io.entrain.cli.cluster.SweepSubmission;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.GpuOption;
import io.entrain.cli.option.OptionConverters;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.Screen;
import io.entrain.cli.output.SweepOutput;
import io.entrain.cluster.run.Job;
import io.entrain.job.sweep.SweepJob;
import io.entrain.plot.Format;
import io.entrain.sweep.SweptParameter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains networks that differ in seeds and parameters. */
@Command(
    name = "sweep",
    description = {
      "Train networks that differ in seeds and parameters, and compare them.",
      "Several networks train at the same time. Each starts from the parameters of DIR and is stored in DIR/sweep/NAME. If one fails, the "
          + "others continue. If the sweep is interrupted, run the same command again to continue."
    },
    exitCodeList = {"0:all networks are complete", "1:some networks have failed, or another failure", ExitCode.INTERRUPTED_TEXT},
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain sweep my-data --seeds 10 -n 100",
      "  entrain sweep my-data --seeds 10 --set \"penlambda = 0.01, 0.04\" -n 100",
      "  entrain sweep my-data --set \"K = 50, 100\" --set \"stim_off = 1 s, 2 s\"       all four combinations",
      "Commas separate values, unless they are in quotes, brackets or braces: --set \"tau_Ij = [10, 20], [10, 50]\" gives two lists."
    })
public final class SweepCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Output output;

  @ArgGroup(validate = false, heading = SubmitOptions.HEADING)
  private SubmitOptions cluster = new SubmitOptions();

  @Mixin
  private SharedOptions.Figures figures;

  @Mixin
  private GpuOption gpu;

  @Parameters(paramLabel = "DIR", description = "Data directory with the parameters that all networks have in common.")
  private Path directory;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Train N networks for each combination of values, with the seeds 1 to N (default: 1).")
  private @Nullable Integer seeds;

  @Option(
      names = SweepOutput.SET,
      paramLabel = "KEY=V,...",
      description = "Values of a parameter, separated by commas and written as in entrain.conf. Repeat the option for more parameters.")
  private List<String> values = List.of();

  @Option(
      names = {"-n", "--nloops"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      defaultValue = "" + SweepJob.DEFAULT_LOOPS,
      description = "Train each network up to loop N (default: ${DEFAULT-VALUE}).")
  private int loops;

  @Option(
      names = "--ntrials",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      defaultValue = "" + SweepJob.DEFAULT_TRIALS,
      description = "Number of test trials of each condition, at least 2 (default: ${DEFAULT-VALUE}).")
  private int trials;

  @Option(
      names = {"-t", "--threads"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Number of networks that are trained at the same time, each on one thread (default: one per processor). If memory is "
          + "short, there are fewer.")
  private @Nullable Integer threads;

  @Option(
      names = "--root",
      paramLabel = "PATH",
      defaultValue = "",
      description = "With --submit: if this is the root directory of the nodes, the networks are initialised here, and each becomes a "
          + "separate run; run the command without --submit to compare them. Otherwise, the whole sweep is one run (default: the working "
          + "directory).")
  private Path root;

  @Override
  public Integer call() {
    Format format = Format.parse(figures.name());
    Screen screen = screen(output.json());
    boolean submit = cluster.given();
    SweepJob.Request request = new SweepJob.Request(directory, SweptParameter.ofOptions(values, seeds), loops, trials, null, submit);
    if (submit && root.toString().isEmpty() && !SweepSubmission.isRootOfNodes(root)) {
      return cluster.submit(this, directory, new Job.Sweep(values, seeds, loops, trials, figures.name()), output.json());
    }
    SweepSubmission submission = submit ? new SweepSubmission(cluster.connect(spec()), root, screen) : null;
    try (SweepOutput console = new SweepOutput(screen, submit, format)) {
      SweepJob.Result result = SweepJob.run(request, console.sweepContext(threads, gpu.count()));
      return submission == null ? console.print(result, format) : submission.submit(result.networks(), loops);
    }
  }
}
