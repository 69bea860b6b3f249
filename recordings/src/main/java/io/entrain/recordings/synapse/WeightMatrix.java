package io.entrain.recordings.synapse;

import io.entrain.attributes.Indices;
import io.entrain.network.EdgeList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The elements of a matrix that are synapses, in the rows and columns in which a file has them. */
final class WeightMatrix {
  /** Collects elements in any order. Those at one place are added up, as in the sparse matrices of SciPy. */
  static final class Builder {
    private final LongStream.Builder places = LongStream.builder();
    private final DoubleStream.Builder values = DoubleStream.builder();

    void add(int row, int column, double value) {
      places.add(place(row, column));
      values.add(value);
    }

    void addUnlessZero(int row, int column, double value) {
      if (value != 0) {
        add(row, column, value);
      }
    }

    WeightMatrix build(int rows, int columns) {
      long[] given = places.build().toArray();
      double[] summands = values.build().toArray();
      long[] sorted = Arrays.stream(given).sorted().distinct().toArray();
      double[] sums = new double[sorted.length];
      for (int i = 0; i < given.length; i++) {
        sums[Arrays.binarySearch(sorted, given[i])] += summands[i];
      }
      return new WeightMatrix(rows, columns, sorted, sums);
    }
  }

  /** The names of the neurons along both axes. {@code ends}: the names of these lists, which may say what kind of names they are. */
  record Labels(List<String> pre, List<String> post, List<String> ends) {}

  private final int rows;
  private final int columns;
  private final long[] places;
  private final double[] values;

  private WeightMatrix(int rows, int columns, long[] places, double[] values) {
    this.rows = rows;
    this.columns = columns;
    this.places = places;
    this.values = values;
  }

  /** {@code elements}: all of them, row by row. */
  static WeightMatrix dense(int rows, int columns, double[] elements) {
    int[] synapses = Indices.where(elements.length, at -> elements[at] != 0);
    return new WeightMatrix(
        rows, columns, Arrays.stream(synapses).mapToLong(at -> place(at / columns, at % columns)).toArray(),
        Arrays.stream(synapses).mapToDouble(at -> elements[at]).toArray());
  }

  private static long place(int row, int column) {
    return (long) row << Integer.SIZE | column;
  }

  private int row(int element) {
    return (int) (places[element] >> Integer.SIZE);
  }

  private int column(int element) {
    return (int) places[element];
  }

  /**
   * The end of the synapses that the rows have, as the file or the user states it. Nobody needs to if it makes no difference.
   *
   * @param stated the names of the axes in the file, if it has any
   * @param sameLabels whether both axes have the same neurons in the same order
   */
  Role endOfRows(SynapseSource source, List<String> stated, boolean sameLabels) {
    Optional<Role> inFile = Role.ofRows(stated);
    Optional<Role> given = Role.ofRows(source.axes());
    if (inFile.isPresent() && given.isPresent() && !inFile.equals(given)) {
      throw source.refusal(
          "calls its rows " + (inFile.get() == Role.FROM ? "pre" : "post") + "synaptic, which contradicts " + source.axesOption(),
          "leave out this option");
    }
    return inFile.or(() -> given).or(() -> Optional.of(Role.TO).filter(_ -> sameLabels && isSymmetric())).orElseThrow(
        () -> source.refusal(
            "is a matrix of %d x %d that does not name its axes".formatted(rows, columns),
            rows > columns && columns <= 3
                ? "if it is a list of synapses, give its columns the names from, to and weight, in a header or as separate arrays"
                : source.axesAdvice()));
  }

  private boolean isSymmetric() {
    return rows == columns && IntStream.range(0, places.length).allMatch(element -> {
      int mirrored = Arrays.binarySearch(places, Long.rotateLeft(places[element], Integer.SIZE)); // exchanges row and column
      return mirrored >= 0 && values[mirrored] == values[element];
    });
  }

  /** The synapses. {@code hasWeights}: false if the matrix only says which of them exist. */
  SynapseList synapses(SynapseSource source, Role endOfRows, Optional<Labels> labels, boolean hasWeights, List<String> notes) {
    boolean transposed = endOfRows == Role.FROM;
    if (labels.filter(named -> named.pre.size() != (transposed ? rows : columns) || named.post.size() != (transposed ? columns : rows))
        .isPresent()) {
      throw source.refusal("has a matrix of %d x %d".formatted(rows, columns), "must name a neuron for each row and each column, or none");
    }
    int[] kept = Indices.where(places.length, element -> hasWeights || values[element] != 0);
    NeuronNames names = new NeuronNames();
    int[] ofRows = codes(Arrays.stream(kept).map(this::row), labels.map(transposed ? Labels::pre : Labels::post), names);
    int[] ofColumns = codes(Arrays.stream(kept).map(this::column), labels.map(transposed ? Labels::post : Labels::pre), names);
    EdgeList edges = new EdgeList(
        source.file().toString(), transposed ? ofRows : ofColumns, transposed ? ofColumns : ofRows,
        hasWeights ? values : null, null,
        labels.isPresent() ? null : EdgeList.Shape.of(rows, columns, transposed));
    Naming given = Naming.of(source, source.axes());
    Naming naming = labels.map(named -> given == Naming.UNSTATED ? Naming.of(source, named.ends) : given).orElse(Naming.INDEX);
    return new SynapseList(source, edges, names.names(), naming, true, Optional.empty(), notes);
  }

  /** The codes of the neurons at some positions along an axis. Without labels, a position is the name. */
  private static int[] codes(IntStream positions, Optional<List<String>> labels, NeuronNames names) {
    if (labels.isEmpty()) {
      return positions.map(position -> names.code(Integer.toString(position))).toArray();
    }
    int[] codes = labels.get().stream().mapToInt(names::code).toArray();
    return positions.map(position -> codes[position]).toArray();
  }
}
