package io.entrain.recordings.synapse;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.MatlabVariables;
import io.entrain.recordings.session.storage.NamedArray;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import us.hebi.matlab.mat.types.Sparse;

/**
 * Reads synapses from a file of arrays: a matrix, perhaps with the names of its neurons, or a vector for each column of a table.
 *
 * <p>The Python client hands a matrix over as the table of its elements, with an array {@value #SHAPE}. Its rows are postsynaptic by
 * convention, or by what the user's object states if there is also an array {@value #ORIENTED}.
 */
final class SynapseArrays {
  private static final String SHAPE = "shape";
  private static final String ORIENTED = "oriented";

  /** The words of the name of a vector that says which neurons a matrix has. */
  private static final Pattern NEURONS = Pattern.compile("(?=.)(neuron|cell|unit|cluster|node|root|body)?(id|name|label|number)?");

  private final SynapseSource source;
  private final ArrayFile file;
  private final List<NamedArray> arrays;
  private final ColumnRoles roles;

  private SynapseArrays(SynapseSource source, ArrayFile file) throws IOException {
    this.source = source;
    this.file = file;
    arrays = NamedArray.of(file).stream().map(array -> sparse(array).map(matrix -> withShape(array, matrix)).orElse(array)).toList();
    roles = new ColumnRoles(source, arrays.stream().map(this::label).toList(), this::isMatrix);
  }

  static SynapseList read(SynapseSource source, ArrayFile file) throws IOException {
    if (SciPyMatrix.isIn(file)) {
      if (!source.columns().isEmpty()) {
        throw source.refusal("is a single sparse matrix", "leave out " + source.columnsOption());
      }
      WeightMatrix matrix = SciPyMatrix.read(file);
      return matrix
          .synapses(source, matrix.endOfRows(source, List.of(), true), Optional.empty(), !file.isTruthValues(SciPyMatrix.DATA), List.of());
    }
    SynapseArrays reader = new SynapseArrays(source, file);
    Optional<Integer> matrix = reader.findMatrix();
    return matrix.isPresent() ? reader.matrix(matrix.get()) : reader.table();
  }

  /** Only the stored elements of a sparse matrix of MATLAB are read, so it may be too large to be read as a full one. */
  private static Optional<Sparse> sparse(NamedArray array) {
    return array.file() instanceof MatlabVariables variables ? variables.sparse(array.name()) : Optional.empty();
  }

  private static NamedArray withShape(NamedArray array, Sparse matrix) {
    long[] shape = {matrix.getNumRows(), matrix.getNumCols()};
    return new NamedArray(array.file(), array.name(), NamedArray.Form.NUMBERS, shape, Optional.empty());
  }

  private static WeightMatrix elements(NamedArray array) throws IOException {
    Optional<Sparse> sparse = sparse(array);
    if (sparse.isEmpty()) {
      return WeightMatrix.dense((int) array.shape()[0], (int) array.shape()[1], array.numbers());
    }
    WeightMatrix.Builder elements = new WeightMatrix.Builder();
    sparse.get().forEach((row, column, real, _) -> elements.addUnlessZero(row, column, real));
    return elements.build((int) array.shape()[0], (int) array.shape()[1]);
  }

  /** The name of an array, with the unit that the file gives to weights or delays. In an unknown one, they have no role. */
  private String label(NamedArray array) {
    String name = array.name().replaceFirst("^/", "");
    boolean needsUnit = array.refusal().isEmpty() && Spelling.of(name).unit().isEmpty()
        && Role.of(name).filter(role -> role == Role.WEIGHT || role == Role.DELAY).isPresent();
    return needsUnit ? file.unit(array.name()).filter(unit -> !unit.isBlank()).map(unit -> name + "_" + unit).orElse(name) : name;
  }

  private boolean isMatrix(int array) {
    return arrays.get(array).isTable() && arrays.get(array).shape().length == 2;
  }

  /** A matrix of any name has the weights, unless it stands beside a list of synapses and does not fit it. */
  private Optional<Integer> findMatrix() {
    if (roles.find(Role.WEIGHT).isPresent() || roles.isChosen()) {
      return roles.find(Role.WEIGHT).filter(this::isMatrix);
    }
    Optional<Integer> found = Arrays.stream(Indices.where(arrays.size(), this::isMatrix)).boxed()
        .filter(array -> !roles.isUsed(array) && ends().allMatch(end -> isAlong(end, arrays.get(array)))).findFirst();
    found.ifPresent(array -> roles.assign(Role.WEIGHT, array, Role.WEIGHT.toString()));
    return found;
  }

  private Stream<NamedArray> ends() {
    return Stream.of(Role.FROM, Role.TO).flatMap(role -> roles.find(role).stream()).map(arrays::get);
  }

  private static boolean isAlong(NamedArray vector, NamedArray matrix) {
    return Arrays.stream(matrix.shape()).anyMatch(extent -> extent == vector.length());
  }

