package io.entrain.perturbation;

import io.entrain.training.checkpoint.WeightsId;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the perturbation of each of some neurons by itself does to the rate of each unit, in the {@link TimeBins#measured} period and on
 * average over the tasks. The units are the neurons that are not hidden.
 *
 * @param choice all neurons that were perturbed in turn, and how
 * @param trials number of pairs of trials of each task
 * @param fromMs as {@link PerturbationResults#fromMs}
 * @param measured the period of the rates
 * @param rows the effects of each perturbed neuron
 * @param qValues the lowest false discovery rate at which each effect is found, {@code [row][unit]}; NaN where there is no p-value
 */
public record ScreenResults(
    PerturbationChoice choice, int trials, WeightsId weights, String parametersDigest, double fromMs, double toMs, TimeBins.Period measured,
    List<Row> rows, double[][] qValues) {
  /** The expected fraction of the found effects that are due to chance. */
  public static final double FALSE_DISCOVERY_RATE = 0.05;

  /**
   * The effects of one neuron on all units.
   *
   * @param neuron the perturbed neuron, from 0
   * @param eventPairs for each task, the number of pairs with a population event, which are left out of everything else
   * @param ratesHz the rate of each unit without the perturbation, in the same pairs as its change
   * @param pValues NaN for the perturbed neuron itself, and where the change is zero by construction
   * @param unreached the units to which no synapses lead from the neuron, so that their change is zero by construction
   * @param othersHz the mean change of all other units
   */
  public record Row(
      int neuron, int[] eventPairs, double[] ratesHz, RateChange change, double[] pValues, BitSet unreached, Estimate othersHz) {
    /** Whether the change of any other unit is a measurement. */
    public boolean reachesOthers() {
      return unreached.cardinality() < pValues.length - (neuron < pValues.length ? 1 : 0);
    }
  }

  public int units() {
    return rows.getFirst().ratesHz.length;
  }

  /** Whether an effect stands out from the noise, given the number of all effects in the screen. */
  public boolean isFound(int row, int unit) {
    return qValues[row][unit] <= FALSE_DISCOVERY_RATE;
  }

  /** The rate of a unit to which its change refers. */
  public double rateHz(int row, int unit) {
    return rows.get(row).ratesHz[unit];
  }

  /** The change of a unit, with its standard error over pairs of trials. */
  public Estimate changeHz(int row, int unit) {
    return rows.get(row).change.of(unit);
  }

  /** The number of a row and a unit whose effect is found. */
  public record Cell(int row, int unit) {}

  /** All found effects, row after row. */
  public Stream<Cell> found() {
    return IntStream.range(0, rows.size()).boxed()
        .flatMap(row -> IntStream.range(0, units()).filter(unit -> isFound(row, unit)).mapToObj(unit -> new Cell(row, unit)));
  }

  /** The number of effects that were tested. */
  public long tests() {
    return Arrays.stream(qValues).flatMapToDouble(Arrays::stream).filter(q -> !Double.isNaN(q)).count();
  }

  /** The number of effects that are zero by construction. */
  public long unreached() {
    return rows.stream().mapToLong(row -> row.unreached.cardinality()).sum();
  }
}
