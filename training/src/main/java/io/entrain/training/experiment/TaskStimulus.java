package io.entrain.training.experiment;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.engine.simulation.StimulusSource;
import io.entrain.input.GradualStimulus;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.training.checkpoint.ExperimentDigest;
import java.util.Arrays;
import java.util.List;

/** The external stimulus of a task for the neurons that a process simulates. Both forms have the same values. */
public sealed interface TaskStimulus extends StimulusSource {
  /** Number of rows in memory of a stimulus that is not stored, a multiple of 4. With more rows, they leave the caches before their use. */
  int DRAWN_ROWS = 8;

  /** Digest of all values; {@code firstRow} is the number of rows of earlier tasks. */
  long digest(long firstRow);

  /** A stimulus in memory, with one row for each step. */
  record Stored(NeuronTable table) implements TaskStimulus {
    @Override
    public StimulusRows rows(NeuronRange range) {
      return StimulusRows.of(table, range);
    }

    @Override
    public long digest(long firstRow) {
      return ExperimentDigest.of(firstRow, table);
    }
  }

  /**
   * A stimulus that is drawn again in each trial, because it is too large to be kept in memory.
   *
   * @param neurons neurons that the process simulates
   * @param count number of rows
   */
  record Drawn(GradualStimulus generator, int task, NeuronRange neurons, int count, Precision precision) implements TaskStimulus {
    /** Number of neurons that one thread draws at a time. */
    private static final int BLOCK_NEURONS = 1024;

    @Override
    public StimulusRows rows(NeuronRange range) {
      return new DrawnRows(this, range);
    }

    @Override
    public long digest(long firstRow) {
      List<NeuronRange> ranges = blocks();
      return Parallel.sum(ranges.size(), part -> {
        NeuronRange range = ranges.get(part);
        StimulusRows rows = rows(range);
        long sum = 0;
        for (int row = 0; row < count; row++) {
          sum += ExperimentDigest.ofRow(firstRow + row, range.from(), rows.row(row));
        }
        return sum;
      });
    }

    /** Size of all values. */
    long bytes() {
      return (long) count * neurons.size() * precision.bytes();
    }

    /** Draws all values, with several threads. */
    NeuronTable table() {
      RealArray[] table = Parallel.map(count, _ -> RealArray.allocate(precision, neurons.size())).toArray(RealArray[]::new);
      List<NeuronRange> ranges = blocks();
      Parallel.forEach(ranges.size(), part -> {
        StimulusRows rows = rows(ranges.get(part));
        for (int row = 0; row < count; row++) {
          table[row].copyFrom(rows.row(row), ranges.get(part).from() - neurons.from());
        }
      });
      return new NeuronTable(neurons, table);
    }

    private List<NeuronRange> blocks() {
      return neurons.split(Math.ceilDiv(neurons.size(), BLOCK_NEURONS));
    }
  }

  /** Draws a few rows at a time. */
  final class DrawnRows implements StimulusRows {
    private final Drawn source;
    private final GradualStimulus.Drawing drawing;
    private final RealArray[] rows;
    private int first;
    private int end;

    DrawnRows(Drawn source, NeuronRange range) {
      this.source = source;
      drawing = source.generator.begin(source.task, range);
      rows = new RealArray[Math.min(DRAWN_ROWS, source.count)];
      for (int i = 0; i < rows.length; i++) {
        rows[i] = RealArray.allocate(source.precision, range.size());
      }
    }

    @Override
    public RealArray row(int row) {
      while (row >= end) {
        first = end;
        end = Math.min(end + DRAWN_ROWS, source.count);
        drawing.next(end - first == rows.length ? rows : Arrays.copyOf(rows, end - first));
      }
      return rows[row - first];
    }

    @Override
    public Object source() {
      return source;
    }

    @Override
    public int column() {
      return 0;
    }
  }
}
