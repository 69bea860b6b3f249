package io.entrain.training.experiment;

import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Edits a data file as a user could: reads it completely, changes it and writes it again. */
public final class EditedFile {
  private static final String[] ATTRIBUTES = {"ustd", "rate_exc_hz", "rate_inh_hz", "drawn_tasks"};

  private final Path path;
  private final FileHeader header;
  private final Map<String, Object> arrays = new LinkedHashMap<>();
  private final Map<String, long[]> shapes = new LinkedHashMap<>();
  private final Map<String, Object> attributes = new LinkedHashMap<>();

  public EditedFile(Path location) {
    path = location;
    try (Hdf5File file = Hdf5File.open(location)) {
      header = file.header();
      for (String full : file.datasets()) {
        String name = full.substring(1);
        arrays.put(name, array(file, name));
        shapes.put(name, file.shape(name));
      }
      for (String name : ATTRIBUTES) {
        if (file.hasAttribute("/", name)) {
          attributes.put(name, file.number("/", name));
        }
      }
    }
  }

  private static Object array(Hdf5File file, String name) {
    try {
      return file.ints(name);
    } catch (DataFileException _) {
      try {
        return file.floats(name);
      } catch (DataFileException _) {
        return file.doubles(name);
      }
    }
  }

  public List<String> names() {
    return List.copyOf(arrays.keySet());
  }

  public List<String> attributes() {
    return List.copyOf(attributes.keySet());
  }

  /** The values of a dataset as an {@code int[]}, {@code float[]} or {@code double[]}. Changes to the array are saved. */
  public Object numbers(String dataset) {
    return arrays.get(dataset);
  }

  /** Replaces or adds a dataset. Type and shape may change. */
  public EditedFile put(String dataset, Object array, long... shape) {
    arrays.put(dataset, array);
    shapes.put(dataset, shape);
    return this;
  }

  public EditedFile remove(String dataset) {
    arrays.remove(dataset);
    return this;
  }

  public EditedFile attribute(String name, double value) {
    attributes.put(name, value);
    return this;
  }

  /** Overwrites the file. */
  public void save() {
    Hdf5Writer writer = new Hdf5Writer(header);
    arrays.forEach(
        (name, array) -> {
          switch (array) {
            case int[] values -> writer.ints(name, values, shapes.get(name));
            case float[] values -> writer.floats(name, values, shapes.get(name));
            case double[] values -> writer.doubles(name, values, shapes.get(name));
            default -> throw new IllegalArgumentException(name);
          }
        });
    attributes.forEach((name, value) -> writer.attribute("/", name, value));
    writer.write(path);
  }
}
