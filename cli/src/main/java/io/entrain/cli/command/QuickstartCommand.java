package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.Screen;
import io.entrain.cli.plot.Format;
import io.entrain.request.OptionConverters;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Trains a small example network and draws figures. */
@Command(
    name = "quickstart",
    description = "Run a complete example: sinusoids, or with --recording two brain areas.",
    exitCodeList = {ExitCode.OK_TEXT, ExitCode.FAILED_TEXT, ExitCode.BAD_INPUT_TEXT, ExitCode.INTERRUPTED_TEXT, ExitCode.ENDED_EARLY_TEXT},
    footer = {"  entrain quickstart first-steps", "If it is interrupted, run the same command again to continue from the last checkpoint."})
public final class QuickstartCommand extends BaseCommand {
  private static final int LOOPS = 100;

  @Mixin
  private SharedOptions.Threads threads;
  @Mixin
  private SharedOptions.Figures figures;

  @Parameters(
      arity = "0..1",
      paramLabel = "DIR",
      description = "Directory to create (default: quickstart; with --recording, quickstart-recording).")
  private @Nullable Path directory;

  @Option(
      names = {"-n", "--nloops"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Number of loops to train (default: 100; with --recording, at most 20 for each kind of trial).")
  private @Nullable Integer loops;

  @Option(
      names = "--recording",
      description = "Make a synthetic recording of two areas instead, train a network on it, and show how much of it the network explains.")
  private boolean recording;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Output format: brief, which fits on one screen and leaves the details to a log in DIR, or text (default: brief in a "
          + "terminal, otherwise text).")
  private Screen.@Nullable Form form;

  @Override
  public Integer call() {
    if (form == Screen.Form.JSON) {
      throw new ParameterException(spec().commandLine(), "--output json: must be brief or text; 'fit' and 'test' print JSON");
    }
    Path folder = directory != null ? directory : Path.of(recording ? "quickstart-recording" : "quickstart");
    Quickstart quickstart = new Quickstart(folder, threads.given(), Format.parse(figures.name()), screen(form));
    return recording ? quickstart.fitRecording(loops, typed()) : quickstart.trainNetwork(loops == null ? LOOPS : loops);
  }
}
