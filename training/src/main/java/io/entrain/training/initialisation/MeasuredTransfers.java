package io.entrain.training.initialisation;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.input.RicciardiTransfer;
import io.entrain.input.SimulatedTransfer;
import io.entrain.input.TransferFunction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Corrects transfer functions by what their neurons do in the untrained balanced network. These functions assume a noise that depends on
 * neither the size nor the density of the network. A curve that is too flat makes all differences between rates too large, so the trained
 * neurons become too selective.
 *
 * <p>The neurons of a balanced network have very different mean inputs, so groups of them with similar inputs are points of the true curve.
 * Each function is shifted along the axis of the input, so that it passes through these points.
 */
final class MeasuredTransfers {
  private static final int MAX_GROUPS = 16;
  private static final int MIN_GROUP_SIZE = 8;
  /** With fewer spikes, the rate of a neuron is too uncertain. */
  private static final int MIN_SPIKES = 3;

  /** The noise matters less at high rates, so the shift vanishes at this multiple of the highest measured one. */
  private static final double UNSHIFTED = 4;

  /** A formula is evaluated from this rate on, at rates that differ by this factor. */
  private static final double LOWEST_HZ = 0.02;
  private static final double RATE_STEP = 1.15;

  /** At this rate, the neurons need so much more input than their functions say. */
  private record Point(double rateHz, double shift) {}

  private final List<Point> points = new ArrayList<>();

  private MeasuredTransfers(TransferFunction[] assumed, IntStream neurons, StaticNetwork.Activity activity) {
    double[] ratesHz = activity.ratesHz();
    int[] byInput = neurons.filter(neuron -> ratesHz[neuron] * activity.seconds() >= MIN_SPIKES)
        .filter(neuron -> !(assumed[neuron] instanceof SimulatedTransfer cell) || ratesHz[neuron] <= cell.highestHz()).boxed()
        .sorted(Comparator.comparingDouble(neuron -> activity.inputs()[neuron])).mapToInt(Integer::intValue).toArray();
    long groups = Math.min(Math.ceilDiv(byInput.length, MIN_GROUP_SIZE), MAX_GROUPS);
    for (long group = 0; group < groups; group++) {
      long first = group * byInput.length / groups;
      long end = (group + 1) * byInput.length / groups;
      double root = 0;
      double shift = 0;
      for (int neuron : Arrays.copyOfRange(byInput, (int) first, (int) end)) {
        root += Math.sqrt(ratesHz[neuron]) / (end - first);
        shift += (activity.inputs()[neuron] - assumed[neuron].meanInput(ratesHz[neuron])) / (end - first);
      }
      if (points.isEmpty() || root * root > points.getLast().rateHz) {
        points.add(new Point(root * root, shift));
      }
    }
    if (points.isEmpty()) {
      points.add(new Point(LOWEST_HZ, 0));
    }
    points.add(new Point(UNSHIFTED * points.getLast().rateHz, 0));
  }

  /** Returns the corrected function of each neuron of the network. Of simulated functions, only those of trained neurons are known. */
  static TransferFunction[] of(TransferFunction[] assumed, IntPredicate trained, StaticNetwork.Activity activity, ExperimentConfig config) {
    TransferFunction[] corrected = assumed.clone();
    for (int[] neurons : populations(config, _ -> true)) {
      IntStream known = Arrays.stream(neurons).filter(neuron -> trained.test(neuron) || assumed[neuron] instanceof RicciardiTransfer);
      MeasuredTransfers measured = new MeasuredTransfers(assumed, known, activity);
      Map<List<Double>, TransferFunction> ofKinds = new HashMap<>();
      for (int neuron : neurons) {
        corrected[neuron] = ofKinds.computeIfAbsent(
            List.of(assumed[neuron].meanInput(LOWEST_HZ), assumed[neuron].rateAboveRest(1)),
            _ -> measured.shifted(assumed[neuron], config.dynamics().cell().lif().refracMs(), config.time().dtMs()));
      }
    }
    return corrected;
  }

  /** The chosen excitatory neurons, and the inhibitory ones, which get more noise. A population without any is left out. */
  static List<int[]> populations(ExperimentConfig config, IntPredicate chosen) {
    PopulationConfig population = config.population();
    return Stream.of(true, false)
        .map(
            excitatory -> IntStream.range(0, population.neurons()).filter(chosen).filter(i -> population.isExcitatory(i) == excitatory)
                .toArray())
        .filter(neurons -> neurons.length > 0).toList();
  }

  private TransferFunction shifted(TransferFunction cell, double refractoryMs, double stepMs) {
    double highestHz = cell instanceof SimulatedTransfer simulated ? simulated.highestHz() : 1000 / (refractoryMs + stepMs);
    double[] ratesHz = DoubleStream.concat(
        DoubleStream.iterate(LOWEST_HZ, rateHz -> RATE_STEP * rateHz < highestHz, rateHz -> RATE_STEP * rateHz), DoubleStream.of(highestHz))
        .toArray();
    double[] inputs = Vectors.of(ratesHz.length, i -> cell.meanInput(ratesHz[i]) + shiftAt(ratesHz[i]));
    return SimulatedTransfer.through(inputs, ratesHz, cell instanceof SimulatedTransfer simulated ? simulated.deadTimeMs() : refractoryMs);
  }

  /** The shift is linear in the square root of the rate between the points, and constant beyond them. */
  private double shiftAt(double rateHz) {
    int next = 1;
    while (next < points.size() - 1 && points.get(next).rateHz < rateHz) {
      next++;
    }
    Point lower = points.get(next - 1);
    Point upper = points.get(next);
    double fraction = (Math.sqrt(rateHz) - Math.sqrt(lower.rateHz)) / (Math.sqrt(upper.rateHz) - Math.sqrt(lower.rateHz));
    return lower.shift + Math.clamp(fraction, 0, 1) * (upper.shift - lower.shift);
  }
}
