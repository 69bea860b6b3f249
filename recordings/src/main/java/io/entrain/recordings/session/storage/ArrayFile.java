package io.entrain.recordings.session.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A file with named arrays. Names may contain {@code /}, as in {@code units/area}. All methods that take a name throw a {@link
 * io.entrain.files.DataFileException} if that array cannot be read; its rule says what to do.
 */
public interface ArrayFile {
  Path path();

  List<String> names() throws IOException;

  /** Size of each dimension, in the order in which the program that wrote the file shows them. Texts and lists: of the array of them. */
  long[] shape(String name) throws IOException;

  /** All numbers of an array, so that the last index changes fastest. */
  double[] numbers(String name) throws IOException;

  /** One text for each element of an array of texts or numbers, or of a list; empty if an element of a list has no value. */
  String[] texts(String name) throws IOException;

  boolean isText(String name) throws IOException;

  /** Whether the type of an array of numbers is Boolean. */
  default boolean isTruthValues(String name) throws IOException {
    return false;
  }

  /** Whether an array is a list of vectors or matrices, such as a cell array of numbers in MATLAB. */
  default boolean isList(String name) throws IOException {
    return false;
  }

  /** The elements of a list, so that the last index of the list changes fastest. */
  default List<NumberGrid> list(String name) throws IOException {
    return List.of();
  }

  /** The unit of an array that the file gives, such as {@code ms} or {@code Hz}. */
  default Optional<String> unit(String name) {
    return Optional.empty();
  }

  /** A number that the file attaches to an array, such as its {@code rate}; NaN if there is none. */
  default double numberAttribute(String name, String attribute) {
    return Double.NaN;
  }

  /** The names of the axes of an array; none if the file does not name them. */
  default List<String> dimensions(String name) {
    return List.of();
  }

  /** What is the same for all names of one array. */
  default Object identity(String name) {
    return name;
  }

  /** Whether the language that wrote the file counts from 1, as MATLAB and Julia do. */
  default boolean countsFromOne() {
    return false;
  }
}
