package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.DataFileException;
import io.entrain.files.DerivedFiles;
import io.entrain.hdf5.Hdf5File;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.metrics.Validation;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LearningCurveFileTest {
  private static final LoopSummary MEASURED = new LoopSummary(1, 0, 0.1 + 0.2, 4.6, TaskCorrelations.single(0.25), 3, -2L);
  private static final LoopSummary NOT_MEASURED = new LoopSummary(2, 0, 1e-5, 5, TaskCorrelations.single(0.25), -1, 0x1234L);
  private static final LoopSummary WITHOUT_ANY_CORRELATION = new LoopSummary(3, 0, 2, 0, TaskCorrelations.single(Double.NaN), 16, 7L);

  @TempDir
  Path directory;

  @Test
  void shouldWriteALongCurveToHdf5OnlyWhenItHasGrownByATenthAndAtTheEnd() {
    int length = LearningCurveFile.MAX_ROWS_SAVED_ALWAYS;
    try (LearningCurveFile curve = LearningCurveFile.open(directory, 0, "d1")) {
      for (int loop = 1; loop <= length + length / 10 + 1; loop++) {
        curve.append(ofTwoTasks(loop, 0, TaskCorrelations.none(2), 0));
        if (loop == length || loop == length + 1 || loop >= length + length / 10) {
          curve.save();
          assertThat(loopsInHdf5()).hasSize(loop <= length + 1 ? length : length + length / 10);
        }
      }
    }
    assertThat(loopsInHdf5()).hasSize(length + length / 10 + 1);
  }

  @Test
  void shouldKeepNoLoopInMemory() {
    try (LearningCurveFile curve = LearningCurveFile.open(directory, 0, "d1")) {
      LoopSummary loop = ofTwoTasks(1, 0, TaskCorrelations.none(2), 0);
      WeakReference<LoopSummary> appended = new WeakReference<>(loop);
      curve.append(loop);
      loop = ofTwoTasks(2, 0, TaskCorrelations.none(2), 0);
      curve.append(loop);
      System.gc();
      assertThat(appended.get()).isNull();
    }
  }

  @Test
  void shouldOnlyWarnIfTheTableWasShortenedDuringTheTraining() throws IOException {
    List<String> warnings = new ArrayList<>();
    try (LearningCurveFile curve = LearningCurveFile.open(directory, 0, "d1", new DerivedFiles(warnings::add))) {
      curve.append(MEASURED);
      Files.writeString(directory.resolve(LearningCurveFile.CSV), LearningCurveCsv.headerLine(1, LearningCurveCsv.ValidationColumns.NONE));
    }
    assertThat(warnings).singleElement().asString().contains("was changed by another program");
  }

  @Test
  void shouldReadBackAllLoops() {
    write(0, MEASURED, NOT_MEASURED, WITHOUT_ANY_CORRELATION);
    assertThat(LearningCurveFile.read(directory)).containsExactly(MEASURED, NOT_MEASURED, WITHOUT_ANY_CORRELATION);
  }

  @Test
  void shouldAddColumnsWithTheFirstValidation() throws IOException {
    Validation.Measure measure = new Validation.Measure(0.5, 0.1 + 0.2, 0.25, 1.0 / 3);
    Validation validation = new Validation(measure, new Validation.Measure(0.75, 0.5, 0.5, 0.5), measure);
    LoopSummary validated = new LoopSummary(4, 1, 1, 5, TaskCorrelations.none(2).with(1, 0.5), 0, 1, validation);
    LoopSummary before = ofTwoTasks(3, 1, TaskCorrelations.none(2).with(1, 0.5), 0);
    write(0, before, validated);
    assertThat(LearningCurveFile.read(directory)).containsExactly(before, validated);
    assertThat(Files.readAllLines(directory.resolve("learning-curve.csv")).getFirst())
        .endsWith(
            ",correlation_task2,validation_trial,validation_trial_lower_quartile,validation_trial_median,"
                + "validation_trial_upper_quartile,validation_mean,validation_mean_lower_quartile,validation_mean_median,"
                + "validation_mean_upper_quartile,validation_explained,validation_explained_lower_quartile,validation_explained_median,"
                + "validation_explained_upper_quartile");
    try (Hdf5File file = Hdf5File.open(directory.resolve(LearningCurveFile.HDF5))) {
      assertThat(file.doubles("validation_mean")).containsExactly(Double.NaN, 0.75);
    }
    write(4, ofTwoTasks(5, 0, TaskCorrelations.none(2), 0));
    assertThat(LearningCurveFile.read(directory)).hasSize(3).contains(validated);
  }

  /** Directories of releases before 9c1aea20 have no parameter {@code learning}. Their explained variance had another definition. */
  @Test
  void shouldNotCompareExplainedVariancesOfTwoDefinitions() throws IOException {
    Validation.Measure measure = new Validation.Measure(0.5, 0.25, 0.5, 0.75);
    LoopSummary first = new LoopSummary(1, 0, 1, 5, TaskCorrelations.single(0.5), 0, 1, new Validation(measure, measure, measure));
    write(0, first);
    assertThat(LearningCurveFile.read(directory).getFirst().validatedScore(4)).isEqualTo(0.5);

    Files.writeString(directory.resolve("param.json"), "{ \"dt\" : \"0.1 ms\" }");
    assertThat(LearningCurveFile.read(directory).getFirst().validatedScore(4)).isNaN();
    assertThat(LearningCurveFile.read(directory).getFirst().validatedScore(1)).isEqualTo(0.5);
    LoopSummary second = new LoopSummary(2, 0, 1, 5, TaskCorrelations.single(0.5), 0, 1, new Validation(measure, measure, measure));
    write(1, second);
    assertThat(LearningCurveFile.read(directory)).extracting(loop -> loop.validatedScore(4)).containsExactly(Double.NaN, 0.5);
    assertThat(Files.readAllLines(directory.resolve("learning-curve-earlier.csv")).getLast()).endsWith(",0.5,0.25,0.5,0.75");
  }

  @Test
  void shouldUseOnlyTheExplainedVariancesThatAreMarkedWithThePresentDefinition() throws IOException {
    Validation.Measure measure = new Validation.Measure(0.5, 0.25, 0.5, 0.75);
    Validation validation = new Validation(measure, measure, measure);
    write(
        0, new LoopSummary(1, 0, 1, 5, TaskCorrelations.single(0.5), 0, 1, validation),
        new LoopSummary(2, 0, 1, 5, TaskCorrelations.single(0.5), 0, 1, validation));
    Path table = directory.resolve(LearningCurveFile.CSV);
    List<String> lines = Files.readAllLines(table);
    Files.write(table, List.of(lines.get(0) + ",validation_definition", lines.get(1) + ",1", lines.get(2) + ",2"));
    Files.writeString(directory.resolve("param.json"), "{ \"dt\" : \"0.1 ms\" }");
    assertThat(LearningCurveFile.read(directory)).extracting(loop -> loop.validatedScore(4)).containsExactly(Double.NaN, 0.5);
  }

  @Test
  void shouldWarnOnceAndContinueIfTheHdf5FileCannotBeReplaced() throws IOException {
    List<String> warnings = new ArrayList<>();
    try (LearningCurveFile curve = LearningCurveFile.open(directory, 0, "0123456789abcdef", new DerivedFiles(warnings::add))) {
      Files.createDirectories(directory.resolve(LearningCurveFile.HDF5).resolve("obstacle"));
      curve.append(MEASURED);
      curve.save();
      curve.append(NOT_MEASURED);
    }
    assertThat(warnings).singleElement().asString().contains("learning-curve.h5: cannot be written");
    assertThat(LearningCurveFile.read(directory)).containsExactly(MEASURED, NOT_MEASURED);
  }

  @Test
  void shouldContinueWithTheLoopsOfAPendingTable() throws IOException {
    write(0, MEASURED, NOT_MEASURED);
    String both = Files.readString(directory.resolve(LearningCurveFile.CSV));
    write(0, MEASURED);
    Path pending = Files.writeString(directory.resolve(LearningCurveFile.PENDING_CSV), both);
    write(2, WITHOUT_ANY_CORRELATION);
    assertThat(pending).doesNotExist();
    assertThat(LearningCurveFile.read(directory)).containsExactly(MEASURED, NOT_MEASURED, WITHOUT_ANY_CORRELATION);
  }

  @Test
  void shouldBeEmptyBeforeTraining() {
    assertThat(LearningCurveFile.read(directory)).isEmpty();
  }

  @Test
  void shouldCountTasksFromOneAndWriteEmptyFieldsForMissingMeasurements() throws IOException {
    write(0, NOT_MEASURED);
    assertThat(Files.readString(directory.resolve("learning-curve.csv")))
        .isEqualTo("loop,task,elapsed_s,rate_hz,correlation,nan_neurons,digest\r\n2,1,1.0E-5,5.0,,,0000000000001234\r\n");
  }

  private static LoopSummary ofTwoTasks(int loop, int task, TaskCorrelations correlations, int nanNeurons) {
    return new LoopSummary(loop, task, 1, 5, correlations, nanNeurons, 0x12L);
  }

  @Test
  void shouldShowTheLastCorrelationOfEachTask() throws IOException {
    TaskCorrelations first = TaskCorrelations.none(2).with(1, 0.25);
    LoopSummary[] loops =
        {ofTwoTasks(1, 1, first, 0), ofTwoTasks(2, 0, first.with(0, 0.5), 0), ofTwoTasks(3, 1, first.with(0, 0.5), -1)};
    write(0, loops);
    assertThat(Files.readAllLines(directory.resolve("learning-curve.csv")))
        .containsExactly(
            "loop,task,elapsed_s,rate_hz,correlation,nan_neurons,digest,correlation_task1,correlation_task2",
            "1,2,1.0,5.0,0.25,0,0000000000000012,,0.25",
            "2,1,1.0,5.0,0.5,0,0000000000000012,0.5,0.25",
            "3,2,1.0,5.0,,,0000000000000012,0.5,0.25");
    assertThat(LearningCurveFile.read(directory)).containsExactly(loops);
    try (Hdf5File file = Hdf5File.open(directory.resolve(LearningCurveFile.HDF5))) {
      assertThat(file.ints("task")).containsExactly(1, 0, 1);
      assertThat(file.shape("task_correlation")).containsExactly(3, 2);
      assertThat(file.doubles("task_correlation")).containsExactly(Double.NaN, 0.25, 0.5, 0.25, 0.5, 0.25);
    }
  }

  /** Earlier releases wrote no columns for the tasks. */
  @Test
  void shouldContinueATableWithoutColumnsForTheTasks() throws IOException {
    Files.writeString(
        directory.resolve("learning-curve.csv"),
        "loop,task,elapsed_s,rate_hz,correlation,nan_neurons,digest\r\n1,2,1.0,5.0,0.25,0,12\r\n2,1,1.0,5.0,0.5,0,12\r\n");
    write(2, ofTwoTasks(3, 1, new TaskCorrelations(List.of(0.5, 0.75)), 0));
    assertThat(LearningCurveFile.read(directory)).extracting(LoopSummary::correlations)
        .extracting(TaskCorrelations::last)
        .containsExactly(List.of(Double.NaN, 0.25), List.of(0.5, 0.25), List.of(0.5, 0.75));
  }

  @Test
  void shouldContinueAfterTheLastLoop() {
    write(0, MEASURED);
    write(1, NOT_MEASURED);
    assertThat(LearningCurveFile.read(directory)).containsExactly(MEASURED, NOT_MEASURED);
  }

  @Test
  void shouldRemoveLoopsAfterTheRestoredOneWhenALoopIsAppended() {
    write(0, MEASURED, NOT_MEASURED, WITHOUT_ANY_CORRELATION);
    try (LearningCurveFile curve = LearningCurveFile.open(directory, 1, "d1")) {
      curve.append(NOT_MEASURED);
      assertThat(LearningCurveFile.read(directory)).containsExactly(MEASURED, NOT_MEASURED);
    }
    assertThat(loopsInHdf5()).containsExactly(1, 2);
  }

  @Test
  void shouldKeepAnEarlierRunUntilALoopIsAppended() {
    write(0, MEASURED, NOT_MEASURED);
    write(0);
    assertThat(LearningCurveFile.read(directory)).containsExactly(MEASURED, NOT_MEASURED);
    assertThat(loopsInHdf5()).containsExactly(1, 2);
  }

  @Test
  void shouldLetReadersSeeALoopAsSoonAsItIsAppended() {
    try (LearningCurveFile curve = LearningCurveFile.open(directory, 0, "d1")) {
      curve.append(MEASURED);
      assertThat(LearningCurveFile.read(directory)).containsExactly(MEASURED);
    }
  }

  @Test
  void shouldIgnoreAnIncompleteLastLine() throws IOException {
    write(0, MEASURED);
    Files.writeString(directory.resolve(LearningCurveFile.CSV), "2,1,0.5,4.", StandardOpenOption.APPEND);
    assertThat(LearningCurveFile.read(directory)).containsExactly(MEASURED);
    write(2, WITHOUT_ANY_CORRELATION);
    assertThat(LearningCurveFile.read(directory)).containsExactly(MEASURED, WITHOUT_ANY_CORRELATION);
  }

  @Test
  void shouldNameAnInvalidLine() throws IOException {
    write(0, MEASURED);
    Files.writeString(directory.resolve(LearningCurveFile.CSV), "2;1;0,5\r\n", StandardOpenOption.APPEND);
    assertThatThrownBy(() -> LearningCurveFile.open(directory, 2, "d1"))
        .isInstanceOf(DataFileException.class)
        .hasMessageContaining("learning-curve.csv: line 3: must have 7 fields");
  }

  @Test
  void shouldRefuseATableWithAnotherHeader() throws IOException {
    Files.writeString(directory.resolve(LearningCurveFile.CSV), "time,volts\r\n1,2\r\n");
    assertThatThrownBy(() -> LearningCurveFile.read(directory)).isInstanceOf(DataFileException.class).hasMessageContaining("line 1");
  }

  @Test
  void shouldRefuseALoopThatIsOutOfOrder() {
    try (LearningCurveFile curve = LearningCurveFile.open(directory, 0, "d1")) {
      curve.append(NOT_MEASURED);
      assertThatThrownBy(() -> curve.append(MEASURED)).isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void shouldWriteTheSameNumbersToHdf5() {
    write(0, MEASURED, NOT_MEASURED);
    try (Hdf5File file = Hdf5File.open(directory.resolve(LearningCurveFile.HDF5))) {
      assertThat(file.header().parametersDigest()).isEqualTo("d1");
      assertThat(file.doubles("elapsed_s")).containsExactly(0.1 + 0.2, 1e-5);
      assertThat(file.doubles("correlation")).containsExactly(0.25, Double.NaN);
      assertThat(file.ints("nan_neurons")).containsExactly(3, -1);
      assertThat(file.longs("digest")).containsExactly(-2L, 0x1234L);
      assertThat(file.textAttribute("rate_hz", "unit")).isEqualTo("Hz");
    }
  }

  private int[] loopsInHdf5() {
    try (Hdf5File file = Hdf5File.open(directory.resolve(LearningCurveFile.HDF5))) {
      return file.ints("loop");
    }
  }

  private void write(int restoredLoop, LoopSummary... loops) {
    try (LearningCurveFile curve = LearningCurveFile.open(directory, restoredLoop, "d1")) {
      List.of(loops).forEach(curve::append);
    }
  }
}
