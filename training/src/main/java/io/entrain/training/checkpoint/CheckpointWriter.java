package io.entrain.training.checkpoint;

import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.NeuronRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Writes the data files of a part of a checkpoint: the plastic weights as a ragged table {@code wpWeightIn}, what belongs to their bounds
 * as a table {@code bounds}, and the lower triangles of P
 * as ragged tables {@code P}. P is divided into files of limited size, each with a contiguous range of neurons. Each file needs additional
 * memory for one large P or a few small ones, and a small buffer. Several threads write the files. If only one of them may copy rows at a
 * time, the others force earlier files to disk and compute their checksums.
 */
final class CheckpointWriter {
  static final String WEIGHTS = "wpWeightIn";
  static final String BOUNDS = "bounds";
  static final String COVARIANCE = "P";
  static final String HISTORY = "history";

  /** Dataset of a table with P: for each neuron, the row that has its P. Absent if each neuron has a row. */
  static final String STORED_ROW = "/stored_row";
  static final String LOOP = "loop";
  static final String FIRST_NEURON = "first_neuron";
  private static final String NEURONS = "neurons";

  /** Longest row of P that is copied together with those of the next neurons. */
  private static final int MAX_GROUPED_LENGTH = 1 << 14;

  private final Path directory;
  private final String parametersDigest;
  private final long fileBytes;

  /**
   * @param fileBytes maximum bytes of P per file; a single neuron may exceed it
   */
  CheckpointWriter(Path directory, String parametersDigest, long fileBytes) {
    this.directory = directory;
    this.parametersDigest = parametersDigest;
    this.fileBytes = fileBytes;
  }

  /**
   * Writes all files of a range of neurons. If this fails, deletes those that were already written.
   *
   * @param save see {@link CheckpointNames#stem}
   */
  CheckpointPart write(CheckpointId id, long save, NeuronRange range, LearnedState state) {
    boolean whole = id.epoch() == 0 && range.size() == state.neurons();
    String stem = CheckpointNames.stem(id, save, whole ? -1 : range.from());
    if (range.size() == 0) {
      return CheckpointPart.ofLoop(range, List.of(), List.of());
    }
    List<Hdf5Writer> writers = new ArrayList<>(List.of(weights(id.loop(), range, state)));
    for (int from = range.from(); from < range.to();) {
      NeuronRange inFile = new NeuronRange(from, endOfFile(state, new NeuronRange(from, range.to())));
      writers.add(covariance(id.loop(), inFile, state));
      from = inFile.to();
    }
    Lock rows = new ReentrantLock();
    Queue<StoredFile> written = new ConcurrentLinkedQueue<>();
    try {
      List<StoredFile> files = Parallel.map(writers.size(), index -> {
        Path path = directory.resolve(index == 0 ? CheckpointNames.weights(stem) : CheckpointNames.covariance(stem, index));
        writers.get(index).write(path, state.gainState().allowsConcurrentCopies() ? new ReentrantLock() : rows);
        StoredFile file = StoredFile.of(path);
        written.add(file);
        return file;
      });
      return CheckpointPart.ofLoop(range, List.of(files.getFirst()), List.copyOf(files.subList(1, files.size())));
    } catch (DataFileException e) {
      written.forEach(file -> deleteAfter(e, file));
      throw e;
    }
  }

  private Hdf5Writer weights(int loop, NeuronRange range, LearnedState state) {
    long[] offsets = new long[range.size() + 1];
    long[] boundOffsets = new long[range.size() + 1];
    for (int i = 0; i < range.size(); i++) {
      offsets[i + 1] = offsets[i] + state.inDegree(range.from() + i);
      boundOffsets[i + 1] = boundOffsets[i] + state.bounds().length(range.from() + i);
    }
    RowBuffer buffer = new RowBuffer(state.weights().precision());
    Hdf5Writer writer =
        header(loop, range)
            .ragged(WEIGHTS, ElementType.of(state.weights().precision()), offsets, i -> row(state.weights(), range.from() + i, buffer))
            .unit(WEIGHTS + "/values", "ms");
    return boundOffsets[range.size()] == 0
        ? writer
        : writer
            .ragged(BOUNDS, ElementType.of(state.weights().precision()), boundOffsets, i -> row(state.bounds(), range.from() + i, buffer))
            .attribute(BOUNDS, "layout", "one row per neuron: its weights before they are limited, ms, then their multipliers");
  }

  private Hdf5Writer covariance(int loop, NeuronRange range, LearnedState state) {
    int[] stored = storedRows(range, state);
    long[] offsets = new long[range.size() + 1];
    for (int i = 0; i < range.size(); i++) {
      offsets[i + 1] = offsets[i] + (stored[i] == i ? state.gainState().length(range.from() + i) : 0);
    }
    RowBuffer buffer = new RowBuffer(state.gainState().precision());
    String name = state.storesCovariance() ? COVARIANCE : HISTORY;
    String layout =
        state.storesCovariance()
            ? "one row per neuron: the lower triangle of its P, row by row"
            : "one row per neuron: the spike traces of its inputs in the last updates, oldest first";
    long longest = IntStream.range(0, range.size()).mapToLong(i -> offsets[i + 1] - offsets[i]).max().orElse(0);
    int together = longest <= MAX_GROUPED_LENGTH ? NeuronRange.LANES : 1;
    IntFunction<Object> rows = group -> {
      int from = group * together;
      int to = Math.min(range.size(), from + together);
      RealArray values = buffer.of(Math.toIntExact(offsets[to] - offsets[from]));
      state.gainState().copyAll(IntStream.range(from, to).filter(i -> stored[i] == i).map(i -> range.from() + i).toArray(), values);
      return values.array();
    };
    Hdf5Writer writer =
        header(loop, range)
            .ragged(name, ElementType.of(state.gainState().precision()), offsets, Math.ceilDiv(range.size(), together), rows)
            .attribute(name, "layout", layout);
    return IntStream.range(0, stored.length).allMatch(i -> stored[i] == i) ? writer : writer.ints(name + STORED_ROW, stored);
  }

  /** For each neuron of a file, the row that has its gain state: that of the first neuron in the file that shares it. */
  private static int[] storedRows(NeuronRange range, LearnedState state) {
    Map<Integer, Integer> rows = new HashMap<>();
    int[] stored = new int[range.size()];
    Arrays.setAll(stored, i -> rows.computeIfAbsent(state.gainState().firstEqual(range.from() + i), _ -> i));
    return stored;
  }

  private int endOfFile(LearnedState state, NeuronRange range) {
    long maxValues = fileBytes / state.gainState().precision().bytes();
    Set<Integer> stored = new HashSet<>();
    long used = 0;
    for (int neuron = range.from(); neuron < range.to(); neuron++) {
      used += stored.add(state.gainState().firstEqual(neuron)) ? state.gainState().length(neuron) : 0;
      if (used > maxValues && neuron > range.from()) {
        return neuron;
      }
    }
    return range.to();
  }

  private Hdf5Writer header(int loop, NeuronRange range) {
    return new Hdf5Writer(FileHeader.current(parametersDigest))
        .attribute("/", LOOP, loop)
        .attribute("/", FIRST_NEURON, range.from())
        .attribute("/", NEURONS, range.size());
  }

  private void deleteAfter(DataFileException failure, StoredFile file) {
    try {
      Files.deleteIfExists(directory.resolve(file.name()));
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private static Object row(LearnedRows rows, int neuron, RowBuffer buffer) {
    RealArray row = buffer.of(rows.length(neuron));
    rows.copy(neuron, row, 0);
    return row.array();
  }
}
