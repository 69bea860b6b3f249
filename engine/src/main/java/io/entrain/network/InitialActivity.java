package io.entrain.network;

/**
 * Results of the initial pass, in which the network has static synapses only.
 *
 * @param meanCurrent mean synaptic current of each neuron ({@code uavg})
 * @param currentSpread mean over the recorded neurons of the standard deviation of their current over time ({@code ustd})
 * @param inhibitoryRateHz mean rate of the inhibitory neurons, NaN if there are none
 * @param synchrony the fraction of the variance of their currents that the recorded neurons share, from 0 to 1 (the square of the measure
 *     of Golomb and Rinzel); NaN if it is not known. It is not stored
 */
public record InitialActivity(
    int[] spikeCounts, double[] meanCurrent, double currentSpread, double excitatoryRateHz, double inhibitoryRateHz, double synchrony) {
  /** Results whose synchrony is not known. */
  public InitialActivity(int[] spikeCounts, double[] meanCurrent, double currentSpread, double excitatoryRateHz, double inhibitoryRateHz) {
    this(spikeCounts, meanCurrent, currentSpread, excitatoryRateHz, inhibitoryRateHz, Double.NaN);
  }
}
