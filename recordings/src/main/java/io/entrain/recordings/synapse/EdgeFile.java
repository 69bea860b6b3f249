package io.entrain.recordings.synapse;

import io.entrain.attributes.TableReader;
import io.entrain.attributes.TableReader.Row;
import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.Sha256;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.EdgeList;
import io.entrain.recordings.session.format.ArrayFiles;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.rows.CsvRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads the synapses of a network from a table with a row for each, or from a matrix; as text, or as arrays. */
public final class EdgeFile {
  private EdgeFile() {}

  /**
   * Reads a file.
   *
   * @throws DataFileException if it cannot be read, states something that would not be used, or leaves open what it means
   */
  public static SynapseList read(SynapseSource source) {
    if (source.file().toString().matches("(?i).*\\.mtx(\\.gz)?")) {
      throw source.refusal(
          "is a Matrix Market file, which is not read",
          "convert it in Python: scipy.sparse.save_npz('weights.npz', scipy.sparse.csr_array(scipy.io.mmread(FILE)))");
    }
    try {
      return ArrayFiles.hasArrays(source.file())
          ? ArrayFiles.read(source.file(), new ReadingLog(), file -> SynapseArrays.read(source, file))
          : text(source);
    } catch (IOException e) {
      throw IoFailures.reading(source.file(), e);
    }
  }

  /** Writes synapses to a folder, and returns the file. Its name follows from the content, so it replaces no other synapses. */
  public static Path save(EdgeList edges, Path folder) {
    int[] hashes = {Arrays.hashCode(edges.from()), Arrays.hashCode(edges.to()), Arrays.hashCode(edges.weights())};
    Path file = folder.resolve("wiring-" + Sha256.fingerprint(Arrays.toString(hashes)) + ".h5");
    Hdf5Writer writer =
        new Hdf5Writer(FileHeader.current("")).ints("from_number", fromOne(edges.from())).ints("to_number", fromOne(edges.to()));
    (edges.weights() == null ? writer : writer.doubles("weight", edges.weights())).write(file);
    return file;
  }

  private static int[] fromOne(int[] neurons) {
    return Arrays.stream(neurons).map(neuron -> neuron + 1).toArray();
  }

  private static SynapseList text(SynapseSource source) {
    List<String> notes = new ArrayList<>();
    try (TableReader table = TableReader.openWithAnyHeader(source.file(), "", notes::add)) {
      List<String> header = table.header();
      ColumnRoles roles = new ColumnRoles(source, header, _ -> false);
      boolean hasAxes = !source.axes().isEmpty() || !axesIn(header.getFirst()).getLast().isEmpty();
      if (!roles.hasEnds() && source.columns().isEmpty() && (hasAxes || areNumbers(header.subList(1, header.size())))) {
        return matrix(source, table, notes);
      }
      roles.requireEnds(", and " + source.axesOption() + " a matrix with the names of its neurons in the header and the first column");
      if (!source.axes().isEmpty()) {
        throw source.refusal("is a list of synapses, and no matrix", "leave out " + source.axesOption());
      }
      roles.requireAllUsed(_ -> true);
      SynapseRows rows = new SynapseRows(source, roles, true);
      for (Optional<Row> row = table.next(); row.isPresent(); row = table.next()) {
        rows.add(row.get());
      }
      return rows.build(notes);
    }
  }

  private static boolean areNumbers(List<String> cells) {
    return !cells.isEmpty() && cells.stream().noneMatch(cell -> Double.isNaN(Condition.number(cell)));
  }

  /** Whether a line is the header that pandas gives to a plain matrix. Of a few columns, it could also be weights. */
  private static boolean countsColumns(List<String> cells) {
    return cells.size() > 3 && IntStream.range(0, cells.size()).allMatch(column -> cells.get(column).equals(Integer.toString(column)));
  }

  /** The axes that the corner of a matrix names: both, as in {@code from/to}, or the rows, as pandas writes it. */
  private static List<String> axesIn(String corner) {
    List<String> parts = List.of(corner.split("[\\\\/]", -1));
    boolean both = parts.size() == 2 && parts.stream().allMatch(part -> Role.ofStated(part).filter(Role::isEnd).isPresent());
    return both ? parts : List.of(corner, "");
  }

  /** Whether all cells of the header are names of neurons, and a row begins with a weight. */
  private static boolean namesOnlyColumns(List<String> header, Row row) {
    return header.stream().allMatch(name -> !name.isEmpty() && Double.isNaN(Condition.number(name)))
        && Role.ofRows(axesIn(header.getFirst())).isEmpty() && (row.text(0).isEmpty() || !Double.isNaN(row.number(0)));
  }

  /** Only numbers, or the names of the neurons in a header and perhaps in a first column. Without that, the rows have the same neurons. */
  private static SynapseList matrix(SynapseSource source, TableReader table, List<String> notes) {
    List<String> header = table.header();
    boolean named = !areNumbers(header);
    Optional<Row> next = named || countsColumns(header) ? table.next() : Optional.of(new Row(1, header));
    int first = named && next.filter(row -> namesOnlyColumns(header, row)).isEmpty() ? 1 : 0;
    WeightMatrix.Builder elements = new WeightMatrix.Builder();
    List<String> firstCells = new ArrayList<>();
    for (; next.isPresent(); next = table.next()) {
      Row row = next.get();
      for (int column = first; column < header.size(); column++) {
        if (!row.text(column).isEmpty()) {
          elements.addUnlessZero(firstCells.size(), column - first, CsvRows.number(source.file(), row, column));
        }
      }
      firstCells.add(row.text(0));
    }
    List<String> ofColumns = header.subList(first, header.size());
    List<String> ofRows = first == 0 ? ofColumns : firstCells;
    List<String> axes = first == 0 ? List.of() : axesIn(header.getFirst());
    WeightMatrix matrix = elements.build(firstCells.size(), ofColumns.size());
    Role endOfRows = matrix.endOfRows(source, axes, ofRows.equals(ofColumns));
    WeightMatrix.Labels labels =
        new WeightMatrix.Labels(endOfRows == Role.FROM ? ofRows : ofColumns, endOfRows == Role.FROM ? ofColumns : ofRows, axes);
    return matrix.synapses(source, endOfRows, Optional.of(labels).filter(_ -> named), true, notes);
  }
}
