package io.entrain.attributes;

import io.entrain.files.DataFileException;
import java.nio.file.Path;

/** Refuses a table before it fills the heap. A small binary file may unpack to a very large table. */
public final class TableLimits {
  /** The heap that a spike, or a value of binned activity, needs until it is converted. */
  private static final int BYTES_PER_VALUE = 40;
  private static final long MAX_VALUES = 2_000_000_000;
  private static final int MAX_TEXT_MIB = 256;
  /** The heap that a cell of a table of trials or units needs. */
  private static final int BYTES_PER_CELL = 100;

  private TableLimits() {}

  /** Checks a number of spikes or of binned values. {@code what}: which of both they are. */
  public static void requireValues(Path file, long count, String what) {
    require(file, count, what, BYTES_PER_VALUE, Runtime.getRuntime().maxMemory());
  }

  static void require(Path file, long count, String what, int bytesEach, long heapBytes) {
    if (count > MAX_VALUES) {
      throw new DataFileException(
          file, "has at least " + count + " " + what, "a table can have " + MAX_VALUES + "; divide it into sessions");
    } else if (count * bytesEach > heapBytes) {
      throw new DataFileException(
          file, "has at least " + count + " " + what,
          "a heap of %d MiB holds %d; give Java more, as with ENTRAIN_JAVA_OPTS=-Xmx%dg"
              .formatted(heapBytes >> 20, heapBytes / bytesEach, (2 * count * bytesEach >> 30) + 1));
    }
  }

  /** Checks the length of a table that is kept as text. */
  static void requireCharacters(Path file, long count) {
    if (count >> 20 > MAX_TEXT_MIB) {
      throw new DataFileException(
          file, "has at least " + (count >> 20) + " MiB of text", "such a table can have at most " + MAX_TEXT_MIB + " MiB");
    }
  }

  /** Checks the number of cells of a table of trials or units. */
  static void requireCells(Path file, long count) {
    require(file, count, "cells", BYTES_PER_CELL, Runtime.getRuntime().maxMemory());
  }
}
