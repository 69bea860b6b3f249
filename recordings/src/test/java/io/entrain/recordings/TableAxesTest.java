package io.entrain.recordings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.TargetSource.Activity;
import io.entrain.recordings.TargetSource.TimeAxis;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The arrays count from 0 in the order in which they are stored. */
class TableAxesTest {
  @TempDir
  Path folder;

  private Path array(String axes, long... shape) {
    double[] values = LongStream.range(0, Arrays.stream(shape).reduce(1, Math::multiplyExact)).asDoubleStream().toArray();
    Path file = folder.resolve("array.h5");
    new Hdf5Writer(FileHeader.current("")).doubles("p", values, shape).attribute("p", "axes", axes).write(file);
    return file;
  }

  private double[][][] currents(String axes, long... shape) {
    return CurrentTable.read(array(axes, shape)).values();
  }

  private TargetSource targets(String axes, long... shape) {
    return new TargetSource(
        new Activity.Currents(), List.of(array(axes, shape)), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  @Test
  void shouldArrangeCurrentsByTheNamesOfTheirAxes() {
    assertThat(currents("unit,time", 2, 3)).isEqualTo(new double[][][] {{{0, 3}, {1, 4}, {2, 5}}});
    assertThat(currents("channel,time", 2, 2)).isEqualTo(new double[][][] {{{0, 2}, {1, 3}}});
    assertThat(currents("x,y", 2, 2)).isEqualTo(new double[][][] {{{0, 1}, {2, 3}}});
    assertThat(currents("time", 2)).isEqualTo(new double[][][] {{{0}, {1}}});
    assertThat(currents("condition,neuron", 2, 2)).isEqualTo(new double[][][] {{{0, 1}}, {{2, 3}}});
    assertThat(currents("neuron,time,task", 2, 2, 2)).isEqualTo(new double[][][] {{{0, 4}, {2, 6}}, {{1, 5}, {3, 7}}});
  }

  @Test
  void shouldTakeTheTimeAxisOfTargetsFromItsName() {
    assertThat(RecordedTableReader.read(targets("unit,time", 3, 3), 3, 3).value(0, 1, 0)).isEqualTo(1);
    assertThat(RecordedTableReader.read(targets("condition,time,unit", 2, 3, 3), 3, 3).value(0, 1, 0)).isEqualTo(3);
    assertThat(TableSize.of(targets("time,unit", 3, 40))).isEqualTo(new TableSize(TimeAxis.FIRST, 3, 40));
  }

  @Test
  void shouldRefuseNamesThatCannotBeFollowed() {
    assertThatThrownBy(() -> currents("time,time", 2, 2)).hasMessageContaining("must name each axis once");
    assertThatThrownBy(() -> currents("time", 2, 2)).hasMessageContaining("must name each axis once");
    assertThatThrownBy(() -> TableSize.of(targets("time,unit,condition", 2, 2, 2))).hasMessageContaining("as its last two axes");
    assertThatThrownBy(() -> TableSize.of(targets("unit,time", 3, 3).along(TimeAxis.FIRST)))
        .hasMessageContaining("contradicts --time-axis");
  }
}
