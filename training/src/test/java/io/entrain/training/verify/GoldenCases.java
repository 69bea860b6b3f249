package io.entrain.training.verify;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The case files among the test resources of the engine. They were written in double precision by an independent program; its static
 * network agrees with Brian2 spike for spike. The cases {@code rows-*} expect the results of two others with {@code PCompute = rows}.
 */
final class GoldenCases {
  private GoldenCases() {}

  static List<String> names() {
    return Stream.concat(inDoublePrecision().stream(), Stream.of("p-float16", "p-int16")).toList();
  }

  /** Cases whose P, if they have one, is in double precision. */
  static List<String> inDoublePrecision() {
    return List.of(
        "benchmark-frozen",
        "feedforward-lx",
        "glif1",
        "glif2",
        "glif3",
        "glif4",
        "glif5",
        "init-pass",
        "k0-ragged-nan",
        "learn-every-10",
        "learn-every-20",
        "lif-k0-noise-voltage",
        "lif-static-plastic",
        "noise-current",
        "ragged-plastic",
        "refrac-2ms-hetero",
        "ricciardi",
        "rows-ragged-plastic",
        "rows-two-tasks",
        "small-compute",
        "tau-plas-vector",
        "test-trial",
        "two-tasks-two-loops");
  }

  static Path file(String name) {
    return Path.of("../engine/src/test/resources/golden", name + ".h5");
  }
}
