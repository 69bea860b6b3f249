package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** New trials for a network that has learned a task. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class TaskOptions extends OptionGroup {
  private static final String SECTION = "Networks that have learned a task";

  @Section(SECTION)
  @Option(
      names = "--inputs",
      paramLabel = "FILE",
      description = "Give the trials these inputs in turn, in place of the held-out ones: an array by trial, time and channel.")
  public @Nullable Path inputs;

  @Option(
      names = "--wanted",
      paramLabel = "FILE",
      description = "The outputs that --inputs ask for, in the same form, with NaN where nothing is asked.")
  public @Nullable Path wanted;

  @Option(
      names = "--choice-window",
      paramLabel = "A:B",
      description = "Read the choice of each trial from its mean outputs in this window, such as 1.2s:1.4s (default: while they are "
          + "asked).")
  public @Nullable String choiceWindow;

  /** The files that are read. */
  public List<Path> files() {
    return Stream.of(inputs, wanted).filter(Objects::nonNull).toList();
  }

  void check(List<String> signals) {
    if (wanted != null && inputs == null) {
      throw new ConfigException("`wanted`: needs `inputs`; the network has stored the wanted outputs of its held-out trials");
    } else if (inputs != null && !signals.isEmpty()) {
      throw new ConfigException("`inputs`, `signals`: only one can be given");
    }
  }
}
