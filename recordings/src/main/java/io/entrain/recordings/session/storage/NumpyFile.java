package io.entrain.recordings.session.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A file {@code .npy} as a file with one array. */
public record NumpyFile(Path path, NumpyArray array, String name) implements ArrayFile {
  /** The array has the name of the file. */
  public NumpyFile(Path path, NumpyArray array) {
    this(path, array, String.valueOf(path.getFileName()).replaceFirst("(?i)\\.npy$", ""));
  }

  @Override
  public List<String> names() {
    return List.of(name);
  }

  @Override
  public long[] shape(String name) {
    return array.shape();
  }

  @Override
  public double[] numbers(String name) {
    return array.numbers();
  }

  @Override
  public String[] texts(String name) {
    return array.texts();
  }

  @Override
  public boolean isTruthValues(String name) throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return NumpyHeader.read(path, "array", in).isTruthValues("");
    }
  }

  @Override
  public boolean isText(String name) {
    return array.isText();
  }
}
