package io.entrain.training.experiment;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.network.SynapseTable;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Synapses of a network that have no effect: their weights are 0. A model may be that of a whole network, or of a range of its neurons. */
public final class SynapseCut {
  private final String text;
  private final ChoosableNeurons.SynapseCondition condition;
  private final double[] tonicWeights;
  private final int tonicInput;

  /**
   * Finds the synapses for which a condition on their two neurons holds.
   *
   * @throws ConfigException if it is not a condition on what is known of the neurons
   */
  public SynapseCut(String text, ChoosableNeurons neurons) {
    this(text, neurons, new double[0]);
  }

  /** {@code tonicWeights}: what each neuron adds to its weight from the last feed-forward neuron, to make up for the cut; may be empty. */
  public SynapseCut(String text, ChoosableNeurons neurons, double[] tonicWeights) {
    this.text = text;
    this.tonicWeights = tonicWeights;
    tonicInput = neurons.feedForward() - 1;
    condition = neurons.synapses("--cut", text);
  }

  /** The cut with this {@link #text} and these {@link #tonicWeights} in the network of a data directory; empty if the text is. */
  public static Optional<SynapseCut> read(String text, double[] tonicWeights, Path directory, ExperimentConfig config) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    AttributeTable neurons = NeuronAttributes.read(directory, config.population().neurons());
    return Optional.of(new SynapseCut(text, new ChoosableNeurons(neurons, config.population()), tonicWeights));
  }

  /** The condition as the user wrote it. */
  public String text() {
    return text;
  }

  public double[] tonicWeights() {
    return tonicWeights;
  }

  /** Whether a synapse between these neurons is cut, if there is one. */
  public boolean includes(int source, int target) {
    return condition.holds(source, target);
  }

  /** The fraction of the targets to which a neuron may have no synapse. */
  public double fraction(int source, int[] targets) {
    return Arrays.stream(targets).filter(target -> condition.holds(source, target)).count() / (double) targets.length;
  }

  /** The number of static and plastic synapses of a model that are cut. */
  public int count(NetworkModel model) {
    SynapseTable fixed = model.staticSynapses();
    int cut = fixed == null ? 0 : forEachStatic(fixed, _ -> {});
    SynapseTable plastic = model.plasticSynapses();
    for (int to = plastic.rows().from(); to < plastic.rows().to(); to++) {
      for (int synapse = plastic.begin(to); synapse < plastic.end(to); synapse++) {
        cut += condition.holds(plastic.partners()[synapse], to) ? 1 : 0;
      }
    }
    return cut;
  }

  /** Visits the static synapses that are cut, and returns their number. Their rows belong to presynaptic neurons. */
  private int forEachStatic(SynapseTable table, IntConsumer action) {
    int cut = 0;
    for (int from = table.rows().from(); from < table.rows().to(); from++) {
      for (int synapse = table.begin(from); synapse < table.end(from); synapse++) {
        if (condition.holds(from, table.partners()[synapse])) {
          action.accept(synapse);
          cut++;
        }
      }
    }
    return cut;
  }

  /** The model without the static synapses that are cut. */
  public NetworkModel applyTo(NetworkModel model) {
    SynapseTable uncut = model.staticSynapses();
    if (uncut == null) {
      return model;
    }
    RealArray weights = RealArray.allocate(uncut.weights().precision(), uncut.weights().length());
    weights.copyFrom(uncut.weights(), 0);
    forEachStatic(uncut, synapse -> weights.set(synapse, 0));
    SynapseTable fixed = new SynapseTable(uncut.rows(), uncut.offsets(), uncut.partners(), weights);
    return new NetworkModel(
        model.time(), model.constants(), model.numerics(), model.learning(), fixed, model.plasticSynapses(), model.population());
  }

  /** Copies the weights of these plastic synapses, with 0 for those that are cut. Source and target may be the same. */
  public void copyWeights(SynapseTable plastic, LearnedRows source, LearnedRows target) {
    for (int to = plastic.rows().from(); to < plastic.rows().to(); to++) {
      RealArray row = RealArray.allocate(source.precision(), source.length(to));
      source.copy(to, row, 0);
      for (int i = 0; i < row.length(); i++) {
        if (condition.holds(plastic.partners()[plastic.begin(to) + i], to)) {
          row.set(i, 0);
        }
      }
      if (tonicWeights.length > 0) {
        row.set(tonicInput, row.get(tonicInput) + tonicWeights[to]);
      }
      target.set(to, row, 0, row.length());
    }
  }
}
