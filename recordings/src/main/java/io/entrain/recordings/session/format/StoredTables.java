package io.entrain.recordings.session.format;

import io.entrain.engine.linalg.Vectors;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.JuliaValue;
import io.entrain.hdf5.NumericDataset;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.AxisOrder;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import io.entrain.recordings.session.storage.NumpyArchive;
import io.entrain.recordings.session.storage.NumpyArray;
import io.entrain.recordings.session.storage.NumpyFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The arrays of a file of any format, for tables of rates or currents without trials and units. Axes are in the order in which they are
 * stored, so that those of Julia and MATLAB are reversed.
 */
public final class StoredTables implements AutoCloseable {
  private final Path path;
  private final Tables tables;

  /** A way to store arrays. */
  private interface Tables extends AutoCloseable {
    List<String> names();

    /** Size of each dimension; empty if the array does not have plain numbers. */
    long[] shape(String name);

    Table table(String name);

    @Override
    void close();
  }

  /** An array of numbers. */
  public interface Table {
    /** Size of each dimension. */
    long[] shape();

    /** The name of each dimension; none if the file does not name them. */
    default List<String> axes() {
      return List.of();
    }

    /** Refuses a number of elements that the file cannot contain, before memory is allocated for them. */
    void requirePlausible(long count);

    /** Reads some numbers to {@code target[at ..]}; the last index changes fastest. */
    void read(long from, double[] target, int at, int count);
  }

  private StoredTables(Path path, Tables tables) {
    this.path = path;
    this.tables = tables;
  }

  /**
   * Opens a file.
   *
   * @throws DataFileException if it cannot be read
   */
  public static StoredTables open(Path path) {
    try {
      if (!Files.isRegularFile(path) || Hdf5File.isHdf5(path)) {
        Hdf5File file = Hdf5File.open(path);
        return new StoredTables(path, path.toString().endsWith(".jld2") ? new JuliaTables(new Hdf5Tables(file)) : new Hdf5Tables(file));
      } else if (ArrayFiles.isBare(path)) {
        return new StoredTables(path, new ArrayTables(new NumpyFile(path, NumpyArray.read(path))));
      } else if (ArrayFiles.hasArrays(path)) {
        return new StoredTables(path, new ArrayTables(MatlabFiles.isMatlab(path) ? MatlabFiles.variables(path) : NumpyArchive.open(path)));
      } else if (RecordingFormat.isTable(path)
          && RecordingFormat.of(path).open(path, ReadingOptions.DEFAULT, new ReadingLog()) instanceof BinnedRecording recording) {
        return new StoredTables(path, new RateTable(String.valueOf(path.getFileName()), recording));
      } else if (!RecordingFormat.isTable(path)) {
        return new StoredTables(path, new Hdf5Tables(Hdf5File.open(path))); // says what the file seems to be
      }
      throw new DataFileException(path, "has spikes, not rates", "convert them first: entrain convert " + path + " recording.h5");
    } catch (IOException e) {
      throw e instanceof EOFException || e.getCause() instanceof EOFException
          ? new DataFileException(path, "cannot be read", "is damaged: it ends too early", e)
          : IoFailures.reading(path, e);
    }
  }

  public Path path() {
    return path;
  }

  /** Names of all arrays. An array with several names has the first one. */
  public List<String> names() {
    return tables.names();
  }

  /** Size of each dimension; empty if the array does not have plain numbers. */
  public long[] shape(String name) {
    return tables.shape(name);
  }

  /**
   * Opens an array.
   *
   * @throws DataFileException if it does not exist or has no plain numbers
   */
  public Table table(String name) {
    return tables.table(name);
  }

  @Override
  public void close() {
    tables.close();
  }

  /** Arrays of an HDF5 file, which can be read in parts. */
  private record Hdf5Tables(Hdf5File file, Hdf5Arrays arrays) implements Tables {
    Hdf5Tables(Hdf5File file) {
      this(file, Hdf5Arrays.of(file, new ReadingLog()));
    }

    @Override
    public List<String> names() {
      Set<Object> known = new HashSet<>();
      return arrays.names().stream().filter(name -> known.add(arrays.identity(name))).toList();
    }

    @Override
    public long[] shape(String name) {
      try {
        return arrays.isPlain(name) ? arrays.stored(name).shape() : new long[0];
      } catch (DataFileException _) {
        return new long[0];
      }
    }

