package io.entrain.fit.calibration;

import io.entrain.engine.linalg.Roots;
import io.entrain.engine.linalg.Vectors;
import io.entrain.input.TransferFunction;
import io.entrain.recordings.CellTypes;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.DoseResponse;
import io.entrain.recordings.LocalCircuit;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import io.entrain.training.experiment.Experiment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates stimulations as currents in their stated direction, where the recorded rates of their neurons do not show it. Neurons that were
 * held at such rates would get weights with the wrong sign. A network has no feedback that could reverse their response, so its stimulated
 * neurons follow the current, and only the others respond as recorded.
 *
 * <p>Nothing determines the size of the current, since the weights make up for it. By convention, the relative change of the rate of the
 * stimulated neurons is proportional to the change of the input that the rates of their neighbours imply. Stimulations of the same neurons
 * can then share their weights. The change in a predicted stimulation follows from the learned ones by their {@link DoseResponse}.
 *
 * <p>If one stimulation of some neurons is a current, so are all of their stimulations with a direction, unless only predicted ones need
 * it.
 */
public final class StimulationCurrents {
  /** Rates show a stimulation if their relative change in its direction is at least this fraction of that of the neighbours. */
  private static final double MIN_RELATIVE_CHANGE = 0.5;

  /** The relative change of the rate for a change of the input of the neighbours by one threshold. Strong light about triples the rate. */
  private static final double EXCITING_GAIN = 6;

  /** The same if light inhibits. It is lower, since a rate cannot fall below 0, and higher doses are to have an effect, too. */
  private static final double INHIBITING_GAIN = 2.5;

  /** The limits of the relative change. */
  private static final double MAX_DECREASE = 0.9;
  private static final double MAX_INCREASE = 9;

  /** Lower rates count as this one, Hz. */
  private static final double MIN_RATE_HZ = TransferFunction.ZERO_RATE_FLOOR_HZ;

  /** The search for a current, in units of the threshold. The result is rounded, so that users can type it. */
  private static final double STEPS_PER_THRESHOLD = 1000;
  private static final double MAX_CURRENT = 4;
  private static final double TOLERANCE = 1e-6;

  private final Draft draft;
  /** The stimulations that have neighbours, whose rates could show their effect. */
  private final List<Light> lights = new ArrayList<>();

  /** A stimulation in all of its conditions. */
  private record Light(List<Stimulation> conditions, LocalCircuit circuit) {
    Stimulation first() {
      return conditions.getFirst();
    }

    /** That of the stated direction; 0 if there is none. */
    int sign() {
      return first().dose().sign();
    }
  }

  private StimulationCurrents(Draft draft, Session recording, CellTypes types) {
    this.draft = draft;
    List<SessionPart> sessions = SessionPart.of(recording);
    Map<String, List<Stimulation>> conditions =
        draft.network().stimulations().stream().collect(Collectors.groupingBy(Stimulation::name, LinkedHashMap::new, Collectors.toList()));
    for (List<Stimulation> own : conditions.values()) {
      int[] observed = sessions.stream().filter(session -> session.ownTask(own.getFirst().task()) >= 0)
          .flatMapToInt(session -> Arrays.stream(session.neurons())).sorted().toArray();
      LocalCircuit circuit = LocalCircuit.of(own.getFirst(), observed, recording.neurons(), types);
      if (circuit.stimulated().length > 0 && circuit.neighbours().length > 0) {
        lights.add(new Light(own, circuit));
      }
    }
  }

  /** Returns the draft with the currents. The targets of their neurons are those of the control condition plus the current. */
  public static Draft addTo(Draft draft, Session recording, CellTypes types) {
    Map<String, Double> currents = new StimulationCurrents(draft, recording, types).currents();
    if (currents.isEmpty()) {
      return draft;
    }
    Experiment changed = draft.network().withTasks(
        task -> task.stimulation().flatMap(each -> Optional.ofNullable(currents.get(each.name())).map(each::withCurrent)).map(task::with)
            .orElse(task));
    TargetFormula targets = (condition, bin, neuron) -> {
      Optional<Stimulation> driving =
          changed.tasks().get(condition).stimulation().filter(each -> each.current().isPresent() && each.stimulates(neuron));
      if (driving.isEmpty()) {
        return changed.tasks().get(condition).targets().get(bin, neuron);
      }
      Stimulation light = driving.get();
      boolean during =
          bin >= light.firstRow(draft.binMs(), draft.rates().bins()) && bin < light.endRow(draft.binMs(), draft.rates().bins());
      return changed.tasks().get(light.undisturbed()).targets().get(bin, neuron) + (during ? light.current().orElseThrow() : 0);
    };
    return Draft.of(targets.applyTo(changed), draft.cells(), draft.afterMs());
  }

