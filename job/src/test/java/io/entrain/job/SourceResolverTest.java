package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.recordings.FeedForwardSource;
import io.entrain.recordings.TableFile;
import io.entrain.recordings.TargetSource;
import io.entrain.request.InitSources;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceResolverTest {
  @TempDir
  Path directory;

  /** {@code args}: names of options, each followed by its value. */
  private static InitOptions options(Object... args) {
    return SourceResolver
        .resolve(InitSources.ofLines(IntStream.range(0, args.length / 2).mapToObj(i -> args[2 * i] + "=" + args[2 * i + 1]).toList()));
  }

  private static TargetSource source(Object... args) {
    return options(args).targets();
  }

  @Test
  void shouldReadAFileNameWithAComma() throws IOException {
    Path file = Files.createFile(directory.resolve("lick, left.h5"));
    assertThat(source("--rates", file).files()).containsExactly(file);
  }

  @Test
  void shouldReadFilesSeparatedByCommas() {
    assertThat(source("--targets", "left.h5,right.h5").files()).containsExactly(Path.of("left.h5"), Path.of("right.h5"));
  }

  @Test
  void shouldReadTheDatasetOfEachFileWithRatesOfFeedForwardNeurons() {
    FeedForwardSource source =
        options("--feedforward-rates", "a.h5:/left/rates,C:/b.h5", "--rows", "1:20", "--time-axis", "last").feedForwardRates();
    assertThat(source.files())
        .containsExactly(new TableFile(Path.of("a.h5"), Optional.of("/left/rates")), new TableFile(Path.of("C:/b.h5"), Optional.empty()));
    assertThat(source.rows()).contains(new TargetSource.Rows(1, 20));
    assertThat(source.timeAxis()).contains(TargetSource.TimeAxis.LAST);
  }

  @Test
  void shouldRefuseRowsWithoutFiles() {
    assertThat(source("--feedforward-rates", "a.h5", "--rows", "1:20")).isNull();
    assertThatThrownBy(() -> source("--rows", "1:20")).hasMessageStartingWith("`rows`: applies to ");
    assertThatThrownBy(() -> source("--feedforward-rates", "a.h5", "--dataset", "x")).hasMessageStartingWith("`dataset`: applies to ");
  }

  @Test
  void shouldAcceptTheOptionOnceForEachFile() throws IOException {
    Path file = Files.createFile(directory.resolve("a,b.h5"));
    assertThat(source("--rates", file, "--rates", "c.h5,d.h5").files()).containsExactly(file, Path.of("c.h5"), Path.of("d.h5"));
  }
}
