package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.experiment.ProgressListener;
import io.entrain.initialisation.InitOptions;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trains the networks of the folder {@code examples} for a short time. {@link ExamplePluginsIT} tests the plugins one by one. */
class ExamplesIT {
  private static final Path EXAMPLES = Path.of("../examples");
  private static final int LOOPS = 16;

  @TempDir
  Path directory;

  @ParameterizedTest
  @CsvSource({
    "glif, 1, cell_model = glif1",
    "glif, 1, cell_model = glif2",
    "glif, 1, cell_model = glif3",
    "glif, 1, cell_model = glif4",
    "glif, 1, ''",
    "feedforward, 1, ''",
    "two-tasks, 2, ''",
    "small, 1, penlambda = 0.2",
    "int16, 1, penlambda = 0.15",
    "plugins, 1, ''",
  })
  @Tag("slow")
  void shouldLearn(String example, int tasks, String more) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(EXAMPLES.resolve(example), "*.{java,conf}")) {
      for (Path file : files) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
    Path parameters = directory.resolve(ConfigLoader.FILE_NAME);
    Files.writeString(parameters, "\ntrain_duration = 300 ms\npenlambda = 0.05\n" + more, StandardOpenOption.APPEND);
    LocalExperiment network = LocalExperiment.open(directory);
    network.init(new InitOptions(tasks, null, 1), ProgressListener.NONE);
    List<LoopSummary> loops = network.train(TrainOptions.ofLoops(LOOPS), 1, new TrainingListener() {});
    assertThat(loops).allSatisfy(loop -> assertThat(loop.rateHz()).isBetween(1.0, 50.0));
    assertThat(correlation(loops.subList(LOOPS - 4, LOOPS))).isGreaterThan(correlation(loops.subList(0, 4)) + 0.2);
    assertThat(loops.stream().map(LoopSummary::task).distinct()).hasSize(tasks);
  }

  private static double correlation(List<LoopSummary> loops) {
    return loops.stream().mapToDouble(LoopSummary::correlation).average().orElseThrow();
  }

  @Test
  void shouldListEveryExample() throws IOException {
    String list = Files.readString(EXAMPLES.resolve("README.md"));
    try (Stream<Path> folders = Files.list(EXAMPLES).filter(Files::isDirectory)) {
      assertThat(folders).allSatisfy(folder -> assertThat(list).contains("](" + folder.getFileName() + ")"));
    }
  }
}