    @Override
    public Table table(String name) {
      String path = name.startsWith("/") ? name : "/" + name;
      NumericDataset dataset = arrays.names().contains(path) ? arrays.stored(path) : file.dataset(name);
      return new Table() {
        @Override
        public long[] shape() {
          return dataset.shape();
        }

        @Override
        public List<String> axes() {
          List<String> named = arrays.has(path) ? arrays.dimensions(path) : List.of();
          return arrays.columnMajor() ? named.reversed() : named;
        }

        @Override
        public void requirePlausible(long count) {
          dataset.requirePlausible(count);
        }

        @Override
        public void read(long from, double[] target, int at, int count) {
          dataset.read(from, target, at, count);
          arrays.unpack(path, target, at, count);
        }
      };
    }

    @Override
    public void close() {
      file.close();
    }
  }

  /** Arrays of a JLD2 file, whose numbers may have a unit. These are converted to SI units. */
  private record JuliaTables(Hdf5Tables plain) implements Tables {
    private Optional<JuliaValue> quantity(String name) {
      try {
        return Optional.of(JuliaValue.of(plain.file(), name)).filter(JuliaValue::isQuantity);
      } catch (DataFileException _) {
        return Optional.empty();
      }
    }

    @Override
    public List<String> names() {
      return Stream.concat(plain.names().stream(), plain.file().datasets().stream().filter(name -> quantity(name).isPresent())).distinct()
          .toList();
    }

    @Override
    public long[] shape(String name) {
      return quantity(name).map(JuliaValue::shape).orElseGet(() -> plain.shape(name));
    }

    @Override
    public Table table(String name) {
      return quantity(name)
          .<Table>map(value -> new LoadedTable(value.shape(), Arrays.stream(value.numbers().doubles()).map(value.unit()::toSi).toArray()))
          .orElseGet(() -> plain.table(name));
    }

    @Override
    public void close() {
      plain.close();
    }
  }

  /** Arrays of another file, which are read as a whole. */
  private record ArrayTables(ArrayFile file) implements Tables {
    /** What is done with the file. */
    private interface Reading<T> {
      T read() throws IOException;
    }

    private <T> T reading(Reading<T> reading) {
      try {
        return reading.read();
      } catch (IOException e) {
        throw IoFailures.reading(file.path(), e);
      }
    }

    @Override
    public List<String> names() {
      return reading(file::names);
    }

    @Override
    public long[] shape(String name) {
      try {
        return reading(() -> file.isList(name) || file.isText(name) ? new long[0] : stored(file.shape(name)));
      } catch (DataFileException _) {
        return new long[0];
      }
    }

    /** MATLAB stores the first dimension last, also in its files of version 7.3. */
    private long[] stored(long[] shape) {
      return file.countsFromOne() ? AxisOrder.reversed(shape) : shape;
    }

    @Override
    public Table table(String name) {
      String own = name.replaceFirst("^/", "");
      if (!names().contains(own)) {
        throw new DataFileException(file.path(), "no array " + name, "the file has " + String.join(", ", names()));
      }
      double[] numbers = reading(() -> file.numbers(own));
      long[] shape = reading(() -> file.shape(own));
      return new LoadedTable(stored(shape), file.countsFromOne() ? AxisOrder.reverse(numbers, shape) : numbers);
    }

    @Override
    public void close() {
      if (file instanceof NumpyArchive archive) {
        reading(() -> {
          archive.close();
          return archive;
        });
      }
    }
  }

  /** An array in memory. */
  private record LoadedTable(long[] shape, double[] values) implements Table {
    @Override
    public void requirePlausible(long count) {
      // all of it was read
    }

    @Override
    public void read(long from, double[] target, int at, int count) {
      System.arraycopy(values, Math.toIntExact(from), target, at, count);
    }
  }

  /** The rates in a table with the time of each row, Hz. */
  private record RateTable(String name, BinnedRecording recording) implements Tables {
    @Override
    public List<String> names() {
      return List.of(name);
    }

    @Override
    public long[] shape(String array) {
      return new long[] {recording.bins(), recording.units().rows()};
    }

    @Override
    public Table table(String array) {
      double[] hz = Vectors.of(recording.counts().length, i -> recording.counts()[i] / recording.binWidthS());
      return new LoadedTable(shape(array), hz);
    }

    @Override
    public void close() {
      // nothing is open
    }
  }
}
