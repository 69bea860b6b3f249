package io.entrain.hdf5;

import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.jhdf.Superblock.SuperblockV2V3;
import io.jhdf.WritableGroupImpl;
import io.jhdf.WritableHdfFile;
import io.jhdf.api.WritableGroup;
import io.jhdf.api.WritableNode;
import io.jhdf.object.datatype.FixedPoint;
import io.jhdf.object.datatype.StringData;
import io.jhdf.storage.HdfFileChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntFunction;

/**
 * Collects the content of an HDF5 file, then writes the whole file atomically. Names are paths ({@code loop1/spikes}); groups are created
 * as needed. Arrays are not copied: they must not change until {@link #write} returns.
 */
public final class Hdf5Writer {
  /** jHDF writes unreadable files if an attribute, with its name and type, takes more than 64 KiB. */
  private static final int MAX_ATTRIBUTE_BYTES = 60_000;

  /** What {@link #inGroup} puts before all names. */
  private String prefix = "";
  private final Map<String, StreamedDataset> datasets = new LinkedHashMap<>();
  private final Map<String, WritableGroup> groups = new LinkedHashMap<>();
  private final List<StreamedDataset> referring = new ArrayList<>();
  private final WritableGroupImpl root = new WritableGroupImpl(null, "");
  private boolean compressed;

  /**
   * A part of a {@link #sparse} dataset.
   *
   * @param start the indices of its first element, which are multiples of the size of a chunk
   * @param values an array with all of its elements in C order, including any beyond the edges of the dataset
   */
  public record Chunk(long[] start, Object values) {}

  public Hdf5Writer(FileHeader header) {
    groups.put("", root);
    attribute("/", FileHeader.FORMAT_VERSION, header.formatVersion());
    attribute("/", FileHeader.INDEX_BASE, header.indexBase());
    attribute("/", FileHeader.PARAMETERS_DIGEST, header.parametersDigest());
  }

  /** Compresses the large datasets of the file whose first part besides zeros shrinks to half its size. The others stay contiguous. */
  public Hdf5Writer compressed() {
    compressed = true;
    return this;
  }

  /** Adds a dataset in C order. Without a shape, it is one-dimensional. It may be empty. */
  public Hdf5Writer floats(String name, float[] values, long... shape) {
    return numbers(name, NumberBlocks.flat(values, shape));
  }

  /** As {@link #floats}. */
  public Hdf5Writer doubles(String name, double[] values, long... shape) {
    return numbers(name, NumberBlocks.flat(values, shape));
  }

  /** As {@link #floats}. */
  public Hdf5Writer ints(String name, int[] values, long... shape) {
    return numbers(name, NumberBlocks.flat(values, shape));
  }

  /** As {@link #floats}. */
  public Hdf5Writer longs(String name, long[] values, long... shape) {
    return numbers(name, NumberBlocks.flat(values, shape));
  }

  /** Adds a one-dimensional dataset of unsigned numbers. None of the values may be negative. */
  public Hdf5Writer unsignedLongs(String name, long[] values) {
    return put(name, new StreamedDataset(last(name), new FixedPoint(Long.BYTES, false), new long[] {values.length}, 1, _ -> values));
  }

  /**
   * Adds a dataset from nested arrays, such as {@code float[][][]}.
   *
   * @throws IllegalArgumentException if the arrays are not rectangular
   */
  public Hdf5Writer array(String name, Object nested) {
    return numbers(name, NumberBlocks.nested(nested));
  }

  /**
   * Adds a dataset that consists of several consecutive arrays. They may be computed while the file is written.
   *
   * @param block returns array i; called once for each i, in ascending order
   */
  public Hdf5Writer blocks(String name, ElementType type, long[] shape, int count, IntFunction<Object> block) {
    return numbers(name, new NumberBlocks(type, shape.clone(), count, block));
  }

  /**
   * Adds a compressed dataset of which only some chunks are stored. All other elements are 0.
   *
   * @param extents the size of a chunk in each dimension
   * @param chunks at least one, in C order
   */
  public Hdf5Writer sparse(String name, ElementType type, long[] shape, int[] extents, List<Chunk> chunks) {
    return put(name, StreamedDataset.ofChunks(last(name), type.stored(), shape.clone(), extents.clone(), chunks));
  }

