package io.entrain.recordings.session.storage;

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
      try {
        header(name).types().keySet().forEach(field -> names.add(field.isEmpty() ? name : name + "/" + field));
      } catch (DataFileException _) {
        names.add(name); // reading it reports what is wrong
      }
    }
    return names;
  }

  /** The field that a name ends with; empty if it is that of a whole array. */
  private String field(String name) {
    return zip.getEntry(name + SUFFIX) == null ? name.substring(name.lastIndexOf('/') + 1) : "";
  }

  private ZipEntry entry(String name) {
    return zip.getEntry((field(name).isEmpty() ? name : name.substring(0, name.lastIndexOf('/'))) + SUFFIX);
  }

  private NumpyHeader header(String name) throws IOException {
    try (InputStream in = zip.getInputStream(entry(name))) {
      return NumpyHeader.read(path, "array " + name, in);
    }
  }

  private NumpyArray array(String name) throws IOException {
    try (InputStream in = zip.getInputStream(entry(name))) {
      long limit = Math.min(entry(name).getSize(), Files.size(path) * MAX_RATIO);
      return NumpyArray.read(NumpyHeader.read(path, "array " + name, in), field(name), in, limit);
    }
  }

  @Override
  public long[] shape(String name) throws IOException {
    return field(name).isEmpty() ? header(name).shape() : new long[] {array(name).length()};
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
  public boolean isTruthValues(String name) throws IOException {
    return header(name).isTruthValues(field(name));
  }

  @Override
  public boolean isText(String name) throws IOException {
    return header(name).isText(field(name));
  }
}
