package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Memory and open files of nodes during a long test. Linux only. */
final class Resources {
  private static final String MEMORY = "VmRSS:";

  private final List<NodeProcess> nodes;
  private final List<Usage> measured = new ArrayList<>();

  Resources(List<NodeProcess> nodes) {
    this.nodes = nodes;
  }

  private record Usage(long kilobytes, long files) {}

  /** Measures the nodes that are running. */
  void measure() {
    for (NodeProcess node : nodes) {
      Path process = Path.of("/proc", Long.toString(node.pid()));
      try (Stream<Path> files = Files.list(process.resolve("fd")); Stream<String> status = Files.lines(process.resolve("status"))) {
        long kilobytes =
            status.filter(line -> line.startsWith(MEMORY)).mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).findFirst()
                .orElse(0);
        if (kilobytes > 0) {
          measured.add(new Usage(kilobytes, files.count()));
        }
      } catch (IOException _) {
        // the node has just ended
      }
    }
  }

  /** Checks that the nodes of the last third do not need more than those of the first third, apart from random differences. */
  void assertLevel() {
    int third = measured.size() / 3;
    Usage before = most(measured.subList(0, third));
    Usage after = most(measured.subList(measured.size() - third, measured.size()));
    System.out.printf("highest use in the first third: %s, in the last third: %s%n", before, after);
    assertThat(after.kilobytes()).isLessThan(before.kilobytes() * 5 / 4);
    assertThat(after.files()).isLessThan(before.files() * 5 / 4);
  }

  private static Usage most(List<Usage> some) {
    return new Usage(
        some.stream().map(Usage::kilobytes).max(Comparator.naturalOrder()).orElseThrow(),
        some.stream().map(Usage::files).max(Comparator.naturalOrder()).orElseThrow());
  }
}
