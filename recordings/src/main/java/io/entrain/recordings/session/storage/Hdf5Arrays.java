package io.entrain.recordings.session.storage;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.hdf5.DatasetName;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5File.Referenced;
import io.entrain.hdf5.NumericDataset;
import io.entrain.hdf5.RecordDataset;
import io.entrain.recordings.session.reading.ReadingLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The arrays of an HDF5 file, and of others to which it has links. A field of a dataset of records is an array such as {@code
 * trials/start_time}. Datasets with codes for texts are arrays of texts; see {@link CodedTexts}.
 *
 * @param columnMajor whether Julia or MATLAB wrote it. They store arrays with the first index changing fastest, and HDF5 then names the
 *     axes in reverse order
 */
public record Hdf5Arrays(
    Hdf5File file, boolean columnMajor, Map<String, Place> places, Map<String, CodedTexts> codes, Map<String, List<String>> axes)
    implements ArrayFile {
  private static final String MATLAB_CLASS = "MATLAB_class";
  private static final String CHAR = "char";

  /**
   * Where an array is.
   *
   * @param path name of the dataset in its file
   * @param field field of its records; empty: all of it
   * @param identity the same for all names of the dataset
   * @param refusal why it cannot be read, if it is a link that leads nowhere
   */
  record Place(Hdf5File file, String path, String field, Object identity, Optional<DataFileException> refusal) {
    private RecordDataset records() {
      return file.records(path).orElseThrow();
    }

    private boolean isNumeric() {
      return field.isEmpty() && file.numeric(path).isPresent();
    }

    private boolean isReferences() {
      return field.isEmpty() && !isNumeric() && file.isReferences(path);
    }

    private boolean has(String attribute) {
      return file.hasAttribute(path, attribute);
    }
  }

  /** Whether a path is that of an HDF5 file that passes a test. */
  public static boolean isFileWith(Path path, Predicate<Hdf5File> test) {
    try {
      if (!Files.isRegularFile(path) || !Hdf5File.isHdf5(path)) {
        return false;
      }
    } catch (IOException e) {
      throw IoFailures.reading(path, e);
    }
    try (Hdf5File file = Hdf5File.open(path)) {
      return test.test(file);
    }
  }

  public static Hdf5Arrays of(Hdf5File file, ReadingLog log) {
    boolean columnMajor = file.path().toString().toLowerCase(Locale.ROOT).matches(".*\\.(jld2?|mat)");
    Hdf5Arrays arrays = new Hdf5Arrays(file, columnMajor, new LinkedHashMap<>(), new HashMap<>(), new HashMap<>());
    for (DatasetName name : file.names()) {
      arrays.add(name, log);
    }
    arrays.refuseSparse();
    arrays.axes.putAll(NetcdfDimensions.in(arrays));
    arrays.codes.putAll(CodedTexts.in(arrays));
    arrays.codes.values().forEach(coded -> arrays.places.remove(coded.texts()));
    return arrays;
  }

  private void add(DatasetName name, ReadingLog log) {
    if (name.address() >= 0) {
      add(name.name(), file, name.name(), name.address());
    } else if (name.file().isEmpty()) {
      refuse(name.name(), "is a link to something that does not exist", null);
    } else {
      addLinked(name, log);
    }
  }

  private void addLinked(DatasetName name, ReadingLog log) {
    try {
      Hdf5File other = file.linked(name.file());
      log.read(other.path());
      String target = ("/" + name.target()).replaceFirst("^/+", "/");
      for (DatasetName found : other.names()) {
        if (found.address() >= 0 && (found.name().equals(target) || found.name().startsWith(target + "/"))) {
          add(name.name() + found.name().substring(target.length()), other, found.name(), List.of(name.file(), found.address()));
        }
      }
    } catch (DataFileException e) {
      refuse(name.name(), "is in another file, " + name.file() + ", which cannot be read: " + e.rule(), e);
    }
  }

  private void refuse(String name, String rule, @Nullable Throwable cause) {
    places.put(name, new Place(file, name, "", name, Optional.of(new DataFileException(file.path(), name, rule, cause))));
  }

  private void add(String name, Hdf5File owner, String path, Object identity) {
    List<String> fields;
    try {
      fields = owner.records(path).map(RecordDataset::fields).orElse(List.of());
    } catch (DataFileException _) {
      fields = List.of(); // reading it reports what is wrong
    }
    if (fields.isEmpty()) {
      places.put(name, new Place(owner, path, "", identity, Optional.empty()));
    }
    fields.forEach(field -> places.put(name + "/" + field, new Place(owner, path, field, List.of(identity, field), Optional.empty())));
  }

  /** Replaces the parts of each sparse matrix of MATLAB 7.3 by one array, which says how to save it otherwise. */
  private void refuseSparse() {
    List<String> parts = places.keySet().stream().filter(name -> {
      String group = name.substring(0, name.lastIndexOf('/') + 1);
      return places.containsKey(group + "ir") && places.containsKey(group + "jc");
    }).toList();
    for (String part : parts) {
      places.remove(part);
      refuse(part.substring(0, part.lastIndexOf('/')), "is a sparse matrix, which is read only if it is saved with -v7", null);
    }
  }

  @Override
  public Path path() {
    return file.path();
  }

  @Override
  public List<String> names() {
    return List.copyOf(places.keySet());
  }

  /** Where an array is that can be read. */
  Place place(String name) {
    Place place = Objects.requireNonNull(places.get(name), name);
    place.refusal().ifPresent(reason -> {
      throw reason;
    });
    return place;
  }

  /** Whether there is an array of this name that can be read. */
  public boolean has(String name) {
    return places.containsKey(name) && places.get(name).refusal().isEmpty();
  }

  @Override
  public Object identity(String name) {
    return Objects.requireNonNull(places.get(name), name).identity();
  }

  @Override
  public boolean countsFromOne() {
    return columnMajor;
  }

  /** The group of the table of NWB whose rows an array lists, with a slash at its end; empty if the array refers to none. */
  public Optional<String> tableOf(String name) {
    Place place = place(name);
    return place.file().memberOfAttribute(place.path(), "table", "id").stream().boxed()
        .flatMap(address -> place.file().names().stream().filter(each -> each.address() == address)).findFirst()
        .map(id -> id.name().replaceFirst("[^/]*$", ""));
  }

  /** An attribute as text; empty if the array has none of this name. */
  public Optional<String> attribute(String name, String attribute) {
    return textsAttribute(name, attribute).stream().findFirst();
  }

  private List<String> textsAttribute(String name, String attribute) {
    Place place = place(name);
    try {
      return place.has(attribute) ? place.file().textsAttribute(place.path(), attribute) : List.of();
    } catch (DataFileException _) {
      return List.of(); // an attribute of another type
    }
  }

  @Override
  public double numberAttribute(String name, String attribute) {
    return number(place(name), attribute, Double.NaN);
  }

  /** An attribute with several numbers; none if the array has no such attribute. */
  double[] numbersAttribute(String name, String attribute) {
    Place place = place(name);
    return place.has(attribute) ? place.file().numbersOfAttribute(place.path(), attribute) : new double[0];
  }

  @Override
  public List<String> dimensions(String name) {
    List<String> listed = textsAttribute(name, "axes").stream().flatMap(text -> Arrays.stream(text.split(",", -1))).toList();
    List<String> labels = textsAttribute(name, "DIMENSION_LABELS");
    return axes.getOrDefault(name, !listed.isEmpty() ? listed : columnMajor ? labels.reversed() : labels);
  }

  /** Whether pandas wrote the file, whose tables have no columns that others could read. */
  public boolean isOfPandas() {
    return names().stream().filter(name -> name.endsWith("/block0_values") || name.endsWith("/table/index")).map(this::place)
        .anyMatch(
            place -> file.hasAttribute(place.path().substring(0, place.path().lastIndexOf('/')), "pandas_type") || place.field().isEmpty());
  }

  /** Whether an array has numbers that are neither texts nor truth values. */
  public boolean isPlain(String name) {
    Place place = place(name);
    return place.isNumeric() && !codes.containsKey(name)
        && !place.file().isTruthValues(place.path()) && !attribute(name, MATLAB_CLASS).equals(Optional.of(CHAR));
  }

  @Override
  public boolean isTruthValues(String name) {
    Place place = place(name);
    return place.isNumeric() && (place.file().isTruthValues(place.path()) || attribute(name, MATLAB_CLASS).equals(Optional.of("logical")));
  }

  /** The numbers of an array as they are stored, with the axes in the order of HDF5. */
  public NumericDataset stored(String name) {
    return place(name).file().dataset(place(name).path());
  }

  /** Converts some stored numbers of an array to those that are meant. */
  public void unpack(String name, double[] values, int from, int count) {
    double[] part = Arrays.copyOfRange(values, from, from + count);
    System.arraycopy(scaled(place(name), part), 0, values, from, count);
  }

  /** A text attribute, or a dataset of this name, of each object that an array refers to; empty if the array has no references. */
  public Optional<List<String>> described(String name, String attribute) {
    Place place = place(name);
    return place.isReferences() ? Optional.of(place.file().attributesOfReferenced(place.path(), attribute)) : Optional.empty();
  }

  @Override
  public Optional<String> unit(String name) {
    return attribute(name, "units").or(() -> attribute(name, "unit"));
  }

  @Override
  public long[] shape(String name) {
    Place place = place(name);
    if (isEmpty(name)) {
      return new long[1];
    } else if (isChar(name)) {
      return new long[] {texts(name).length};
    }
    long[] shape = place.file().shapeOfAny(place.path());
    return columnMajor ? AxisOrder.reversed(shape) : shape;
  }

  @Override
  public double[] numbers(String name) {
    Place place = place(name);
    if (isEmpty(name)) {
      return new double[0];
    } else if (!place.field().isEmpty()) {
      return place.records().numbers(place.field())
          .orElseThrow(() -> new DataFileException(path(), name, "must be numbers"));
    } else if (place.isReferences()) {
      return Arrays.stream(texts(name)).mapToDouble(Condition::number).toArray();
    }
    requirePlain(name);
    NumericDataset dataset = stored(name);
    double[] values = scaled(place, dataset.doubles());
    return columnMajor ? AxisOrder.reverse(values, dataset.shape()) : values;
  }

  /** The numbers that are meant: those that a program has packed, as netCDF does, or stored in another unit, as NWB does. */
  private static double[] scaled(Place place, double[] values) {
    double factor = number(place, "scale_factor", number(place, "conversion", 1));
    double offset = number(place, "add_offset", place.has("conversion") ? number(place, "offset", 0) : 0);
    double missing = number(place, "_FillValue", number(place, "missing_value", Double.NaN));
    if (factor != 1 || offset != 0 || !Double.isNaN(missing)) {
      Arrays
          .setAll(values, i -> values[i] == missing ? Double.NaN : factor == 1 ? values[i] + offset : rounded(values[i] * factor) + offset);
    }
    return values;
  }

  /** A product without the rounding error of a decimal factor: 3 * 0.1 is 0.3. */
  private static double rounded(double product) {
    return Math.abs(product) < 1e6 ? Math.rint(product * 1e9) / 1e9 : product;
  }

  private static double number(Place place, String attribute, double otherwise) {
    try {
      return place.has(attribute) ? place.file().number(place.path(), attribute) : otherwise;
    } catch (DataFileException _) {
      return otherwise; // an attribute of another type
    }
  }

  /** Texts, tables and other objects of MATLAB are stored as numbers that only MATLAB understands. */
  private void requirePlain(String name) {
    Place place = place(name);
    if (place.has("MATLAB_object_decode")) {
      throw MatlabObjects.refused(path(), name, place.file().textAttribute(place.path(), MATLAB_CLASS));
    }
  }

  /** MATLAB writes the size of an empty array instead of its elements, which are none. */
  private boolean isEmpty(String name) {
    return columnMajor && place(name).has("MATLAB_empty");
  }

  @Override
  public boolean isText(String name) {
    Place place = place(name);
    if (codes.containsKey(name)) {
      return true;
    } else if (!place.field().isEmpty()) {
      return !place.records().isNumeric(place.field());
    } else if (place.isReferences()) {
      List<Referenced> elements = place.file().references(place.path());
      return elements.stream().anyMatch(Hdf5Arrays::isChar)
          && elements.stream().allMatch(element -> isChar(element) || element.empty());
    }
    return isChar(name) || !place.isNumeric() && !place.file().isVectors(place.path());
  }

  private static boolean isChar(Referenced element) {
    return element.matlabClass().equals(CHAR);
  }

  private boolean isChar(String name) {
    return columnMajor && attribute(name, MATLAB_CLASS).equals(Optional.of(CHAR));
  }

  @Override
  public String[] texts(String name) {
    Place place = place(name);
    if (codes.containsKey(name)) {
      return Objects.requireNonNull(codes.get(name)).decode(numbers(name));
    } else if (isEmpty(name)) {
      return new String[0];
    } else if (!place.field().isEmpty()) {
      return place.records().numbers(place.field())
          .map(AttributeTable::cells)
          .orElseGet(() -> place.records().texts(place.field()).stream().map(Hdf5Arrays::plain).toArray(String[]::new));
    } else if (place.isReferences()) {
      return place.file().references(place.path()).stream().map(element -> text(name, element)).toArray(String[]::new);
    } else if (isChar(name)) {
      return rows(stored(name));
    }
    requirePlain(name);
    if (!place.isNumeric()) {
      return place.file().texts(place.path()).stream().map(Hdf5Arrays::plain).toArray(String[]::new);
    }
    double[] numbers = numbers(name);
    return Arrays.stream(numbers).allMatch(number -> !(Math.abs(number) >= 1L << 53)) || !stored(name).isWhole()
        ? AttributeTable.cells(numbers)
        : Arrays.stream(place.file().longs(place.path())).mapToObj(Long::toString).toArray(String[]::new);
  }

  /** Truth values that a program wrote as texts, and all others without blanks at their ends. */
  private static String plain(String text) {
    return text.equals("TRUE") ? "1" : text.equals("FALSE") ? "0" : text.strip();
  }

  private String text(String name, Referenced element) {
    if (element.empty()) {
      return "";
    } else if (isChar(element)) {
      return String.join(" ", rows(element.numbers()));
    }
    double[] numbers = element.numbers().doubles();
    if (numbers.length > 1) {
      throw new DataFileException(path(), name, "has several values in an element; save one value for each");
    }
    return numbers.length == 0 ? "" : AttributeTable.cell(numbers[0]);
  }

  /** The rows of a matrix of characters of MATLAB, which are the columns of the dataset. */
  private static String[] rows(NumericDataset characters) {
    int[] codes = characters.ints();
    int count = characters.shape().length == 2 ? (int) characters.shape()[1] : 1;
    return IntStream.range(0, count).mapToObj(row -> {
      StringBuilder text = new StringBuilder();
      for (int at = row; at < codes.length; at += count) {
        text.appendCodePoint(codes[at]);
      }
      return text.toString().strip();
    }).toArray(String[]::new);
  }

  @Override
  public boolean isList(String name) {
    Place place = place(name);
    return place.isReferences()
        ? !isText(name)
        : place.field().isEmpty() && !place.isNumeric() && place.file().isVectors(place.path());
  }

  @Override
  public List<NumberGrid> list(String name) {
    Place place = place(name);
    if (!place.isReferences()) {
      return place.file().vectors(place.path()).stream().map(vector -> new NumberGrid(new long[] {vector.length}, vector)).toList();
    }
    List<NumberGrid> elements = place.file().references(place.path()).stream().map(this::grid).toList();
    return columnMajor ? AxisOrder.reverse(elements, place.file().shapeOfAny(place.path())) : elements;
  }

  private NumberGrid grid(Referenced element) {
    if (element.empty()) {
      return new NumberGrid(new long[] {0}, new double[0]);
    }
    long[] shape = element.numbers().shape();
    double[] values = element.numbers().doubles();
    return columnMajor ? new NumberGrid(AxisOrder.reversed(shape), AxisOrder.reverse(values, shape)) : new NumberGrid(shape, values);
  }
}
