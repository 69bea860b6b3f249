package io.entrain.session.storage;

import io.entrain.files.DataFileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** An archive {@code .npz} with named arrays. A field of a structured array is an array such as {@code trials/start_time}. */
public record NumpyArchive(Path path, ZipFile zip) implements ArrayFile, AutoCloseable {
  /** Deflate cannot compress better than this. */
  private static final long MAX_RATIO = 1032;

  private static final int MAX_ENTRIES = 10_000;
  private static final String SUFFIX = ".npy";

  public static NumpyArchive open(Path path) throws IOException {
    try {
      return new NumpyArchive(path, new ZipFile(path.toFile()));
    } catch (ZipException e) {
      throw new DataFileException(path, "is not an .npz archive", String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }

  @Override
  public List<String> names() throws IOException {
    if (zip.size() > MAX_ENTRIES) {
      throw new DataFileException(path, "has " + zip.size() + " arrays", "must have at most " + MAX_ENTRIES);
    }
    List<String> names = new ArrayList<>();
    for (String entry : zip.stream().map(ZipEntry::getName).filter(name -> name.endsWith(SUFFIX)).toList()) {
      String name = entry.substring(0, entry.length() - SUFFIX.length());
      List<String> fields = fields(name);
      fields.forEach(field -> names.add(name + "/" + field));
      if (fields.isEmpty()) {
        names.add(name);
      }
    }
    return names;
  }

  /** The names of the fields, if an array is a structured one that can be read. */
  private List<String> fields(String name) throws IOException {
    try (InputStream in = stream(name)) {
      return NumpyRecords.fields(NumpyArray.headerText(path, "array " + name, in));
    } catch (DataFileException _) {
      return List.of(); // reading it reports what is wrong
    }
  }

  private InputStream stream(String name) throws IOException {
    return zip.getInputStream(zip.getEntry(name + SUFFIX));
  }

  private NumpyArray array(String name) throws IOException {
    int field = zip.getEntry(name + SUFFIX) == null ? name.lastIndexOf('/') : name.length();
    String array = name.substring(0, field);
    ZipEntry entry = zip.getEntry(array + SUFFIX);
    long limit = Math.min(entry.getSize(), Files.size(path) * MAX_RATIO);
    try (InputStream in = zip.getInputStream(entry)) {
      return field == name.length()
          ? NumpyArray.read(path, "array " + name, in, limit)
          : NumpyRecords.field(path, "array " + array, in, limit, name.substring(field + 1));
    }
  }

  private boolean isField(String name) {
    return zip.getEntry(name + SUFFIX) == null;
  }

  @Override
  public long[] shape(String name) throws IOException {
    if (isField(name)) {
      return array(name).shape();
    }
    try (InputStream in = stream(name)) {
      return NumpyArray.shape(path, "array " + name, in);
    }
  }

  @Override
  public double[] numbers(String name) throws IOException {
    return array(name).numbers();
  }

  @Override
  public String[] texts(String name) throws IOException {
    return array(name).texts();
  }

  @Override
  public boolean isText(String name) throws IOException {
    if (isField(name)) {
      return array(name).isText();
    }
    try (InputStream in = stream(name)) {
      return NumpyArray.isText(path, "array " + name, in);
    }
  }

  /** Lists of vectors are Python objects, which are not read. */
  @Override
  public boolean isList(String name) throws IOException {
    if (!isField(name)) {
      try (InputStream in = stream(name)) {
        if (NumpyArray.headerText(path, "array " + name, in).contains("|O")) {
          throw new DataFileException(
              path, "array " + name + " contains Python objects, which are not read",
              "save all spike times in one vector spike_times, and the unit of each spike in spike_clusters; texts with x.astype(str); "
                  + "and binned trials of different lengths in one array, filled up with NaN");
        }
      }
    }
    return false;
  }

  @Override
  public List<NumberGrid> list(String name) {
    throw new DataFileException(path, "array " + name, "is not a list");
  }
}
