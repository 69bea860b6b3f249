package io.entrain.training.metrics;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.NeuronRole;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.AtomicFile;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.SpikeDatasets;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.metrics.SpikeLog.Chunk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Writes the spikes of a test to a file: time and neuron of each spike, in order of time, then neuron. The trials follow each other on one
 * time axis, task by task: trial k of task t is number {@code t * trials + k}, as in {@code test.h5}. Needs little memory, however many
 * spikes there are.
 */
public final class SpikeFile {
  /** The attribute of a file in which pairs of trials have opposite trial currents. */
  public static final String ANTITHETIC = "antithetic";

  private final SpikeLog log;
  private final Origin origin;
  private final List<Chunk> chunks;
  private final long[] offsets;
  private final double[] starts;
  private final int[] tasks;

  /**
   * Where spikes come from.
   *
   * @param parametersDigest digest of the parameters
   * @param weights the weights that were tested
   * @param trials number of trials of each task
   * @param stimOffMs end of the stimulus in each trial
   * @param balances excitation and inhibition in each task
   * @param antithetic whether pairs of trials have opposite trial currents
   */
  public record Origin(
      String parametersDigest, WeightsId weights, int trials, double stimOffMs, List<InputBalance> balances, RecordedUnits units,
      boolean antithetic) {}

  /**
   * What is known of the neurons and tasks, which an NWB file names.
   *
   * @param conditions name of each task; none if they are not known
   */
  public record Labels(AttributeTable neurons, List<String> conditions) {}

  private SpikeFile(SpikeLog log, Origin origin) {
    this.log = log;
    this.origin = origin;
    chunks = log.chunks();
    offsets = log.offsets();
    starts = Vectors.of(log.trials(), log::startMs);
    tasks = IntStream.range(0, log.trials()).map(trial -> trial / origin.trials()).toArray();
  }

  /**
   * Writes the file. Replaces an existing one.
   *
   * @param log spikes of all trials
   * @param labels called only for formats that have them
   * @throws io.entrain.files.DataFileException if it cannot be written; an existing file is then unchanged
   */
  public static void write(Path file, SpikeFormat format, SpikeLog log, Origin origin, Supplier<Labels> labels) {
    SpikeFile content = new SpikeFile(log, origin);
    switch (format) {
      case SONATA -> content.sonata().write(file);
      case NPZ -> content.writeNpz(file);
      case NWB -> new NwbUnits(log).addTo(content.header(), content.tasks, labels.get()).write(file);
    }
  }

  private long spikes() {
    return offsets[offsets.length - 1];
  }

  private Hdf5Writer header() {
    Hdf5Writer writer = origin.weights().addTo(new Hdf5Writer(FileHeader.current(origin.parametersDigest())).compressed())
        .attribute("/", SpikeDatasets.COUNT, log.chosen().length)
        .attribute("/", "trials", origin.trials())
        .attribute("/", "tasks", origin.balances().size())
        .attribute("/", "stim_off_ms", origin.stimOffMs());
    return origin.antithetic() ? writer.attribute("/", ANTITHETIC, 1) : writer;
  }

  private Hdf5Writer sonata() {
    double[] stops = IntStream.rangeClosed(1, log.trials()).mapToDouble(log::startMs).toArray();
    Hdf5Writer writer = header();
    InputBalance.write(writer, origin.balances());
    origin.units().roles().ifPresent(roles -> writer.texts(NeuronRole.COLUMN, roles));
    return new SpikeDatasets(offsets, starts, stops, tasks)
        .addTo(writer, chunks.size(), i -> log.timesMs(chunks.get(i)), i -> widened(log.neurons(chunks.get(i))));
  }

  private static long[] widened(int[] numbers) {
    long[] wide = new long[numbers.length];
    for (int i = 0; i < wide.length; i++) {
      wide[i] = numbers[i];
    }
    return wide;
  }

  private void writeNpz(Path file) {
    AtomicFile.write(file, channel -> {
      NpzWriter npz = new NpzWriter(channel);
      npz.begin("timestamps", ElementType.FLOAT64, spikes());
      for (Chunk chunk : chunks) {
        npz.put(log.timesMs(chunk));
      }
      npz.begin("node_ids", ElementType.INT32, spikes());
      for (Chunk chunk : chunks) {
        npz.put(log.neurons(chunk));
      }
      npz.begin("offsets", ElementType.INT64, offsets.length);
      npz.put(offsets);
      npz.begin("start", ElementType.FLOAT64, starts.length);
      npz.put(starts);
      npz.begin("task", ElementType.INT32, tasks.length);
      npz.put(tasks);
      Optional<List<String>> roles = origin.units().roles();
      if (roles.isPresent()) {
        npz.texts(NeuronRole.COLUMN, roles.get());
      }
      npz.finish();
    });
  }
}
