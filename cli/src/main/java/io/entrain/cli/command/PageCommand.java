package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.output.ExitCode;
import io.entrain.job.fit.LivePage;
import io.entrain.request.OptionConverters;
import io.entrain.result.report.PageServer;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code entrain page}: shows the results in a browser, also while the network is trained. */
@Command(
    name = "page",
    description = {
      "Show the results in a browser on this machine, until you press Ctrl-C.",
      "The page is that of 'entrain report', and follows a network that is being trained."
    },
    exitCodeList = {ExitCode.BAD_INPUT_TEXT, ExitCode.INTERRUPTED_TEXT},
    footer = "  entrain page my-data")
public final class PageCommand extends BaseCommand {
  @Parameters(paramLabel = "DIR", description = "Data directory.")
  private Path directory;

  @Option(
      names = "--port",
      paramLabel = "P",
      converter = OptionConverters.NotNegative.class,
      defaultValue = "0",
      description = "Port of this machine (default: any free one).")
  private int port;

  @Override
  public Integer call() throws InterruptedException {
    try (PageServer page = LivePage.serve(directory, port)) {
      out().println(page.link());
      out().flush();
      new CountDownLatch(1).await();
    }
    return ExitCode.OK;
  }
}
