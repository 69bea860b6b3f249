package io.entrain.training.checkpoint;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of comparing two checkpoints.
 *
 * @param differences differences in loop and format, one line each; if the formats differ, the numbers are not compared
 * @param tables results for the weights and for P, in this order
 * @param notes differences that do not affect {@link #identical}
 */
public record ComparisonReport(Side a, Side b, List<String> differences, List<Table> tables, List<String> notes) {
  public ComparisonReport {
    differences = List.copyOf(differences);
    tables = List.copyOf(tables);
    notes = List.copyOf(notes);
  }

  /** One of the two checkpoints, with the path of its manifest. */
  public record Side(Path manifest, Checkpoint checkpoint, LearnedFormat format) {}

  /**
   * The result for one kind of numbers.
   *
   * @param differing number of neurons with a difference
   * @param first first difference; null if there is none
   */
  public record Table(String name, int neurons, int differing, @Nullable Difference first) {}

  /**
   * A number that differs, with both values as text.
   *
   * @param neuron index of the neuron, counted from 0
   * @param place index of the number in the neuron's row, counted from 0
   */
  public record Difference(int neuron, int place, String a, String b) {}

  /** Whether loop, weights and P are the same, bit for bit. */
  public boolean identical() {
    return differences.isEmpty() && tables.stream().allMatch(table -> table.differing() == 0);
  }
}
