package io.entrain.cli.output;

import io.entrain.files.SafeText;
import io.entrain.job.ExportJob;
import io.entrain.job.ImportJob;
import io.entrain.job.RewireJob;
import io.entrain.job.fit.ListedResult;
import io.entrain.job.fit.ReportJob;
import io.entrain.job.fit.ResultsJob;
import io.entrain.job.learning.TrainTaskJob;
import io.entrain.result.provenance.StoredResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints the results of the jobs that have only a few lines to say. */
final class ShortOutputs {
  private ShortOutputs() {}

  static void export(JobConsole console, ExportJob.Result result) {
    console.printFiles(result.files());
    if (result.script().toString().endsWith(".py")) {
      console.screen.line("run a trial with: python3 " + result.script());
    }
    console.screen.result(result);
  }

  static void rewired(JobConsole console, RewireJob.Result result) {
    console.endStep();
    console.screen.line(SafeText.printableWords(result.directory() + " begins with the changed weights of " + result.origin()));
    console.screen.result(result);
  }

  static void task(JobConsole console, TrainTaskJob.Result result, Path directory) {
    console.screen.logTo(directory.resolve("train-task.log"));
    List<Path> figures = console.draw(result.document().files(), directory);
    console.show(result.document(), directory, figures.isEmpty() ? Map.of() : Map.of("Figure", figures.getFirst()));
    console.screen.result(result.json());
  }

  static void report(JobConsole console, ReportJob.Result result) {
    console.printFiles(List.of(result.file()));
    console.screen.result(result);
  }

  static void imported(JobConsole console, ImportJob.Result result, Path directory) {
    Screen screen = console.screen;
    screen.result(result);
    console.endStep();
    if (result.original() != null) {
      screen
          .line("written by " + result.original().description() + "; learning = " + result.original().learning() + " has its weight step");
    }
    int loop = result.loop();
    String named = SafeText.shellWord(directory);
    if (result.initialised()) {
      screen.line("imported " + (loop == 0 ? "the untrained network" : "the network of loop " + loop) + " to " + directory);
      screen.line("to train it: " + Screen.program() + " train " + named + (loop == 0 ? " -n 100" : " -n 100 -r latest"));
    } else {
      screen.line("imported the parameters to " + directory + "; there was no network yet");
      screen.line("to create it: " + Screen.program() + " init " + named);
    }
  }

  static void results(JobConsole console, ResultsJob.Result list) {
    TextTable table = new TextTable("FILE", "LOOP", "STATE");
    for (ListedResult listed : list.results()) {
      StoredResult result = listed.result();
      String state = result.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
      table.add(SafeText.printable(result.file().toString()), String.valueOf(result.checkpointLoop()), state);
      console.screen.result(listed);
    }
    table.lines().forEach(console.screen::line);
    list.results().stream().map(listed -> listed.result().message()).filter(message -> !message.isEmpty()).forEach(console.screen::line);
  }
}
