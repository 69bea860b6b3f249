package io.entrain.recordings.synapse;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file of synapses, and what the user says of it.
 *
 * @param option the option that names the file, such as {@code wiring}
 * @param columns the columns or arrays that are read, each {@code NAME} or {@code ROLE=NAME}; none: their names tell
 * @param axes what the rows and the columns of a matrix are; none: the file tells
 */
public record SynapseSource(String option, Path file, List<String> columns, List<String> axes) {
  /**
   * Takes the values of an option and of the two that describe its file. Empty if no file is named.
   *
   * @throws ConfigException if the other two are given without a file, or if the axes are not those of a weight matrix
   */
  public static Optional<SynapseSource> of(String option, @Nullable Path file, List<String> columns, @Nullable String axes) {
    if (file == null) {
      if (!columns.isEmpty() || axes != null) {
        throw new ConfigException(
            "`%s_%s`: describes the file of `%1$s`, but there is none".formatted(option, axes == null ? "columns" : "axes"));
      }
      return Optional.empty();
    }
    SynapseSource source = new SynapseSource(option, file, split(columns.stream()), split(Stream.ofNullable(axes)));
    if (axes != null && (source.axes.size() != 2 || Role.ofRows(source.axes).isEmpty())) {
      throw new ConfigException(source.axesOption() + " " + SafeText.printable(axes) + ": must be post,pre or pre,post");
    }
    return Optional.of(source);
  }

  private static List<String> split(Stream<String> lists) {
    return lists.flatMap(list -> Stream.of(list.split(","))).map(String::strip).filter(name -> !name.isEmpty()).toList();
  }

  String columnsOption() {
    return "`" + option + "_columns`";
  }

  String axesOption() {
    return "`" + option + "_axes`";
  }

  /** How the user says which way round a matrix is. */
  String axesAdvice() {
    return "give %s post,pre if each row has the inputs of a neuron, or %1$s pre,post if it has its outputs".formatted(axesOption());
  }

  DataFileException refusal(String what, String rule) {
    return new DataFileException(file, what, rule);
  }
}