  /**
   * Adds a table with rows of different lengths. It is stored as {@code name/offsets} (number of rows + 1) and {@code name/values}: row i
   * is {@code values[offsets[i] .. offsets[i+1]]}.
   *
   * @param rows arrays of one type, such as {@code int[][]}
   */
  public Hdf5Writer ragged(String name, Object[] rows) {
    long[] offsets = new long[rows.length + 1];
    for (int i = 0; i < rows.length; i++) {
      offsets[i + 1] = offsets[i] + Array.getLength(rows[i]);
    }
    ElementType type = ElementType.of(rows.getClass().getComponentType().getComponentType());
    return ragged(name, type, offsets, i -> rows[i]);
  }

  /**
   * As {@link #ragged(String, Object[])}, with rows that are computed while the file is written. For tables that are too large to be
   * copied.
   *
   * @param row returns row i as an array of {@code type}; called once for each i, in ascending order
   */
  public Hdf5Writer ragged(String name, ElementType type, long[] offsets, IntFunction<Object> row) {
    return ragged(name, type, offsets, offsets.length - 1, row);
  }

  /** The same with values that are divided into {@link #blocks} of any length. */
  public Hdf5Writer ragged(String name, ElementType type, long[] offsets, int count, IntFunction<Object> block) {
    longs(name + "/offsets", offsets);
    return blocks(name + "/values", type, new long[] {offsets[offsets.length - 1] - offsets[0]}, count, block);
  }