  /** The currents by the names of their stimulations. */
  private Map<String, Double> currents() {
    Map<String, Double> currents = new HashMap<>();
    for (Light light : lights) {
      List<Light> learned =
          lights.stream().filter(each -> each.first().learned() && each.first().neurons().equals(light.first().neurons())).toList();
      boolean driven = areDriven(learned) ? light.sign() != 0 : !learned.isEmpty() && !light.first().learned() && needsCurrent(light);
      if (driven) {
        currents.put(light.first().name(), currentFor(light, wantedChange(light, learned)));
      }
    }
    return currents;
  }

  /** If a learned stimulation needs a current, all of the same neurons get one, because the weights fit only one kind of change. */
  private boolean areDriven(List<Light> learned) {
    return learned.stream().anyMatch(this::needsCurrent) && learned.stream().allMatch(light -> light.sign() != 0);
  }

  /** The relative change of the rate that a current is to cause. {@code learned}: the learned stimulations of the same neurons. */
  private double wantedChange(Light light, List<Light> learned) {
    double strongestInhibition = learned.stream().filter(each -> each.sign() < 0).mapToDouble(this::inputOfNeighbours).max().orElse(0);
    double gain = strongestInhibition > 0 ? Math.min(INHIBITING_GAIN, MAX_DECREASE / strongestInhibition) : EXCITING_GAIN;
    ToDoubleFunction<Light> learnedChange = areDriven(learned)
        ? each -> each.sign() * gain * inputOfNeighbours(each)
        : each -> relativeChange(each, each.circuit.stimulated());
    double change = 0;
    for (DoseResponse.Term term : DoseResponse.of(light.first(), learned.stream().map(Light::first).toList()).terms()) {
      Stream<Light> withThisDose = learned.stream().filter(each -> term.stimulations().contains(each.first()));
      change += term.weight() * withThisDose.mapToDouble(learnedChange).average().orElseThrow();
    }
    return Math.clamp(light.sign() * Math.abs(change), -MAX_DECREASE, MAX_INCREASE);
  }

  /** Whether a stimulation has a direction that the rates of its neurons do not show. */
  private boolean needsCurrent(Light light) {
    double needed = MIN_RELATIVE_CHANGE * Math.abs(relativeChange(light, light.circuit.neighbours()));
    return light.sign() != 0 && light.sign() * relativeChange(light, light.circuit.stimulated()) < needed;
  }

  /** The change of the mean rate of some neurons, as a fraction of their undisturbed rate. */
  private double relativeChange(Light light, int[] neurons) {
    return meanHz(light, Stimulation::task, neurons) / meanHz(light, Stimulation::undisturbed, neurons) - 1;
  }

  /** The size of the change of the input that a cell needs to follow the mean rate of the neighbours, in units of the threshold. */
  private double inputOfNeighbours(Light light) {
    int[] neighbours = light.circuit.neighbours();
    TransferFunction cell = draft.cells()[neighbours[0]];
    double undisturbed = cell.meanInput(meanHz(light, Stimulation::undisturbed, neighbours));
    return Math.abs(cell.meanInput(meanHz(light, Stimulation::task, neighbours)) - undisturbed) / cell.unit();
  }

  /** The mean rate of some neurons at the time of a stimulation, in its tasks or in their controls. */
  private double meanHz(Light light, ToIntFunction<Stimulation> task, int[] neurons) {
    DoubleSummaryStatistics ratesHz = new DoubleSummaryStatistics();
    for (Stimulation condition : light.conditions) {
      int end = condition.endRow(draft.binMs(), draft.rates().bins());
      for (int bin = condition.firstRow(draft.binMs(), draft.rates().bins()); bin < end; bin++) {
        for (int neuron : neurons) {
          ratesHz.accept(draft.rates().hz(task.applyAsInt(condition), bin, neuron));
        }
      }
    }
    return Math.max(MIN_RATE_HZ, ratesHz.getAverage());
  }

  /** The current that changes the mean rate of the stimulated neurons by this fraction, if their synaptic input stays as it is. */
  private double currentFor(Light light, double change) {
    int[] stimulated = light.circuit.stimulated();
    double[] inputs = Vectors.of(
        stimulated.length, i -> draft.cells()[stimulated[i]].meanInput(meanHz(light, Stimulation::undisturbed, new int[] {stimulated[i]})));
    double wantedHz = (1 + change) * totalHz(stimulated, i -> inputs[i]);
    double unit = draft.cells()[stimulated[0]].unit();
    double units =
        Roots.ofIncreasing(added -> totalHz(stimulated, i -> inputs[i] + added * unit) - wantedHz, -MAX_CURRENT, MAX_CURRENT, TOLERANCE);
    double steps = STEPS_PER_THRESHOLD / StrictMath.pow(10, Math.rint(StrictMath.log10(unit)));
    return Math.rint(steps * units * unit) / steps;
  }

  private double totalHz(int[] neurons, IntToDoubleFunction input) {
    double totalHz = 0;
    for (int i = 0; i < neurons.length; i++) {
      totalHz += draft.cells()[neurons[i]].rate(input.applyAsDouble(i));
    }
    return totalHz;
  }
}
