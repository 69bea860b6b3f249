package io.entrain.cli.command;

import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.FitOutput;
import io.entrain.cli.output.Screen;
import io.entrain.cli.output.TestOutput;
import io.entrain.cli.output.TrainOutput;
import io.entrain.cli.plot.DirectoryFigures;
import io.entrain.cli.plot.Format;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.SafeText;
import io.entrain.job.Examples;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.TestJob;
import io.entrain.job.TrainJob;
import io.entrain.job.fit.FitJob;
import io.entrain.job.fit.ReportJob;
import io.entrain.recordings.conversion.ExampleSession;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.InitRequest;
import io.entrain.request.InitSources;
import io.entrain.request.ReportRequest;
import io.entrain.request.TestRequest;
import io.entrain.result.Document;
import io.entrain.training.TrainOptions;
import io.entrain.training.metrics.TestResults;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The jobs of the two quickstarts, one after the other, and what to do next. Their methods return the exit code. */
record Quickstart(Path directory, @Nullable Integer threads, Format format, Screen screen) {
  private static final int TEST_TRIALS = 40;

  /** Everybody gets the same numbers. */
  private static final long SEED = 1;

  /** Trains, tests and draws the example network, or continues from its last checkpoint. */
  int trainNetwork(int loops) {
    int trained = Examples.prepareNetwork(directory);
    screen.logTo(directory.resolve("quickstart.log"));
    screen.text(
        "Example: each of 1000 spiking neurons learns to follow a sinusoidal current with its own phase. A loop is one training trial; "
            + "the correlation of currents and targets should rise towards 1. For an example with a recording, add --recording.");
    screen.line("Parameters: " + directory.resolve(ConfigLoader.FILE_NAME));
    try (TrainOutput console = new TrainOutput(screen, null)) {
      JobContext context = console.context(threads);
      if (trained == 0) {
        console.printResult(InitJob.run(InitRequest.of(directory, new InitSources()), context));
      } else {
        screen.line("Found a checkpoint of loop " + trained + ".");
      }
      TrainJob.Request request = new TrainJob.Request(directory, TrainOptions.ofLoops(loops), true);
      if (trained < loops && console.print(TrainJob.run(request, context), 1) != ExitCode.OK) {
        return ExitCode.INTERRUPTED;
      }
    }
    try (TestOutput console = new TestOutput(screen, format)) {
      TestJob.Result test = TestJob.run(TestRequest.of(directory, TEST_TRIALS), console.context(threads));
      printFigures(test.results());
      screen.line("");
      Document document = test.document().withSubject("The targets of the 1000 spiking neurons are sinusoids with different phases.");
      Map<String, Object> links = new LinkedHashMap<>();
      links.put("Next", Screen.program() + " quickstart --recording");
      links.put("Figures", directory);
      console.show(document, directory, links);
      printNextSteps();
    }
    return ExitCode.OK;
  }

  private void printFigures(TestResults results) {
    screen.line("Figures:");
    Map<Boolean, List<Path>> files = DirectoryFigures.drawTestAndCurve(results, directory, format).stream()
        .collect(Collectors.partitioningBy(file -> file.toString().endsWith(".csv")));
    files.getOrDefault(false, List.of()).forEach(file -> screen.line("  " + file));
    screen.line("Their data:");
    files.getOrDefault(true, List.of()).forEach(file -> screen.line("  " + file));
  }

  private void printNextSteps() {
    screen.line("Next steps:");
    screen.line("  " + Screen.program() + " train " + SafeText.shellWord(directory) + " -n 50 -r latest     train this network longer");
    screen.line("  " + Screen.program() + " param " + SafeText.shellWord(directory) + "                     show its parameters");
    screen.line("  " + Screen.program() + " init my-data                         start your own experiment");
  }

  /**
   * Writes a synthetic recording, fits a network to it, and writes the report.
   *
   * @param loops null: the default of {@code fit}
   * @param command what the user has typed, which also continues an interrupted fit
   */
  int fitRecording(@Nullable Integer loops, String command) {
    Path session = directory.resolve("session.h5");
    Path network = directory.resolve("network");
    Examples.prepareRecording(session);
    screen.line("Example: a synthetic recording, " + session);
    FitRequest request = FitRequest.of(network, session, new FitSpec().withLoops(loops).withSeed(SEED));
    try (FitOutput console = new FitOutput(screen, command, network, format)) {
      FitJob.Result result = FitJob.run(request, console.context(threads));
      Optional<Document> document = result.document();
      if (document.isEmpty()) {
        return ExitCode.INTERRUPTED;
      }
      Path report = ReportJob.run(ReportRequest.of(network), console.context(threads)).file();
      Document.Step silence = Document.Step.silencing(ExampleSession.LIGHT.units(), ExampleSession.LIGHT.from(), ExampleSession.LIGHT.to());
      String subject = "In this synthetic recording, area A drives area B. It has " + document.get().subject();
      console.print(
          document.get().withSubject(subject).withNext(List.of(silence)), Map.of("Report", report));
      screen.line("");
      screen.line("Light silences A in some recorded trials. The next command silences A in the network, and shows how far B follows.");
      screen.line("For your own recording, begin with what Entrain reads from it:");
      screen.line("  " + Screen.program() + " inspect MY-RECORDING");
    }
    return ExitCode.OK;
  }
}
