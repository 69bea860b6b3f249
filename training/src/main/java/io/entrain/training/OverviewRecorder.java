package io.entrain.training;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.HiddenNeurons;
import io.entrain.training.experiment.TargetRates;
import io.entrain.training.metrics.GroupWeights;
import io.entrain.training.metrics.NetworkOverview;
import io.entrain.training.metrics.PopulationRates;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.ResponseSums;
import io.entrain.training.metrics.TestResults;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Records in test trials what figures show of the whole network. */
final class OverviewRecorder {
  /** Of larger networks, as many neurons at equal distances are recorded. */
  private static final int MOST_NEURONS = 300;

  private static final String FEED_FORWARD = "feed-forward";

  private final TestedNetwork network;
  private final Experiment experiment;
  private final int[] sample;
  private final List<ResponseSums> responses;

  OverviewRecorder(TestedNetwork network, boolean allNeurons) {
    this.network = network;
    experiment = network.experiment();
    int neurons = RecordedUnits.of(experiment.config()).count();
    sample = Vectors.evenlySpaced(neurons, allNeurons ? neurons : MOST_NEURONS);
    responses = experiment.tasks().stream().map(_ -> new ResponseSums(experiment.config().time(), sample)).toList();
  }

  void add(int task, SimulatedSpikes trial) {
    responses.get(task).add(trial);
  }

  /**
   * The result; to be called after all trials.
   *
   * @param shown neurons that figures show; empty: all that were tested
   */
  NetworkOverview overview(int[] shown, AttributeTable neurons) {
    TargetRates targets = network.targetRates(sample);
    float[][][] model = responses.stream().map(ResponseSums::ratesHz).toArray(float[][][]::new);
    return new NetworkOverview(
        shown, targets.trials(), Optional.of(new PopulationRates(sample, model, targets.hz())),
        Optional.of(weights(network.weights(), neurons)));
  }

  /** The weights between areas; between the two populations if no areas are known. */
  private GroupWeights weights(LearnedRows weights, AttributeTable attributes) {
    RecordedUnits units = RecordedUnits.of(experiment.config());
    int neurons = units.allNeurons();
    int feedForward = experiment.model().feedForward();
    boolean areas = attributes.has(TestResults.AREA);
    String[] names = new String[neurons + feedForward];
    Arrays.fill(names, FEED_FORWARD);
    for (int neuron = 0; neuron < neurons; neuron++) {
      names[neuron] =
          areas ? units.group(attributes, TestResults.AREA, neuron) : HiddenNeurons.population(experiment.config(), neuron);
    }
    List<String> groups = Stream.concat(
        Arrays.stream(names, 0, neurons).distinct().sorted(), Arrays.stream(names, neurons, names.length).distinct()).distinct().toList();
    int[] groupOf = Arrays.stream(names).mapToInt(groups::indexOf).toArray();
    return GroupWeights.of(experiment.model().plasticSynapses(), weights, groups, groupOf, neurons);
  }
}
