package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.output.JobOutputs;
import io.entrain.request.ReportRequest;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The report, whose {@code --output} can also name its file. */
public final class ReportCommand extends BaseCommand {
  @Mixin
  private ReportRequest request;

  @Option(names = "--output", paramLabel = "FILE|json", description = "As -o; but with the word json, print the result as JSON.")
  private @Nullable String output;

  @Override
  public Integer call() {
    boolean json = "json".equals(output);
    if (output != null && !json) {
      request.file = Path.of(output);
    }
    return JobOutputs.run(request, screen(json), typed(), null, null);
  }
}
