package io.entrain.perturbation;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.files.Sha256;
import io.entrain.recordings.CurrentTable;
import io.entrain.training.metrics.RecordedUnits;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Factors of the current of a drive, with a row for each time and a column for each neuron.
 *
 * @param checksum of the factors. It stands for them in the text of a perturbation, so that different patterns give different results
 * @param table null if only this text is known, as that of a stored result
 */
public record DrivePattern(String checksum, @Nullable CurrentTable table) {
  /** What stands between the current and the checksum in the text of a drive. */
  static final String TIMES = " times pattern ";

  private static final int CHECKSUM_DIGITS = 8;

  /** Reads a file with an array. */
  public static DrivePattern read(Path file) {
    CurrentTable table = CurrentTable.read(file);
    table.require(table.conditions() == 1, "must be (neurons) or (time, neurons); a drive is the same in all conditions");
    String checksum = "";
    ByteBuffer bytes = ByteBuffer.allocate(table.columns() * Double.BYTES);
    for (double[] row : table.values()[0]) {
      bytes.asDoubleBuffer().put(row);
      checksum = Sha256.fingerprint(checksum, bytes.array());
    }
    return new DrivePattern(checksum.substring(0, CHECKSUM_DIGITS), table);
  }

  /** Whether the current changes during the perturbation. */
  public boolean variesInTime() {
    return table != null && table.rows() > 1;
  }

  CurrentTable factors() {
    if (table == null) {
      throw new ConfigException("`drive`: names the pattern " + checksum + "; give its file with `drive_pattern`");
    }
    return table;
  }

  /**
   * The column of each neuron of the network; -1 if it has none. There is one for all neurons, for each chosen one, or for each neuron of
   * the network, with or without the hidden ones.
   *
   * @param chosen the driven neurons, in the order in which the user has named them
   * @param known what is known of the neurons, which the names of the columns must not contradict
   */
  int[] columns(int[] chosen, RecordedUnits units, AttributeTable known) {
    int count = factors().columns();
    int[] columns = new int[units.allNeurons()];
    if (count > 1 && count == chosen.length) {
      Arrays.fill(columns, -1);
      for (int column = 0; column < count; column++) {
        columns[chosen[column]] = column;
      }
    } else if (count > 1) {
      factors().require(
          count == units.count() || count == units.allNeurons(),
          "must have a column for each of the %d chosen neurons%s; one time course for all of them has the shape (time, 1)"
              .formatted(chosen.length, chosen.length == units.count() ? "" : ", or for each of the " + units.count() + " of the network"));
      Arrays.setAll(columns, neuron -> neuron < count ? neuron : -1);
    }
    factors().requireOrder(count == 1 || count == chosen.length ? chosen : Indices.all(count), known);
    return columns;
  }

  /**
   * The chosen neurons that get a current at some time. The others only show its effect.
   *
   * @throws ConfigException if there are none
   */
  BitSet driven(BitSet chosen, int[] columns) {
    double[][] rows = factors().values()[0];
    BitSet driven = new BitSet();
    chosen.stream().filter(neuron -> columns[neuron] >= 0 && Arrays.stream(rows).anyMatch(row -> row[columns[neuron]] != 0))
        .forEach(driven::set);
    factors().require(!driven.isEmpty(), "is 0 for all chosen neurons, so it drives none");
    return driven;
  }
}
