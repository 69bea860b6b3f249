package io.entrain.training.checkpoint;

import io.entrain.engine.linalg.RealArray;
import io.entrain.files.DamagedFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the rows of all neurons in ascending order from a list of files. Keeps only one row in memory and one file open. */
final class RowSource implements AutoCloseable {
  private final Path directory;
  private final Iterator<NeuronFile> files;
  private final String table;
  private final RowBuffer buffer;
  private @Nullable LearnedFile open;

  /**
   * @param files files in ascending order of neurons
   */
  RowSource(Path directory, List<NeuronFile> files, String table, RowBuffer buffer) {
    this.directory = directory;
    this.files = files.iterator();
    this.table = table;
    this.buffer = buffer;
  }

  /**
   * Reads the row of a neuron. The array is only valid until the next call. Must be called in ascending order of neurons.
   *
   * @throws DamagedFileException if no file contains the neuron
   */
  RealArray row(int neuron) {
    while ((open == null || neuron >= open.neurons().to()) && files.hasNext()) {
      close();
      open = LearnedFile.open(directory.resolve(files.next().name()), table);
    }
    if (open == null || !open.neurons().contains(neuron)) {
      throw new DamagedFileException(
          directory, "no file contains " + table + " of neuron " + (neuron + 1), "the manifest must list one");
    }
    RealArray row = buffer.of(Math.toIntExact(open.length(neuron)));
    open.read(neuron, row);
    return row;
  }

  @Override
  public void close() {
    if (open != null) {
      open.close();
    }
  }
}
