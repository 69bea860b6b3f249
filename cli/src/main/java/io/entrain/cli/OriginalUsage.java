package io.entrain.cli;

import io.entrain.cli.output.InspectOutput;
import io.entrain.job.ImportJob;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Understands commands that were written for TrainSpikingNet.jl: its names of options, and its directories. */
final class OriginalUsage {
  private static final Map<String, String> TRAINING = Map.of(
      "--correlation_interval", "--correlation-interval", "--save_best_checkpoint", "--save-best", "--restore_from_checkpoint", "--restore",
      "--monitor_resources_used", "--monitor", "-g", "--gpu");
  /** For each command, the original's options with their names here. */
  private static final Map<String, Map<String, String>> ALIASES = Map.of(
      "init", Map.of("--utarg_file", "--targets", "-u", "--targets", "--spikerate_file", "--rates", "-s", "--rates"),
      "train", TRAINING,
      "test", Map.of("--ineurons_to_test", "--neurons", "--restore_from_checkpoint", "--restore", "-g", "--gpu"),
      "plot", Map.of("--ineurons_to_plot", "--neurons"));

  private OriginalUsage() {}

  /** Replaces the original's names of options. After {@code init -t}, a vector means tasks, as there, and a number means threads. */
  static String[] withOwnOptions(String[] args) {
    String command = Arrays.stream(args).filter(word -> !word.startsWith("-")).findFirst().orElse("");
    Map<String, String> aliases = ALIASES.getOrDefault(command, Map.of());
    String[] own = args.clone();
    for (int i = 0; i < args.length && !args[i].equals("--"); i++) {
      String name = args[i].split("=", 2)[0];
      if (command.equals("init") && args[i].equals("-t") && i + 1 < args.length && args[i + 1].matches(".*[\\[:].*")) {
        own[i] = "--itasks";
      } else if (aliases.containsKey(name)) {
        own[i] = aliases.get(name) + args[i].substring(name.length());
      }
    }
    return own;
  }

  /** What to say in place of an error about an argument that is a directory of TrainSpikingNet.jl; empty for other errors. */
  static Optional<String> advice(CommandLine root, String error) {
    ParseResult parsed = root.getParseResult();
    if (parsed == null || !parsed.hasSubcommand() || Set.of("import", "inspect").contains(parsed.subcommand().commandSpec().name())) {
      return Optional.empty();
    }
    return parsed.subcommand().matchedPositionals().stream()
        .flatMap(argument -> argument.originalStringValues().stream())
        .filter(error::contains)
        .flatMap(name -> ImportJob.sourceAt(Path.of(name)).stream())
        .findFirst()
        .map(directory -> directory + ": is a directory of TrainSpikingNet.jl; import it first: " + InspectOutput.importCommand(directory));
  }
}
