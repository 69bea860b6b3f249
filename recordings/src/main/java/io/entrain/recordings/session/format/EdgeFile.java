package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableReader;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.Sha256;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.EdgeList;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.rows.CsvRows;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.NamedArray;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the synapses of a network from a table with the columns {@code from}, {@code to} and, if weights are known, {@code weight}; or from
 * arrays of these names, in one group of a file. Neurons are numbered from 1. An array {@code shape} beside them says that they are the
 * elements of a matrix.
 */
public final class EdgeFile {
  private static final String NUMBERS = "with the numbers of neurons, from 1";

  private EdgeFile() {}

  /**
   * Reads a file.
   *
   * @throws DataFileException if it cannot be read, or if something else than a number stands where one is needed
   */
  public static EdgeList read(Path file) {
    try {
      return ArrayFiles.hasArrays(file) ? ArrayFiles.read(file, new ReadingLog(), EdgeFile::arrays) : table(file);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** Writes synapses to a folder, and returns the file. Its name follows from the content, so it replaces no other synapses. */
  public static Path save(EdgeList edges, Path folder) {
    int[] hashes = {Arrays.hashCode(edges.from()), Arrays.hashCode(edges.to()), Arrays.hashCode(edges.weights())};
    Path file = folder.resolve("wiring-" + Sha256.fingerprint(Arrays.toString(hashes)) + ".h5");
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current("")).ints("from", Arrays.stream(edges.from()).map(neuron -> neuron + 1).toArray())
        .ints("to", Arrays.stream(edges.to()).map(neuron -> neuron + 1).toArray());
    (edges.weights() == null ? writer : writer.doubles("weight", edges.weights())).write(file);
    return file;
  }

  private static EdgeList table(Path file) {
    try (TableReader table = TableReader.open(file, _ -> {})) {
      List<String> header = table.header().stream().map(AttributeTable::columnName).toList();
      int pre = column(file, header, Meaning.FROM_NEURON);
      int post = column(file, header, Meaning.TO_NEURON);
      int weight = Meaning.WEIGHT.in(header).map(header::indexOf).orElse(-1);
      IntStream.Builder from = IntStream.builder();
      IntStream.Builder to = IntStream.builder();
      IntStream.Builder lines = IntStream.builder();
      DoubleStream.Builder weights = DoubleStream.builder();
      for (Optional<Row> next = table.next(); next.isPresent(); next = table.next()) {
        Row row = next.get();
        from.add(neuron(file, row, pre));
        to.add(neuron(file, row, post));
        weights.add(weight < 0 ? 0 : CsvRows.number(file, row, weight));
        lines.add((int) Math.min(row.line(), Integer.MAX_VALUE));
      }
      return new EdgeList(
          file.toString(), from.build().toArray(), to.build().toArray(), weight < 0 ? null : weights.build().toArray(),
          lines.build().toArray());
    }
  }

  private static int column(Path file, List<String> header, Meaning meaning) {
    return meaning.in(header).map(header::indexOf).orElseThrow(() -> missing(file, String.join(", ", header), meaning));
  }

  private static DataFileException missing(Path file, String found, Meaning meaning) {
    return new DataFileException(
        file, "has the columns " + found, "one must be called " + (meaning == Meaning.FROM_NEURON ? "from" : "to") + ", " + NUMBERS);
  }

  /** The neuron in a cell, from 0. */
  private static int neuron(Path file, Row row, int column) {
    return neuron(file, "line " + row.line() + " names neuron " + row.cells().get(column), CsvRows.number(file, row, column));
  }

  private static int neuron(Path file, String what, double number) {
    if (number != Math.rint(number) || Math.abs(number) > Integer.MAX_VALUE) {
      String rule = number == Math.rint(number)
          ? "is too large: neurons are numbered from 1, in the order of neurons.csv, not by their names in a database"
          : "must be a whole number";
      throw new DataFileException(file, what, rule);
    }
    return (int) number - 1;
  }

  private static EdgeList arrays(ArrayFile file) throws IOException {
    List<NamedArray> arrays = NamedArray.of(file);
    List<String> groups = arrays.stream().map(NamedArray::group).distinct()
        .filter(group -> find(arrays, group, Meaning.FROM_NEURON).isPresent() && find(arrays, group, Meaning.TO_NEURON).isPresent())
        .toList();
    if (groups.size() > 1) {
      throw new DataFileException(file.path(), "has several tables of synapses: " + groups, "save one of them in a separate file");
    } else if (groups.isEmpty()) {
      String found = String.join(", ", file.names());
      throw missing(
          file.path(), found,
          arrays.stream().anyMatch(array -> array.rank(Meaning.FROM_NEURON) >= 0) ? Meaning.TO_NEURON : Meaning.FROM_NEURON);
    }
    int[] from = neurons(find(arrays, groups.getFirst(), Meaning.FROM_NEURON).orElseThrow());
    int[] to = neurons(find(arrays, groups.getFirst(), Meaning.TO_NEURON).orElseThrow());
    Optional<NamedArray> weight = find(arrays, groups.getFirst(), Meaning.WEIGHT);
    double @Nullable [] weights = weight.isEmpty() ? null : weight.get().numbers();
    if (to.length != from.length || weights != null && weights.length != from.length) {
      throw new DataFileException(
          file.path(), "has %d numbers in from, %d in to%s".formatted(
              from.length, to.length, weights == null ? "" : " and " + weights.length + " in weight"),
          "must have as many in each");
    }
    return new EdgeList(file.path().toString(), from, to, weights, null, shape(arrays, groups.getFirst()));
  }

  private static EdgeList.@Nullable Shape shape(List<NamedArray> arrays, String group) throws IOException {
    for (NamedArray array : arrays) {
      if (array.group().equals(group) && array.last().equals("shape")) {
        double[] sizes = array.readable().numbers();
        return sizes.length == 2 ? new EdgeList.Shape((int) sizes[0], (int) sizes[1]) : null;
      }
    }
    return null;
  }

  private static Optional<NamedArray> find(List<NamedArray> arrays, String group, Meaning meaning) {
    List<NamedArray> inGroup = arrays.stream().filter(array -> array.group().equals(group)).toList();
    return meaning.in(inGroup.stream().map(NamedArray::last).toList())
        .flatMap(name -> inGroup.stream().filter(array -> array.last().equals(name)).findFirst());
  }

  private static int[] neurons(NamedArray array) throws IOException {
    double[] numbers = array.readable().numbers();
    int[] neurons = new int[numbers.length];
    for (int i = 0; i < neurons.length; i++) {
      neurons[i] = neuron(
          array.file().path(), array.name() + " contains " + AttributeTable.cell(numbers[i]) + " at element " + (i + 1), numbers[i]);
    }
    return neurons;
  }
}
