package io.entrain.job.migration;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint of TrainSpikingNet.jl.
 *
 * @param loop the loop after which it was saved; 0: the initial weights
 * @param name as in the names of its files: {@code 100}, {@code 37i} if training was interrupted, or {@code 50-cor0.7} for the best one
 */
record OriginalCheckpoint(int loop, String name) {
  private static final Pattern FILE = Pattern.compile("wpWeightIn-ckpt((\\d{1,9})(?:i|-cor.*)?)\\.jld2");

  /**
   * Finds a checkpoint.
   *
   * @param name null: that of the highest loop, or the initial weights if there is none
   */
  static OriginalCheckpoint choose(Path directory, @Nullable String name) {
    OriginalCheckpoint none = new OriginalCheckpoint(0, "");
    List<OriginalCheckpoint> all = list(directory);
    if (name == null) {
      return all.isEmpty() ? none : all.getLast();
    }
    Optional<OriginalCheckpoint> named = all.stream().filter(checkpoint -> checkpoint.name.equals(name)).findFirst();
    if (named.isEmpty() && !name.equals("0")) {
      String others = all.stream().map(OriginalCheckpoint::name).collect(Collectors.joining(", "));
      throw new ConfigException(directory + ": no checkpoint " + name + "; there " + (all.isEmpty() ? "is none" : "are " + others));
    }
    return named.orElse(none);
  }

  /** All checkpoints, ascending. */
  static List<OriginalCheckpoint> list(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> FILE.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .map(found -> new OriginalCheckpoint(Integer.parseInt(found.group(2)), found.group(1)))
          .sorted(Comparator.comparingInt(OriginalCheckpoint::loop).thenComparing(OriginalCheckpoint::name, Comparator.reverseOrder()))
          .toList();
    } catch (IOException e) {
      throw new DataFileException(directory, "cannot be read", IoFailures.reason(e), e);
    }
  }

  /** Number of loops that were complete when it was saved; empty for the best checkpoint, which does not end a call of train. */
  OptionalInt completedLoops() {
    return name.contains("-") ? OptionalInt.empty() : OptionalInt.of(name.endsWith("i") ? loop - 1 : loop);
  }

  /** End of the names of its files. */
  String suffix() {
    return "-ckpt" + name;
  }
}
