package io.entrain.training.verify;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.NumericDataset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An open case file. Errors in its content cause a {@link DataFileException}. */
final class CaseFile implements AutoCloseable {
  /** What a case runs, from the root attribute {@code kind}. */
  enum Kind {
    TRAIN,
    TEST,
    INIT,
    RICCIARDI
  }

  private static final int FORMAT = 1;
  private static final String ROOT = "/";

  private final Path path;
  private final Hdf5File file;
  private final List<String> datasets;

  private CaseFile(Path path, Hdf5File file) {
    this.path = path;
    this.file = file;
    this.datasets = file.datasets();
  }

  /** Opens a case file and checks its format version. */
  static CaseFile open(Path path) {
    Hdf5File file = Hdf5File.open(path);
    try {
      CaseFile opened = new CaseFile(path, file);
      long format = file.integer(ROOT, "format");
      if (format != FORMAT) {
        throw opened.broken("attribute format = " + format, "must be " + FORMAT);
      }
      return opened;
    } catch (RuntimeException e) {
      file.close();
      throw e;
    }
  }

  Path path() {
    return path;
  }

  String name() {
    return file.textAttribute(ROOT, "case");
  }

  Kind kind() {
    String text = file.textAttribute(ROOT, "kind");
    return switch (text) {
      case "train" -> Kind.TRAIN;
      case "test" -> Kind.TEST;
      case "init" -> Kind.INIT;
      case "ricciardi" -> Kind.RICCIARDI;
      default -> throw broken("kind = " + text, "must be one of train, test, init, ricciardi");
    };
  }

  String parametersJson() {
    return file.textAttribute(ROOT, "params_json");
  }

  boolean has(String dataset) {
    return file.exists(dataset);
  }

  /** Names of the subgroups that contain datasets, in the order of the file. */
  List<String> groups(String group) {
    String prefix = ROOT + group + "/";
    return datasets.stream()
        .filter(name -> name.startsWith(prefix) && name.indexOf('/', prefix.length()) >= 0)
        .map(name -> name.substring(prefix.length(), name.indexOf('/', prefix.length())))
        .distinct()
        .toList();
  }

  /** Reads all datasets that are directly in a group, by name. */
  Map<String, CaseArray> arrays(String group) {
    String prefix = ROOT + group + "/";
    Map<String, CaseArray> arrays = new LinkedHashMap<>();
    for (String name : datasets) {
      if (name.startsWith(prefix) && name.indexOf('/', prefix.length()) < 0) {
        arrays.put(name.substring(prefix.length()), array(name.substring(ROOT.length())));
      }
    }
    return arrays;
  }

  CaseArray array(String dataset) {
    NumericDataset numbers = file.dataset(dataset);
    long[] shape = numbers.shape();
    return new CaseArray(dataset, Arrays.stream(shape).mapToInt(Math::toIntExact).toArray(), numbers.doubles());
  }

  double[] doubles(String dataset, int... shape) {
    return shaped(dataset, shape).doubles();
  }

  /** Reads a dataset of this shape that contains only finite numbers. */
  double[] finite(String dataset, int... shape) {
    double[] values = doubles(dataset, shape);
    for (int i = 0; i < values.length; i++) {
      if (!Double.isFinite(values[i])) {
        throw broken(new CaseArray(dataset, shape, values).place(i) + " = " + values[i], "must be a finite number");
      }
    }
    return values;
  }

  /** Reads a dataset of this shape that contains only integers. */
  int[] integers(String dataset, int... shape) {
    return shaped(dataset, shape).ints();
  }

  /** Returns an exception for an error in this file: what is wrong, and the rule that it breaks. */
  DataFileException broken(String what, String rule) {
    return new DataFileException(path, what, rule);
  }

  private NumericDataset shaped(String dataset, int... shape) {
    NumericDataset numbers = file.dataset(dataset);
    if (!Arrays.equals(numbers.shape(), Arrays.stream(shape).asLongStream().toArray())) {
      throw broken("shape of " + dataset + " = " + Arrays.toString(numbers.shape()), "must be " + Arrays.toString(shape));
    }
    return numbers;
  }

  @Override
  public void close() {
    file.close();
  }
}
