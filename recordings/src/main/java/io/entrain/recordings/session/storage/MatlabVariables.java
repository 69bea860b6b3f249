package io.entrain.recordings.session.storage;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import us.hebi.matlab.mat.types.Array;
import us.hebi.matlab.mat.types.Cell;
import us.hebi.matlab.mat.types.Char;
import us.hebi.matlab.mat.types.MatFile;
import us.hebi.matlab.mat.types.MatlabType;
import us.hebi.matlab.mat.types.Matrix;
import us.hebi.matlab.mat.types.Opaque;
import us.hebi.matlab.mat.types.Sparse;
import us.hebi.matlab.mat.types.Struct;

/** The variables of a MATLAB file of version 5 to 7. Fields of structures have names such as {@code units/area}. */
public record MatlabVariables(Path path, Map<String, Variable> variables) implements ArrayFile {
  private static final int MAX_DEPTH = 8;
  /** Sparse matrices are read as full ones. */
  private static final int MAX_SPARSE = 100_000_000;

  /** Types whose numbers can have more digits than a {@code double}. */
  private static final Set<MatlabType> WHOLE = Set.of(MatlabType.Int64, MatlabType.UInt64);

  /**
   * A variable.
   *
   * @param shape size of each dimension of the cell array or structure array; empty: it is a single array
   * @param elements a single array, or those of all cells so that the first index changes fastest
   */
  private record Variable(int[] shape, List<Array> elements) {
    boolean isArray() {
      return shape.length == 0;
    }

    /** What the elements contain, which are cell arrays or structures of the same size. Their own axis comes first. */
    Variable inner(BiFunction<Array, Integer, Array> content) {
      Array first = elements.getFirst();
      List<Array> inner = elements.stream()
          .flatMap(element -> IntStream.range(0, first.getNumElements()).mapToObj(i -> content.apply(element, i))).toList();
      if (elements.size() == 1) {
        return new Variable(first.getDimensions(), inner);
      }
      return new Variable(first.getNumElements() == 1 ? shape : new int[] {first.getNumElements(), elements.size()}, inner);
    }
  }

  public static MatlabVariables of(Path path, MatFile file) {
    MatlabVariables variables = new MatlabVariables(path, new LinkedHashMap<>());
    for (MatFile.Entry entry : file.getEntries()) {
      variables.add(entry.getName(), new Variable(new int[0], List.of(entry.getValue())), 0);
    }
    return variables;
  }

  /** Adds a variable, or the fields of its structures. Cells that hold one structure each count as a structure array, as Neo writes it. */
  private void add(String name, Variable variable, int depth) {
    List<Array> elements = variable.elements;
    Array first = elements.isEmpty() || depth >= MAX_DEPTH ? null : elements.getFirst();
    if (first instanceof Struct struct && elements.stream().allMatch(element -> isLike(element, struct))) {
      for (String field : struct.getFieldNames()) {
        Variable values = variable.inner((element, i) -> ((Struct) element).get(field, i));
        add(name + "/" + field, values.elements.size() == 1 ? new Variable(new int[0], values.elements) : values, depth + 1);
      }
    } else if (first instanceof Cell cell && elements.stream().allMatch(element -> isLike(element, cell))) {
      add(name, variable.inner((element, i) -> ((Cell) element).get(i)), depth + 1);
    } else {
      variables.put(name, variable);
    }
  }

  private static boolean isLike(Array element, Array first) {
    return element.getType() == first.getType() && element.getNumElements() == first.getNumElements()
        && (!(first instanceof Struct struct) || ((Struct) element).getFieldNames().equals(struct.getFieldNames()));
  }

  private Variable get(String name) {
    Variable variable = Objects.requireNonNull(variables.get(name), name);
    for (Array element : variable.elements) {
      if (element instanceof Opaque object) {
        throw MatlabObjects.refused(path, name, object.getClassName());
      } else if (element instanceof Sparse && (double) element.getNumRows() * element.getNumCols() > MAX_SPARSE) {
        throw new DataFileException(
            path, name,
            "is a sparse matrix of more than %d elements; save its spikes with [spike_times, spike_clusters] = find(x), and give the "
                .formatted(MAX_SPARSE) + "rate of its rows with --sampling-rate");
      } else if (!(element instanceof Char || element instanceof Matrix)) {
        throw new DataFileException(path, name, "contains neither numbers nor texts; save plain arrays instead");
      }
    }
    return variable;
  }

