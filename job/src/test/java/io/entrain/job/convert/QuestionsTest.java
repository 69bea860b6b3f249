package io.entrain.job.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.SyntheticSessions;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A question says what each of its commands does, and nothing else as a fact. */
class QuestionsTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final Path folder;
  private final SyntheticSessions data;
  private final ConvertOptions options;

  QuestionsTest(@TempDir Path folder) {
    this.folder = folder;
    data = new SyntheticSessions(folder);
    options = ConvertOptions.defaults().trials(data.table("trials", "start_time,stop_time,side", SyntheticSessions.trials(20, "left")));
  }

  private ConversionResult convert(Path source) {
    return Entrain.convert(source, folder.resolve("converted.h5"), options);
  }

  /** 400 bins of three units, under a name that says nothing. */
  private Path unnamed() {
    Path file = folder.resolve("bins.h5");
    double[][] bins = IntStream.range(0, 400).mapToObj(_ -> random.ints(3, 0, 3).asDoubleStream().toArray()).toArray(double[][]::new);
    new Hdf5Writer(FileHeader.current("")).array("X", bins).write(file);
    options.axes("time,unit");
    return file;
  }

  @Test
  void shouldTryDeconvolvedTracesWithTheOptionsOfTheCommand() {
    options.sourceBin(0.1).keepTrials("rows 1:15");
    assertThatThrownBy(() -> convert(unnamed())).hasMessageContainingAll(
        "--values counts gives 3 units, 15 trials", "--values deconvolved --mean-rate HZ gives 3 units, 15 trials, 0.5 s",
        "if HZ is 1.5", "\nif you choose --values deconvolved: ");
  }

  @Test
  void shouldCountTheTrialsOfTheTableIfAReadingCannotBeTried() {
    assertThatThrownBy(() -> convert(unnamed())).hasMessageContainingAll(
        "--source-bin WIDTH gives 3 units, 20 trials, 400 bins in all", "\nif you choose --values counts, --values rates: ");
  }

  @Test
  void shouldGiveOnlyTheFailureThatAllReadingsShare() {
    options.sourceBin(0.1).align("cue");
    assertThatThrownBy(() -> convert(unnamed())).hasMessageContaining("--align cue").hasMessageNotContaining("--values");
  }

  @Test
  void shouldReadAVectorOfSpikeTimesAsOneUnitAsItAdvises() {
    Path file = folder.resolve("neuron.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("spike_times", IntStream.range(0, 200).mapToDouble(i -> 0.0123 + i / 10.0).toArray())
        .write(file);
    assertThatThrownBy(() -> convert(file)).hasMessageContaining("--unit-id none");
    options.unitId("none");
    assertThat(convert(file).neurons().numbers("rate")).containsExactly(10);
  }

  /** A wide table with bins of 0.1 s. */
  private Path wide(IntUnaryOperator valueOfBin) {
    List<String> rows = IntStream.range(0, 400).mapToObj(
        bin -> bin / 10.0 + IntStream.range(0, 3).mapToObj(_ -> "," + valueOfBin.applyAsInt(bin)).collect(Collectors.joining())).toList();
    return data.table("wide", "time,Neuron1,Neuron2,Neuron3", rows);
  }

  @Test
  void shouldAskAboutWholeNumbersThatMayBeRates() {
    assertThatThrownBy(() -> convert(wide(_ -> random.nextInt(9)))).hasMessageContainingAll("whole Hz", "--values rates gives 3 units");
    assertThatThrownBy(() -> convert(wide(bin -> bin / 10 % 3))).hasMessageContaining("whole Hz");
  }

  @Test
  void shouldNotAskAboutWholeNumbersThatAreTooSmallAndNoisyForRates() {
    assertThat(convert(wide(_ -> random.nextInt(3) * random.nextInt(2))).neurons().rows()).isEqualTo(3);
  }
}