  /** Adds a dataset that is a single string. Use it for long texts such as JSON, which do not fit into an attribute (64 KiB). */
  public Hdf5Writer text(String name, String text) {
    byte[] bytes = Arrays.copyOf(text.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8).length + 1);
    return put(name, new StreamedDataset(last(name), StringData.create(new String[] {text}), new long[0], 1, _ -> bytes));
  }

  /** Adds a one-dimensional dataset of strings. */
  public Hdf5Writer texts(String name, List<String> texts) {
    StringData type = StringData.create(texts.isEmpty() ? new String[] {""} : texts.toArray(String[]::new));
    IntFunction<Object> padded = i -> Arrays.copyOf(texts.get(i).getBytes(StandardCharsets.UTF_8), type.getSize());
    return put(name, new StreamedDataset(last(name), type, new long[] {texts.size()}, texts.size(), padded));
  }

  /** As {@link #texts}, with strings of variable length, as NWB has them. */
  public Hdf5Writer variableLengthTexts(String name, List<String> texts) {
    return put(name, StreamedDataset.ofTexts(last(name), new long[] {texts.size()}, texts));
  }

  /**
   * Adds an attribute to the root {@code "/"}, or to a dataset or group that was added before.
   *
   * @param value a string, a number, or an array of either
   * @throws IllegalArgumentException if the value is empty or too large for an attribute
   */
  public Hdf5Writer attribute(String node, String name, Object value) {
    int bytes = attributeBytes(value);
    if (bytes == 0 || bytes + name.length() > MAX_ATTRIBUTE_BYTES) {
      throw new IllegalArgumentException(
          "attribute " + name + " of " + node + " has " + bytes + " bytes: must have 1 to " + MAX_ATTRIBUTE_BYTES);
    }
    owner(node, name).putAttribute(name, value);
    return this;
  }

  /**
   * Adds an attribute whose type is an enumeration.
   *
   * @param names names of the values 0, 1, ... in ASCII
   * @param value one of the names
   */
  public Hdf5Writer enumAttribute(String node, String name, List<String> names, String value) {
    WritableNode owner = owner(node, name);
    owner.getAttributes().put(name, new ScalarAttribute(owner, name, new EnumerationType(names), () -> value));
    return this;
  }

  /** Adds an attribute to a dataset that refers to another dataset. Both must have been added. */
  public Hdf5Writer referenceAttribute(String dataset, String name, String target) {
    StreamedDataset owner = (StreamedDataset) owner(dataset, name);
    StreamedDataset referenced = (StreamedDataset) owner(target, name);
    owner.getAttributes().put(name, new ScalarAttribute(owner, name, new ReferenceType(), referenced::headerAddress));
    referring.add(owner);
    return this;
  }

  /** Adds a group. While {@code content} runs, all names are relative to it, and {@code "/"} is the group itself. */
  public Hdf5Writer inGroup(String name, Runnable content) {
    String outer = prefix;
    emptyGroup(name);
    prefix = normalise(name);
    content.run();
    prefix = outer;
    return this;
  }

  /** Adds a group, which may stay empty. */
  public Hdf5Writer emptyGroup(String name) {
    group(normalise(name));
    return this;
  }

  private WritableNode owner(String node, String attribute) {
    String path = normalise(node);
    WritableNode owner = datasets.containsKey(path) ? datasets.get(path) : (WritableNode) groups.get(path);
    if (owner == null) {
      throw new IllegalArgumentException("attribute " + attribute + " of " + node + ": add the dataset or group first");
    }
    return owner;
  }

  /** Sets the unit of a dataset, stored in its attribute {@code unit}. */
  public Hdf5Writer unit(String dataset, String unit) {
    return attribute(dataset, "unit", unit);
  }

  /**
   * Writes the file. Replaces an existing one.
   *
   * @throws DataFileException if it cannot be written; an existing file is then unchanged
   */
  public void write(Path file) {
    write(file, new ReentrantLock());
  }

  /**
   * As {@link #write(Path)}, for threads that write several files from one source that is not thread-safe.
   *
   * @param source held while arrays are asked for, but not while the file is forced to disk
   */
  public void write(Path file, Lock source) {
    AtomicFile.write(
        file,
        channel -> {
          source.lock();
          try {
            writeTo(channel);
          } catch (UncheckedIOException e) {
            throw e.getCause();
          } catch (io.jhdf.exceptions.HdfException e) {
            throw new IOException(IoFailures.rootCause(e), e);
          } finally {
            source.unlock();
          }
          verify(file, channel);
        });
  }

  private void writeTo(FileChannel channel) throws IOException {
    if (compressed) {
      datasets.values().forEach(StreamedDataset::allowCompression);
    }
    SuperblockV2V3 superblock = new SuperblockV2V3();
    HdfFileChannel file = new HdfFileChannel(channel, superblock);
    root.write(file, WritableHdfFile.ROOT_GROUP_ADDRESS);
    referring.forEach(dataset -> dataset.writeHeader(file));
    file.write(superblock.toBuffer(channel.size()), 0);
  }

  /** Reads all headers back, which have checksums: jHDF does not notice if a header was only partly written. */
  private void verify(Path file, FileChannel channel) throws IOException {
    try {
      Hdf5File written = Hdf5File.open(file, channel);
      for (String name : datasets.keySet()) {
        written.requireReadable(name);
      }
    } catch (DataFileException e) {
      throw new IOException("the written file cannot be read back; is the disk full? (" + e.getMessage() + ")", e);
    }
  }

  private Hdf5Writer numbers(String name, NumberBlocks numbers) {
    return put(name, new StreamedDataset(last(name), numbers.type().stored(), numbers.shape(), numbers.count(), numbers.block()));
  }

  private Hdf5Writer put(String name, StreamedDataset dataset) {
    String path = normalise(name);
    if (datasets.containsKey(path) || groups.containsKey(path)) {
      throw new IllegalArgumentException(name + " is already in the file");
    }
    group(parent(path)).putDataset(last(path), dataset);
    datasets.put(path, dataset);
    return this;
  }

  private WritableGroup group(String path) {
    WritableGroup known = groups.get(path);
    if (known != null) {
      return known;
    }
    if (datasets.containsKey(path)) {
      throw new IllegalArgumentException(path + " is a dataset and cannot contain others");
    }
    WritableGroup created = group(parent(path)).putGroup(last(path));
    groups.put(path, created);
    return created;
  }

  private String normalise(String name) {
    String path = name.startsWith("/") ? name.substring(1) : name;
    for (String part : path.split("/", -1)) {
      if ((part.isBlank() && !path.isEmpty()) || part.equals(".") || part.equals("..") || part.length() > 255) {
        throw new IllegalArgumentException("\"" + name + "\" is not a valid name");
      }
    }
    return prefix.isEmpty() || path.isEmpty() ? prefix + path : prefix + "/" + path;
  }

  private static String parent(String path) {
    return path.contains("/") ? path.substring(0, path.lastIndexOf('/')) : "";
  }

  private static String last(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private static int attributeBytes(Object value) {
    return switch (value) {
      case String text -> text.getBytes(StandardCharsets.UTF_8).length + 1;
      case String[] texts -> texts.length * Arrays.stream(texts).mapToInt(Hdf5Writer::attributeBytes).max().orElse(0);
      case Number _ -> Long.BYTES;
      case double[] values -> values.length * Double.BYTES;
      case float[] values -> values.length * Float.BYTES;
      case int[] values -> values.length * Integer.BYTES;
      case long[] values -> values.length * Long.BYTES;
      default -> throw new IllegalArgumentException("attributes of " + value.getClass().getSimpleName() + " cannot be written");
    };
  }
}
