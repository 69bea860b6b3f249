package io.entrain.training.metrics;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.attributes.NeuronRole;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.input.EventPulses;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The neurons of a network that results are about. Means, tables and filters take these, unless they ask for {@link #allNeurons} by name.
 * Hidden neurons are never among them, and follow all others. In a network without hidden neurons, every neuron counts, except in
 * {@link #matchedIn}.
 */
public final class RecordedUnits {
  /** The column with the number of the recorded unit, from 1, that a neuron was matched to. It is empty if the neuron was not recorded. */
  public static final String COLUMN = "recorded_neuron";

  private final int[] neurons;
  private final int allNeurons;
  private final int hidden;

  private RecordedUnits(int[] neurons, int allNeurons, int hidden) {
    this.neurons = neurons;
    this.allNeurons = allNeurons;
    this.hidden = hidden;
  }

  /** The units of a network whose last neurons are hidden. */
  public static RecordedUnits of(int allNeurons, int hidden) {
    return new RecordedUnits(IntStream.range(0, allNeurons - hidden).toArray(), allNeurons, hidden);
  }

  /** The units of a network with these parameters. With pulses, its second population is hidden. */
  public static RecordedUnits of(ExperimentConfig config) {
    return of(config.population().neurons(), EventPulses.areInputsOf(config) ? config.population().inhibitory() : 0);
  }

  /** The units in a table with a row for each neuron. */
  public static RecordedUnits of(AttributeTable table) {
    return of(table, table.rows());
  }

  /** The units among this number of neurons, whose table has no rows if nothing is known of them. */
  public static RecordedUnits of(AttributeTable table, int allNeurons) {
    int rows = table.has(NeuronRole.COLUMN) ? Math.min(table.rows(), allNeurons) : 0;
    return of(allNeurons, (int) IntStream.range(0, rows).filter(neuron -> NeuronRole.isHidden(table, neuron)).count());
  }

  /**
   * The neurons that were matched to the units of a recording, in its order. This also leaves out the balanced network around an embedded
   * recording. It is empty if the network has only the recorded units.
   */
  public static Optional<RecordedUnits> matchedIn(AttributeTable table) {
    if (!table.has(COLUMN)) {
      return Optional.empty();
    }
    double[] units = table.numbers(COLUMN);
    int[] matched = Indices.sortedBy(Indices.where(units.length, neuron -> units[neuron] > 0), neuron -> units[neuron]);
    return Optional.of(new RecordedUnits(matched, table.rows(), of(table).hidden));
  }

  /** The number in the network, from 1, of a row in a table that may have only the matched neurons. */
  public static int numberOf(AttributeTable table, int row) {
    return table.has(COLUMN) && table.has("neuron") ? (int) Double.parseDouble(table.text("neuron", row)) : row + 1;
  }

  public int count() {
    return neurons.length;
  }

  /** The number of each unit in the network, from 0. */
  public int[] neurons() {
    return neurons.clone();
  }

  /** The size of the network with its hidden neurons, but without the feed-forward ones. */
  public int allNeurons() {
    return allNeurons;
  }

  public int hiddenCount() {
    return hidden;
  }

  public boolean isHidden(int neuron) {
    return neuron >= allNeurons - hidden && neuron < allNeurons;
  }

  /** Whether the units lie among other neurons, or have other numbers than in their recording. */
  public boolean areEmbedded() {
    return !Arrays.equals(neurons, of(allNeurons, hidden).neurons);
  }

  /** The rows of the units in a table of all neurons. */
  public AttributeTable select(AttributeTable ofAllNeurons) {
    return ofAllNeurons.select(neurons);
  }

  /** The values of the units, from those of all neurons. */
  public double[] select(double[] ofAllNeurons) {
    return Vectors.select(ofAllNeurons, neurons);
  }

  /** The group of a neuron by a column of the table of all neurons. The hidden neurons are a group of their own. */
  public String group(AttributeTable table, String column, int neuron) {
    return isHidden(neuron) ? NeuronRole.HIDDEN : table.textOr(column, neuron, "unknown");
  }

  /** The role of each neuron, for files with all of them; empty if none is hidden. */
  public Optional<List<String>> roles() {
    return hidden == 0
        ? Optional.empty()
        : Optional.of(IntStream.range(0, allNeurons).mapToObj(i -> isHidden(i) ? NeuronRole.HIDDEN : NeuronRole.TRAINED).toList());
  }
}
