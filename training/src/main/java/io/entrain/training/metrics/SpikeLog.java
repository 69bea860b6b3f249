package io.entrain.training.metrics;

import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.files.AtomicFile;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The spikes of chosen neurons in the trials of a test. They are collected in a temporary file, so the memory that is needed depends
 * neither on the number of trials nor on that of spikes. The file disappears when this object is closed, or when the process ends, even if
 * it is killed. Several trials may be recorded at the same time.
 */
public final class SpikeLog implements AutoCloseable {
  /** Number of spikes that are written at a time. */
  private static final int CHUNK = 1 << 16;

  private final Path target;
  private final FileChannel file;
  private final boolean[] chosen;
  private final int steps;
  private final double dtMs;
  private final List<List<Chunk>> chunks;
  private long end;

  /** Consecutive spikes of a trial: first their steps, then their neurons, as 32-bit numbers. */
  record Chunk(int trial, long position, int length) {}

  /**
   * Creates an empty log.
   *
   * @param target file that will contain the spikes; the temporary file is in the same directory
   * @param chosen for each neuron of the network, whether its spikes are recorded
   * @throws io.entrain.files.DataFileException if the temporary file cannot be created
   */
  public SpikeLog(Path target, int trials, boolean[] chosen, int steps, double dtMs) {
    this.target = target;
    this.chosen = chosen;
    this.steps = steps;
    this.dtMs = dtMs;
    chunks = IntStream.range(0, trials).<List<Chunk>>mapToObj(_ -> new ArrayList<>()).toList();
    try {
      Path directory = target.toAbsolutePath().getParent();
      Path temporary = Files.createTempFile(directory, "." + target.getFileName() + ".", ".spikes");
      file = FileChannel.open(temporary, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
  }

  /** Adds the spikes of a trial, which is counted from 0. */
  public void add(int trial, SimulatedSpikes spikes) {
    SimulatedSpikes kept = spikes.ofNeurons(chosen);
    for (int first = 0; first < kept.size(); first += CHUNK) {
      int length = Math.min(CHUNK, kept.size() - first);
      ByteBuffer bytes = ByteBuffer.allocate(2 * length * Integer.BYTES);
      bytes.asIntBuffer().put(kept.steps(), first, length).put(kept.neurons(), first, length);
      append(trial, length, bytes);
    }
  }

  private synchronized void append(int trial, int length, ByteBuffer bytes) {
    chunks.get(trial).add(new Chunk(trial, end, length));
    try {
      file.position(end);
      AtomicFile.writeFully(file, bytes);
      end = file.position();
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
  }

  /** For each neuron of the network, whether its spikes were recorded. */
  boolean[] chosen() {
    return chosen;
  }

  /** Number of the first spike of each trial, and the total number of spikes. */
  long[] offsets() {
    long[] offsets = new long[chunks.size() + 1];
    for (int trial = 0; trial < chunks.size(); trial++) {
      offsets[trial + 1] = offsets[trial] + chunks.get(trial).stream().mapToLong(Chunk::length).sum();
    }
    return offsets;
  }

  int trials() {
    return chunks.size();
  }

  /** All chunks: in order of trial, then step, then neuron. */
  List<Chunk> chunks() {
    return chunks.stream().flatMap(List::stream).toList();
  }

  /** Start of a trial, counted from 0, on the time axis on which the trials follow each other; ms. */
  double startMs(int trial) {
    return (long) trial * steps * dtMs;
  }

  /** The time of each spike of a chunk on this axis, ms. */
  double[] timesMs(Chunk chunk) {
    long before = (long) chunk.trial() * steps;
    int[] stepOfSpike = read(chunk, 0);
    double[] timesMs = new double[stepOfSpike.length];
    for (int i = 0; i < timesMs.length; i++) {
      timesMs[i] = (before + stepOfSpike[i]) * dtMs;
    }
    return timesMs;
  }

  /** The neuron of each spike of a chunk, from 0. */
  int[] neurons(Chunk chunk) {
    return read(chunk, chunk.length());
  }

  private int[] read(Chunk chunk, int from) {
    ByteBuffer bytes = ByteBuffer.allocate(chunk.length() * Integer.BYTES);
    long position = chunk.position() + (long) from * Integer.BYTES;
    try {
      while (bytes.hasRemaining() && file.read(bytes, position + bytes.position()) > 0) {
        // a single read may be partial
      }
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
    int[] numbers = new int[chunk.length()];
    bytes.flip().asIntBuffer().get(numbers);
    return numbers;
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
  }
}
