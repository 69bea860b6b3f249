package io.entrain.fit.network;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.fit.coupling.ResponseDirection;
import io.entrain.fit.coupling.StimulationResponse;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.perturbation.Estimate;
import io.entrain.recordings.CellTypes;
import io.entrain.recordings.Dose.Direction;
import io.entrain.recordings.LocalCircuit;
import io.entrain.recordings.Stimulation;
import io.entrain.training.metrics.TestResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the learned effects of stimulations that weights with the signs of the given cell types cannot cause. */
public final class TypeContradictions {
  private TypeContradictions() {}

  /** {@code mayBeParadoxical}: whether the direction of the light, which is not stated, could resolve it. */
  private record Contradiction(String text, boolean mayBeParadoxical) {}

  /** Refuses to learn light on interneurons whose effect would be missed only because its direction is not stated. */
  public static void requireDirections(TrainingSet training, String excitatory) {
    List<Stimulation> undirected = training.learnedStimulations().stream().filter(each -> each.dose().direction().isEmpty()).toList();
    find(training, excitatory, undirected).stream().filter(Contradiction::mayBeParadoxical).findFirst().ifPresent(found -> {
      throw new ConfigException(found.text());
    });
  }

  /**
   * Returns a warning for each such stimulation.
   *
   * @param excitatory the condition on the excitatory neurons
   * @param ofNetwork its stimulations, which say how it simulates them
   */
  public static List<String> of(TrainingSet training, String excitatory, List<Stimulation> ofNetwork) {
    return find(training, excitatory, ofNetwork).stream().map(Contradiction::text).distinct().toList();
  }

  private static List<Contradiction> find(TrainingSet training, String excitatory, List<Stimulation> ofNetwork) {
    AttributeTable all = training.description().neurons();
    CellTypes types = CellTypes.of(all, excitatory);
    List<Contradiction> found = new ArrayList<>();
    for (TrainingTrials session : training.sessions()) {
      List<Stimulation> learned = session.part().stimulations(ofNetwork).stream().filter(Stimulation::learned).toList();
      if (learned.isEmpty()) {
        continue;
      }
      AttributeTable neurons = all.select(session.part().neurons());
      CellTypes ownTypes = types.select(session.part().neurons());
      for (StimulationResponse response : StimulationResponse.of(session.read(), learned)) {
        contradiction(response, neurons, ownTypes).ifPresent(found::add);
      }
    }
    return found;
  }

  private static Optional<Contradiction> contradiction(StimulationResponse response, AttributeTable neurons, CellTypes types) {
    Stimulation stimulation = response.stimulation();
    LocalCircuit circuit = LocalCircuit.of(stimulation, neurons, types);
    Optional<Direction> inNetwork =
        stimulation.current().isPresent() ? stimulation.dose().direction() : ResponseDirection.of(response, circuit).ofRates();
    int possibleSign = circuit.cellType() * inNetwork.map(Direction::sign).orElse(0);
    int[] others = Indices.where(neurons.rows(), neuron -> !stimulation.stimulates(neuron));
    for (Map.Entry<String, int[]> area : neurons.select(others).groups(TestResults.AREA).entrySet()) {
      Estimate changeHz = response.changeHz(Vectors.select(others, area.getValue()));
      if (changeHz.isBeyondErrors() && possibleSign * changeHz.mean() < 0) {
        return Optional.of(describe(stimulation, circuit.cellType(), inNetwork.orElseThrow(), area.getKey(), changeHz.mean()));
      }
    }
    return Optional.empty();
  }

  private static Contradiction describe(Stimulation stimulation, int cellType, Direction direction, String area, double changeHz) {
    boolean mayBeParadoxical = cellType < 0 && stimulation.dose().direction().isEmpty();
    String remedy = mayBeParadoxical
        ? "This may be the paradoxical effect: state the direction of the light, excite or inhibit, in the column direction of the "
            + "table of `stimulations`, and convert again."
        : "It may pass through neurons that were not recorded. Check the types, or fit without `excitatory`.";
    String text = ("Stimulation %s contradicts `excitatory`: its %s neurons fire %s, and the rate of the other neurons%s %s. Weights of "
        + "that type cannot cause this, so the network misses the effect. %s").formatted(
            SafeText.printableWords(stimulation.name()), cellType < 0 ? "inhibitory" : "excitatory",
            direction == Direction.EXCITE ? "more" : "less", area.isEmpty() ? "" : " of " + SafeText.printableWords(area),
            changeHz > 0 ? "rises" : "falls", remedy);
    return new Contradiction(text, mayBeParadoxical);
  }
}
