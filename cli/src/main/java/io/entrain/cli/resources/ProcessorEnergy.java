package io.entrain.cli.resources;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Reads the energy counters (RAPL) that Linux offers for processors of Intel and AMD. They cover the processor packages, with all programs
 * that run on them, but not memory modules and disks.
 */
final class ProcessorEnergy {
  /** Where Linux shows the counters. */
  static final Path LINUX = Path.of("/sys/class/powercap");

  private static final double JOULES = 1e-6;

  private final List<Counter> counters;
  private final String problem;

  private ProcessorEnergy(List<Counter> counters, String problem) {
    this.counters = List.copyOf(counters);
    this.problem = problem;
  }

  /** Finds the counters in a folder, one for each processor package. */
  static ProcessorEnergy find(Path folder) {
    List<Counter> counters = new ArrayList<>();
    try (DirectoryStream<Path> zones = Files.newDirectoryStream(folder, "intel-rapl:?")) {
      for (Path zone : zones) {
        if (text(zone.resolve("name")).startsWith("package")) {
          counters.add(new Counter(zone.resolve("energy_uj"), Long.parseLong(text(zone.resolve("max_energy_range_uj")))));
        }
      }
    } catch (IOException | NumberFormatException _) {
      counters.clear();
    }
    if (counters.isEmpty()) {
      return new ProcessorEnergy(counters, "this machine shows no energy counters (RAPL)");
    }
    return counters.stream().allMatch(counter -> Files.isReadable(counter.file))
        ? new ProcessorEnergy(counters, "")
        : new ProcessorEnergy(List.of(), "only root may read " + counters.getFirst().file);
  }

  /** Why the power cannot be measured; empty if it can. */
  String problem() {
    return problem;
  }

  /** Energy since the last call, J; empty at the first call, and if it cannot be measured. */
  OptionalDouble joules() {
    boolean complete = !counters.isEmpty();
    double sum = 0;
    for (Counter counter : counters) {
      OptionalDouble used = counter.used();
      complete &= used.isPresent();
      sum += used.orElse(0);
    }
    return complete ? OptionalDouble.of(sum) : OptionalDouble.empty();
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.US_ASCII).strip();
  }

  /** The counter of a package, in microjoules. It starts again from 0 after {@code largest}. */
  private static final class Counter {
    private final Path file;
    private final long largest;
    private OptionalDouble last = OptionalDouble.empty();

    Counter(Path file, long largest) {
      this.file = file;
      this.largest = largest;
    }

    /** Energy since the last call, J. */
    OptionalDouble used() {
      OptionalDouble before = last;
      try {
        last = OptionalDouble.of((double) Long.parseLong(text(file)));
      } catch (IOException | NumberFormatException _) {
        last = OptionalDouble.empty();
      }
      if (before.isEmpty() || last.isEmpty()) {
        return OptionalDouble.empty();
      }
      double difference = last.getAsDouble() - before.getAsDouble();
      return OptionalDouble.of(JOULES * (difference < 0 ? difference + largest : difference));
    }
  }
}
