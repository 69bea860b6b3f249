package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.GpuOption;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.ResourceMonitor;
import io.entrain.cli.output.Screen;
import io.entrain.cli.output.TrainOutput;
import io.entrain.cluster.run.RunOptions;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.job.TrainJob;
import io.entrain.request.OptionConverters;
import io.entrain.request.Section;
import io.entrain.training.TrainOptions;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a network. */
@Command(
    name = "train",
    description = "Train the plastic weights by recursive least squares.",
    exitCodeList = {ExitCode.OK_TEXT, ExitCode.FAILED_TEXT, ExitCode.BAD_INPUT_TEXT, ExitCode.INTERRUPTED_TEXT, ExitCode.ENDED_EARLY_TEXT},
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain train my-data -n 100",
      "  entrain train my-data -n 100 -r latest      continue from the latest checkpoint",
      "  entrain train my-data --until 500           train or continue up to loop 500, for jobs that are started again",
      "  entrain train my-data -n 100 --gpu          use GPUs if there are any; the results are the same",
      "A checkpoint is saved at the end and every " + TrainOptions.CHECKPOINT_MINUTES + " minutes. "
          + "On Ctrl-C, SIGTERM, a closed terminal (SIGHUP, unless started with nohup), "
          + "and the signals of batch systems (SIGUSR1, SIGUSR2, SIGXCPU), training stops after the current loop and saves a checkpoint."
    })
public final class TrainCommand extends BaseCommand {
  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private GpuOption gpu;
  @Mixin
  private SharedOptions.Training training;
  @Mixin
  private SharedOptions.Output output;

  @Parameters(paramLabel = "DIR", description = "Data directory, initialised by 'entrain init' or on a cluster.")
  private Path directory;

  @Section("Hardware")
  @Option(
      names = "--shards",
      paramLabel = "S",
      converter = OptionConverters.Positive.class,
      defaultValue = "1",
      description = "Number of shards into which the network is divided, each with its own threads (default: ${DEFAULT-VALUE}). Does not "
          + "change results.")
  private int shards;

  @Section("What is measured and shown")
  @Option(
      names = {"-m", "--monitor"},
      paramLabel = "SEC",
      converter = OptionConverters.NotNegative.class,
      defaultValue = "0",
      description = "Measure processors, memory, power and GPUs every SEC seconds: print them, and add them to resources.csv (default: "
          + "never).")
  private int monitorSeconds;

  @Option(names = "--page", description = "Show the progress and the results in a browser on this machine. Prints the link.")
  private boolean page;

  @Override
  public Integer call() {
    Screen screen = screen(output.json());
    RunOptions options = SharedOptions.runOptions(training, 0);
    ConfigLoader.inspect(directory); // so that no file is written to a mistyped directory
    try (ResourceMonitor _ = ResourceMonitor.start(monitorSeconds, directory, options.training().restorePoint() != null, screen);
        TrainOutput console = new TrainOutput(screen, null)) {
      if (page) {
        console.servePage(directory);
      }
      TrainJob.Request request = new TrainJob.Request(directory, options.training(), options.total());
      return console.print(TrainJob.run(request, console.context(threads.given(), gpu.count(), shards)), shards);
    }
  }
}
