package io.entrain.hdf5;

import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import io.jhdf.HdfFile;
import io.jhdf.exceptions.HdfException;
import io.jhdf.object.datatype.CompoundDataType;
import io.jhdf.object.datatype.VariableLength;
import io.jhdf.storage.HdfBackingStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An HDF5 file that is open for reading. Names are paths, with or without a leading slash. Every failure is a {@link DataFileException}.
 * Not thread-safe.
 */
public final class Hdf5File implements AutoCloseable {
  private final Path path;
  private final FileChannel channel;
  private final HdfFile file;
  private final ObjectFinder objects;
  private final Map<String, Hdf5File> linked = new HashMap<>();
  private @Nullable ByteBuffer buffer;

  private Hdf5File(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
    this.file = LibraryCall.read(path, "HDF5 file", () -> new HdfFile(channel));
    this.objects = new ObjectFinder(path, file.getHdfBackingStorage(), file.getAddress());
  }

  /**
   * Opens a file.
   *
   * @throws DataFileException if it does not exist, cannot be read, is not an HDF5 file, or was written by Entrain in a newer format
   */
  public static Hdf5File open(Path path) {
    FileChannel channel = null;
    try {
      if (Files.isDirectory(path)) {
        throw new DataFileException(path, "cannot be read", "it is a directory");
      }
      channel = FileChannel.open(path, StandardOpenOption.READ);
      Hdf5File opened = open(path, channel);
      opened.requireKnownFormat();
      channel = null;
      return opened;
    } catch (IOException e) {
      throw IoFailures.reading(path, e);
    } finally {
      closeQuietly(channel);
    }
  }

