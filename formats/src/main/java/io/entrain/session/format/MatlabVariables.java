package io.entrain.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
record MatlabVariables(Path path, Map<String, Variable> variables) implements ArrayFile {
  private static final int MAX_DEPTH = 8;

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
  }

  static MatlabVariables of(Path path, MatFile file) {
    MatlabVariables variables = new MatlabVariables(path, new LinkedHashMap<>());
    for (MatFile.Entry entry : file.getEntries()) {
      variables.add(entry.getName(), entry.getValue(), 0);
    }
    return variables;
  }

  private void add(String name, Array value, int depth) {
    if (value instanceof Struct struct && depth < MAX_DEPTH) {
      for (String field : struct.getFieldNames()) {
        if (struct.getNumElements() == 1) {
          add(name + "/" + field, struct.get(field, 0), depth + 1);
        } else {
          List<Array> elements = IntStream.range(0, struct.getNumElements()).<Array>mapToObj(i -> struct.get(field, i)).toList();
          variables.put(name + "/" + field, new Variable(struct.getDimensions(), elements));
        }
      }
    } else if (value instanceof Cell cell) {
      List<Array> elements = IntStream.range(0, cell.getNumElements()).<Array>mapToObj(i -> cell.get(i)).toList();
      variables.put(name, new Variable(cell.getDimensions(), elements));
    } else {
      variables.put(name, new Variable(new int[0], List.of(value)));
    }
  }

  private Variable get(String name) {
    Variable variable = Objects.requireNonNull(variables.get(name), name);
    for (Array element : variable.elements) {
      if (element instanceof Opaque object) {
        throw MatlabObjects.refused(path, name, object.getClassName());
      } else if (!(element instanceof Char || element instanceof Matrix) || element instanceof Sparse) {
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
        ? AxisOrder.reverse(vector(variable.elements.getFirst()), AxisOrder.reversed(shape(name)))
        : Arrays.stream(texts(name)).mapToDouble(Condition::number).toArray();
  }

  private double[] vector(Array value) {
    if (!(value instanceof Matrix matrix)) {
      throw new DataFileException(path, "a text", "must be numbers");
    }
    return IntStream.range(0, matrix.getNumElements()).mapToDouble(matrix::getDouble).toArray();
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
        ? Arrays.stream(numbers).mapToObj(AttributeTable::cell).toArray(String[]::new)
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
    List<Array> elements = get(name).elements;
    double[] order = IntStream.range(0, elements.size()).asDoubleStream().toArray();
    return Arrays.stream(AxisOrder.reverse(order, AxisOrder.reversed(shape(name)))).mapToObj(at -> grid(elements.get((int) at))).toList();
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