  private SynapseList matrix(int position) throws IOException {
    NamedArray array = arrays.get(position);
    Optional<String> unit = file.unit(array.name()).filter(text -> !text.isBlank() && Role.of("weight_" + text).isEmpty());
    if (unit.isPresent() && !roles.isChosen()) {
      throw source.refusal(
          "has weights in " + SafeText.quoted(unit.get()),
          "must have them in ms; convert them, or take them as they are with %s weight=%s"
              .formatted(source.columnsOption(), AttributeTable.columnName(label(array))));
    }
    Set<Integer> vectors = ends().findAny().isPresent() ? Set.of() : findLabels(array);
    roles.requireAllUsed(other -> arrays.get(other).length() == array.length() || isAlong(arrays.get(other), array), vectors::contains);
    for (Role role : List.of(Role.SIGN, Role.DELAY)) {
      if (roles.find(role).isPresent()) {
        throw roles.refusal(role, "has a " + role + " beside a matrix, which is read only from a table", "list the synapses in a table");
      }
    }
    Optional<WeightMatrix.Labels> labels = Optional.empty();
    if (ends().findAny().isPresent()) {
      roles.requireEnds("");
      labels = Optional.of(new WeightMatrix.Labels(texts(Role.FROM), texts(Role.TO), roles.ends()));
    }
    WeightMatrix matrix = elements(array);
    boolean sameLabels = labels.stream().allMatch(each -> each.pre().equals(each.post()));
    Role endOfRows = matrix.endOfRows(source, file.dimensions(array.name()), sameLabels);
    return matrix.synapses(source, endOfRows, labels, !file.isTruthValues(array.name()), List.of());
  }

  /**
   * Reads the vectors whose names say that they label a matrix, also if the user has chosen only the matrix, because its neurons would
   * otherwise go by position. If there are none, returns those that could label both axes.
   */
  private Set<Integer> findLabels(NamedArray matrix) throws IOException {
    int[] along = Indices.where(
        arrays.size(), other -> !roles.isUsed(other) && arrays.get(other).refusal().isEmpty() && isAlong(arrays.get(other), matrix));
    Set<Integer> possible = new HashSet<>();
    for (int other : along) {
      NamedArray vector = arrays.get(other);
      if (!vector.is(NamedArray.Form.LIST) && Arrays.stream(vector.texts()).distinct().count() == vector.length()) {
        Role.of(vector.name()).filter(Role::isEnd).filter(_ -> vector.group().equals(matrix.group()))
            .ifPresent(end -> roles.assign(end, other, label(vector)));
        possible.add(other);
      }
    }
    if (ends().findAny().isPresent() || matrix.shape()[0] != matrix.shape()[1]) {
      return Set.of();
    }
    Optional<Integer> both = possible.stream().sorted().filter(other -> arrays.get(other).group().equals(matrix.group()))
        .filter(other -> NEURONS.matcher(String.join("", Spelling.of(arrays.get(other).last()).words())).matches())
        .min(Comparator.comparing(other -> Naming.of(arrays.get(other).last()) != Naming.ID));
    both.ifPresent(other -> List.of(Role.FROM, Role.TO).forEach(end -> roles.assign(end, other, end.toString())));
    return both.isPresent() ? Set.of() : possible;
  }

  private List<String> texts(Role role) throws IOException {
    return List.of(arrays.get(roles.find(role).orElseThrow()).readable().texts());
  }

  private SynapseList table() throws IOException {
    if (!roles.hasEnds()) {
      arrays.forEach(NamedArray::readable);
    }
    roles.requireEnds(", and a matrix must have two axes");
    int count = Math.toIntExact(ends().findFirst().orElseThrow().readable().length());
    roles.requireAllUsed(other -> isColumn(arrays.get(other), count));
    List<List<?>> columns = new ArrayList<>();
    for (int position = 0; position < arrays.size(); position++) {
      columns.add(roles.isUsed(position) ? column(arrays.get(position).readable(), count) : List.of());
    }
    SynapseRows rows = new SynapseRows(source, roles, false);
    for (int row : Indices.all(count)) {
      rows.add(new Row(row + 1, Indices.view(columns.size(), column -> columns.get(column).get(row))));
    }
    return asStated(rows.build(List.of()));
  }

  /** Whether an array may say something of each synapse. Others, such as the positions of the neurons, do not. */
  private static boolean isColumn(NamedArray array, int synapses) {
    return !List.of(SHAPE, ORIENTED).contains(array.last())
        && (array.refusal().isPresent() || Arrays.stream(array.shape()).anyMatch(extent -> extent == synapses));
  }

  /** Numbers, unless they are ids with more digits than a {@code double} has. */
  private List<?> column(NamedArray array, int count) throws IOException {
    double[] numbers = array.is(NamedArray.Form.TEXTS) ? null : array.numbers();
    List<?> cells = numbers == null || Arrays.stream(numbers).anyMatch(number -> Double.isFinite(number) && Math.abs(number) >= 1e15)
        ? List.of(array.texts())
        : Indices.view(numbers.length, row -> numbers[row]);
    if (cells.size() != count) {
      throw source.refusal(
          "has %d presynaptic neurons, and %d values in %s".formatted(count, cells.size(), label(array)), "must have as many in each");
    }
    return cells;
  }

  private SynapseList asStated(SynapseList list) throws IOException {
    Optional<NamedArray> shape = named(SHAPE).filter(array -> array.length() == 2);
    if (!source.axes().isEmpty() && (shape.isEmpty() || named(ORIENTED).isPresent())) {
      throw source.refusal("states which neurons are presynaptic", "leave out " + source.axesOption());
    } else if (shape.isEmpty()) {
      return list;
    } else if (source.axes().isEmpty() && named(ORIENTED).isEmpty() && list.seemsTransposed()) {
      throw source.refusal(
          "seems to have a row for each presynaptic neuron, because each row has one sign, and most columns have both",
          source.axesAdvice());
    }
    double[] sizes = shape.get().numbers();
    return list.asMatrix((int) sizes[0], (int) sizes[1], Role.ofRows(source.axes()).equals(Optional.of(Role.FROM)));
  }

  /** An array in the group of the table. */
  private Optional<NamedArray> named(String name) {
    String group = ends().findFirst().orElseThrow().group();
    return arrays.stream().filter(array -> array.name().equals(group + name)).findFirst();
  }
}