  /** Whether a file has the signature of HDF5. */
  public static boolean isHdf5(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      return FileSignature.isHdf5(channel);
    }
  }

  /** Wraps a channel that is already open. {@code path} is used in messages. */
  static Hdf5File open(Path path, FileChannel channel) throws IOException {
    if (!FileSignature.isHdf5(channel)) {
      throw new DataFileException(path, "is not an HDF5 file", FileSignature.guessFormat(channel));
    }
    return new Hdf5File(path, channel);
  }

  private void requireKnownFormat() {
    if (hasAttribute("/", FileHeader.PARAMETERS_DIGEST) && hasAttribute("/", FileHeader.FORMAT_VERSION)) {
      long version = integer("/", FileHeader.FORMAT_VERSION);
      if (version != FileHeader.CURRENT_FORMAT) {
        String known = "this release reads version " + FileHeader.CURRENT_FORMAT;
        throw new DataFileException(
            path, "format_version is " + version, version > FileHeader.CURRENT_FORMAT ? known + "; a newer one wrote the file" : known);
      }
    }
  }

  public Path path() {
    return path;
  }

  /** Reads the header attributes that Entrain writes to every file. */
  public FileHeader header() {
    return LibraryCall.read(
        path,
        "attributes of /",
        () -> new FileHeader(
            Math.toIntExact(integer("/", FileHeader.FORMAT_VERSION)),
            Math.toIntExact(integer("/", FileHeader.INDEX_BASE)),
            textAttribute("/", FileHeader.PARAMETERS_DIGEST)));
  }

  /** Whether the file has a dataset of this name. */
  public boolean exists(String name) {
    return LibraryCall.read(path, name, () -> {
      OptionalLong address = objects.find(name);
      return address.isPresent() && objects.isDataset(address.getAsLong());
    });
  }

  /** Full paths of all datasets in file order, except those in groups whose names begin with {@code _} or {@code #}. */
  public List<String> datasets() {
    return LibraryCall.read(path, "list of datasets", objects::datasets);
  }

  /** All names of all datasets in file order, with those that are links. Skips the same groups as {@link #datasets}. */
  public List<DatasetName> names() {
    return LibraryCall.read(path, "list of datasets", objects::names);
  }

  /**
   * Opens another file that a link of this one names. It is closed with this one.
   *
   * @param name name of the file, relative to the folder of this one
   */
  public Hdf5File linked(String name) {
    return linked.computeIfAbsent(name, _ -> {
      try {
        return open(path.resolveSibling(name));
      } catch (InvalidPathException e) {
        throw new DataFileException(path, "a link to " + SafeText.quoted(name), "must name a file", e);
      }
    });
  }

  /**
   * A dataset of plain numbers.
   *
   * @throws DataFileException if it does not exist or contains something else
   */
  public NumericDataset dataset(String name) {
    return numeric(name)
        .orElseThrow(() -> new DataFileException(path, "dataset " + name, "must be an array of plain numbers"));
  }

  /** A dataset of plain numbers; empty if it contains something else. */
  public Optional<NumericDataset> numeric(String name) {
    return LibraryCall.read(path, "dataset " + name, () -> {
      DatasetHeader header = header(name);
      return header.format().map(format -> new NumericDataset(this, name, header, format));
    });
  }

  /** Size of each dimension of a numeric dataset. */
  public long[] shape(String name) {
    return dataset(name).shape();
  }

  /** Size of each dimension of a dataset of any type. */
  public long[] shapeOfAny(String name) {
    return LibraryCall.read(path, "dataset " + name, () -> header(name).shape());
  }

  public float[] floats(String name) {
    return dataset(name).floats();
  }

  public double[] doubles(String name) {
    return dataset(name).doubles();
  }

  public int[] ints(String name) {
    return dataset(name).ints();
  }

  public long[] longs(String name) {
    return dataset(name).longs();
  }

  /** As {@link NumericDataset#array}. */
  public <T> T array(Class<T> type, String name, long... expected) {
    return dataset(name).array(type, expected);
  }

  /** Reads a dataset that is a single string. */
  public String text(String name) {
    return strings("dataset " + name, texts(name).toArray(String[]::new)).getFirst();
  }

  /** Reads a dataset of strings, or the names of an enumeration. */
  public List<String> texts(String name) {
    return LibraryCall.read(path, "dataset " + name, () -> texts(name, header(name)));
  }

  List<String> texts(String name, DatasetHeader header) throws IOException {
    if (!TextElements.are(header.type())) {
      throw new DataFileException(path, "dataset " + name, "must contain plain numbers or texts; save each column as a separate dataset");
    }
    return List.of(new TextElements(storage()).read(header.type(), allBytes(name, header)));
  }

  /** A dataset whose elements are records; empty if it is another one. */
  public Optional<RecordDataset> records(String name) {
    return LibraryCall.read(
        path, "dataset " + name, () -> header(name).type() instanceof CompoundDataType type
            ? Optional.of(new RecordDataset(this, name, header(name), type))
            : Optional.empty());
  }

  /** Whether a dataset has truth values, which count as the numbers 0 and 1. */
  public boolean isTruthValues(String name) {
    return LibraryCall.read(path, "dataset " + name, () -> DatasetHeader.CLASSES_OF_TRUTH_VALUES.contains(header(name).typeClass()));
  }

  /** Whether each element of a dataset is a vector of numbers, with its own length. */
  public boolean isVectors(String name) {
    return LibraryCall.read(path, "dataset " + name, () -> {
      DatasetHeader header = header(name);
      return header.typeClass() == Datatypes.VARIABLE_LENGTH && header.type() instanceof VariableLength type
          && !type.isVariableLengthString();
    });
  }

  /** Reads a dataset of vectors, see {@link #isVectors}. */
  public List<double[]> vectors(String name) {
    return LibraryCall.read(path, "dataset " + name, () -> {
      DatasetHeader header = header(name);
      ByteBuffer all = allBytes(name, header);
      int[] length = {all.capacity() / header.elementBytes()};
      Object[] vectors = (Object[]) header.type().fillData(all, length, storage());
      return Arrays.stream(vectors).map(Hdf5File::numbers).toList();
    });
  }

  private static double[] numbers(@Nullable Object vector) {
    double[] numbers = new double[vector == null ? 0 : Array.getLength(vector)];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = ((Number) Array.get(vector, i)).doubleValue();
    }
    return numbers;
  }

  /** All elements of a dataset. */
  ByteBuffer allBytes(String name, DatasetHeader header) throws IOException {
    if (!DatasetBytes.canHold(channel.size(), header.bytes())) {
      String what = "dataset " + name + " should have " + header.bytes() + " bytes";
      throw new DataFileException(path, what, "is damaged: the file is too small");
    }
    ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(header.bytes()));
    DatasetBytes.of(storage(), header).read(0, all);
    return all.flip().order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Whether a dataset consists of references to objects of this file, such as a cell array of MATLAB. */
  public boolean isReferences(String name) {
    return LibraryCall.read(path, "dataset " + name, () -> {
      ByteBuffer type = header(name).messages().require(ObjectMessages.DATATYPE);
      return Datatypes.classOf(type.get(0)) == Datatypes.REFERENCE && (type.get(1) & 0xF) == 0;
    });
  }

  /**
   * A numeric dataset without a name.
   *
   * @param matlabClass type in MATLAB, such as {@code char}; empty if another program wrote it
   * @param empty whether it is an empty array of MATLAB; the numbers are then its size
   */
  public record Referenced(NumericDataset numbers, String matlabClass, boolean empty) {}

  /**
   * The datasets that the references of a dataset point to.
   *
   * @throws DataFileException if one of them is not numeric
   */
  public List<Referenced> references(String name) {
    return LibraryCall.read(path, "dataset " + name, () -> new ObjectReferences(this, objects).datasets(name));
  }

  /** A text attribute of each object that the references of a dataset point to, or a dataset of that name in it; otherwise empty texts. */
  public List<String> attributesOfReferenced(String name, String attribute) {
    return LibraryCall.read(path, "dataset " + name, () -> new ObjectReferences(this, objects).texts(name, attribute));
  }

  /** The texts of the dataset that an attribute refers to; empty if there is no such attribute. */
  public Optional<List<String>> textsOfAttribute(String node, String attribute) {
    return LibraryCall.read(path, "attribute " + attribute + " of " + node, () -> {
      return attributesOf(node).value(attribute).orElse("") instanceof Long address
          ? Optional.of(texts(attribute, DatasetHeader.read(storage(), address)))
          : Optional.empty();
    });
  }

  /** The address of a member of the group that an attribute refers to; empty if there is no such attribute or member. */
  public OptionalLong memberOfAttribute(String node, String attribute, String member) {
    return LibraryCall.read(path, "attribute " + attribute + " of " + node, () -> {
      return attributesOf(node).value(attribute).orElse("") instanceof Long address ? objects.in(address, member) : OptionalLong.empty();
    });
  }

  /** All attributes of the root that are numbers or strings, as text. */
  Map<String, String> attributes() {
    return LibraryCall.read(path, "attributes of /", () -> {
      Map<String, String> texts = new TreeMap<>();
      ObjectAttributes attributes = attributesOf("/");
      for (String name : attributes.names()) {
        try {
          attributes.value(name).filter(value -> value instanceof String || value instanceof Number)
              .ifPresent(value -> texts.put(name, value.toString()));
        } catch (HdfException _) {
          // jHDF decodes all numbers and strings, so this is something else
        }
      }
      return texts;
    });
  }

  /** Whether a dataset, a group or the root {@code "/"} has an attribute. */
  public boolean hasAttribute(String node, String name) {
    return LibraryCall.read(path, node, () -> attributesOf(node).names().contains(name));
  }

  public String textAttribute(String node, String name) {
    return textsAttribute(node, name).getFirst();
  }

  /** Reads an attribute with any number of texts. */
  public List<String> textsAttribute(String node, String name) {
    return strings("attribute " + name + " of " + node, attribute(node, name));
  }

  /** Reads an integer attribute. */
  public long integer(String node, String name) {
    double value = number(node, name);
    if (value != Math.rint(value)) {
      throw new DataFileException(path, "attribute " + name + " of " + node + " is " + value, "must be a whole number");
    }
    return (long) value;
  }

  /** Reads a numeric attribute. */
  public double number(String node, String name) {
    Object value = attribute(node, name);
    Object single = value.getClass().isArray() && Array.getLength(value) == 1 ? Array.get(value, 0) : value;
    if (single instanceof Number number) {
      return number.doubleValue();
    }
    throw new DataFileException(path, "attribute " + name + " of " + node, "must be a number");
  }

  /** Reads an attribute with any number of numbers. */
  public double[] numbersOfAttribute(String node, String name) {
    Object value = attribute(node, name);
    return value instanceof Number number ? new double[] {number.doubleValue()} : numbers(value);
  }

  @Override
  public void close() {
    linked.values().forEach(Hdf5File::close);
    closeQuietly(channel);
  }

  /** Checks that the metadata and attributes of a dataset can be read, and that its data is inside the file. */
  void requireReadable(String name) {
    LibraryCall.read(path, "dataset " + name, () -> {
      ObjectAttributes attributes = attributesOf(name);
      attributes.names().forEach(attributes::stored);
      return DatasetBytes.of(storage(), header(name));
    });
  }

  /** Opens the data of a dataset. */
  DatasetBytes bytes(String name, DatasetHeader header) {
    return LibraryCall.read(path, "dataset " + name, () -> DatasetBytes.of(storage(), header));
  }

  /** The read buffer, shared by all datasets of the file. */
  ByteBuffer buffer() {
    if (buffer == null) {
      buffer = NumericDataset.newBuffer();
    }
    return buffer;
  }

  long size() {
    return LibraryCall.read(path, "HDF5 file", channel::size);
  }

  HdfBackingStorage storage() {
    return file.getHdfBackingStorage();
  }

  DatasetHeader header(String name) throws IOException {
    OptionalLong address = objects.find(name);
    if (address.isEmpty() || !objects.isDataset(address.getAsLong())) {
      throw new DataFileException(path, "no dataset " + name, "the file has " + datasetList());
    }
    return DatasetHeader.read(storage(), address.getAsLong());
  }

  private ObjectAttributes attributesOf(String name) throws IOException {
    OptionalLong address = objects.find(name);
    if (address.isEmpty()) {
      throw new DataFileException(path, "no dataset or group " + name, "the file has " + datasetList());
    }
    return ObjectAttributes.of(storage(), address.getAsLong());
  }

  private String datasetList() throws IOException {
    List<String> names = objects.datasets();
    int shown = Math.min(names.size(), 20);
    String list = String.join(", ", names.subList(0, shown));
    return names.isEmpty() ? "no datasets" : list + (shown < names.size() ? " and " + (names.size() - shown) + " more" : "");
  }

  private Object attribute(String node, String name) {
    return LibraryCall.read(path, "attribute " + name + " of " + node, () -> attributesOf(node).value(name))
        .orElseThrow(() -> new DataFileException(path, node, "has no attribute " + name));
  }

  List<String> strings(String what, Object value) {
    return switch (value) {
      case String text -> List.of(text);
      case String[] texts when texts.length > 0 -> List.of(texts);
      case null, default -> throw new DataFileException(path, what, "must be a string");
    };
  }

  private static void closeQuietly(@Nullable FileChannel channel) {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close a file that was open for reading", e);
    }
  }
}