  @Override
  public List<String> names() {
    return List.copyOf(variables.keySet());
  }

  @Override
  public long[] shape(String name) {
    Variable variable = get(name);
    if (variable.isArray() && variable.elements.getFirst() instanceof Char text) {
      return new long[] {text.getNumRows()};
    }
    int[] shape = variable.isArray() ? variable.elements.getFirst().getDimensions() : variable.shape;
    return Arrays.stream(shape).asLongStream().toArray();
  }

  @Override
  public double[] numbers(String name) {
    Variable variable = get(name);
    return variable.isArray()
        ? grid(variable.elements.getFirst()).values()
        : Arrays.stream(texts(name)).mapToDouble(Condition::number).toArray();
  }

  private double[] vector(Array value) {
    if (!(value instanceof Matrix matrix)) {
      throw new DataFileException(path, "a text", "must be numbers");
    }
    if (matrix instanceof Sparse sparse) {
      double[] full = new double[sparse.getNumElements()];
      sparse.forEach((row, column, real, _) -> full[column * sparse.getNumRows() + row] = real);
      return full;
    }
    return Vectors.of(matrix.getNumElements(), matrix::getDouble);
  }

  /** Neo writes the unit of each array into a field beside it. */
  @Override
  public Optional<String> unit(String name) {
    Variable units = variables.get(name + "_units");
    Set<String> all = units == null || !units.elements.stream().allMatch(Char.class::isInstance)
        ? Set.of()
        : Set.copyOf(List.of(texts(name + "_units")));
    if (all.size() > 1) {
      throw new DataFileException(path, name + " has times in different units", "save all in seconds");
    }
    return all.stream().findFirst();
  }

  /** A variable that is a sparse matrix, whatever its size is. */
  public Optional<Sparse> sparse(String name) {
    return single(name).filter(Sparse.class::isInstance).map(Sparse.class::cast);
  }

  private Optional<Array> single(String name) {
    return Optional.ofNullable(variables.get(name)).filter(Variable::isArray).map(variable -> variable.elements.getFirst());
  }

  @Override
  public boolean isTruthValues(String name) {
    return single(name).filter(array -> array instanceof Matrix matrix && matrix.isLogical()).isPresent();
  }

  @Override
  public boolean isText(String name) {
    List<Array> elements = get(name).elements;
    return elements.stream().anyMatch(Char.class::isInstance)
        && elements.stream().allMatch(element -> element instanceof Char || element.getNumElements() == 0);
  }

  @Override
  public String[] texts(String name) {
    Variable variable = get(name);
    if (!variable.isArray()) {
      return variable.elements.stream().map(element -> text(name, element)).toArray(String[]::new);
    } else if (variable.elements.getFirst() instanceof Char text) {
      return rows(text);
    }
    double[] numbers = numbers(name);
    boolean exact = Arrays.stream(numbers).allMatch(number -> Math.abs(number) < 1L << 53);
    return exact || !(variable.elements.getFirst() instanceof Matrix matrix) || !WHOLE.contains(matrix.getType())
        ? AttributeTable.cells(numbers)
        : IntStream.range(0, numbers.length).mapToObj(i -> Long.toString(matrix.getLong(i))).toArray(String[]::new);
  }

  private String text(String name, Array element) {
    if (element instanceof Char text) {
      return String.join(" ", rows(text));
    } else if (element.getNumElements() > 1) {
      throw new DataFileException(path, name, "has several values in an element; save one value for each");
    }
    return element.getNumElements() == 0 ? "" : AttributeTable.cell(vector(element)[0]);
  }

  private static String[] rows(Char text) {
    return text.getNumElements() == 0
        ? new String[0]
        : IntStream.range(0, text.getNumRows()).mapToObj(row -> text.getRow(row).strip()).toArray(String[]::new);
  }

  @Override
  public boolean isList(String name) {
    return !get(name).isArray() && !isText(name);
  }

  @Override
  public List<NumberGrid> list(String name) {
    return AxisOrder.reverse(get(name).elements, AxisOrder.reversed(shape(name))).stream().map(this::grid).toList();
  }

  private NumberGrid grid(Array element) {
    long[] shape = Arrays.stream(element.getDimensions()).asLongStream().toArray();
    return new NumberGrid(shape, AxisOrder.reverse(vector(element), AxisOrder.reversed(shape)));
  }

  @Override
  public boolean countsFromOne() {
    return true;
  }
}
