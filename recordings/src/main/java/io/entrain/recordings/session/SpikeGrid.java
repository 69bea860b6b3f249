package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Spike times that are all multiples of a coarse step. They are bins, not exact times: shorter bins would show spikes that alternate with
 * silence.
 *
 * @param originS the beginning of the first bin
 */
public record SpikeGrid(double originS, double stepS) {
  /** A finer grid is that of the samples, or of times in whole milliseconds. */
  private static final double MIN_STEP_S = 2.5e-3;
  private static final int MIN_SPIKES = 100;
  /** Times in single precision miss the grid by up to this fraction of a step. */
  private static final double TOLERANCE = 0.02;
  /** The fraction of the spikes that must share their time with another one; regular firing alone makes no grid. */
  private static final double MIN_COINCIDENT = 0.01;
  private static final int SAMPLE = 100_000;
  private static final long MAX_VALUES = 1L << 29;

  /** The grid of the spikes; empty if their times are finer. */
  public static Optional<SpikeGrid> of(SpikeRecording spikes) {
    double[] times = sample(spikes);
    double[] steps = steps(times);
    double least = Arrays.stream(steps).min().orElse(0);
    if (steps.length < MIN_SPIKES || steps.length > (1 - MIN_COINCIDENT) * times.length || least < MIN_STEP_S) {
      return Optional.empty();
    }
    double usual = Arrays.stream(steps).filter(step -> step < 1.5 * least).average().orElse(least);
    double stepS = (times[times.length - 1] - times[0]) / Arrays.stream(steps).map(step -> Math.rint(step / usual)).sum();
    double firstS = spikes.firstS();
    if (!Arrays.stream(spikes.times()).allMatch(time -> isWhole((time - firstS) / stepS))) {
      return Optional.empty();
    }
    boolean centres = isWhole(firstS / stepS - 0.5);
    return Optional.of(new SpikeGrid(centres ? firstS - stepS / 2 : firstS, stepS));
  }

  /** The shortest time between different spikes of any units, s. */
  static double leastStepS(SpikeRecording spikes) {
    return Arrays.stream(steps(sample(spikes))).min().orElse(Double.POSITIVE_INFINITY);
  }

  private static double[] sample(SpikeRecording spikes) {
    return Arrays.stream(spikes.times()).limit(SAMPLE).sorted().toArray();
  }

  private static double[] steps(double[] times) {
    return IntStream.range(1, times.length).mapToDouble(i -> times[i] - times[i - 1]).filter(step -> step > 1e-6).toArray();
  }

  static boolean isWhole(double number) {
    return Math.abs(number - Math.rint(number)) < TOLERANCE;
  }

  /** Whether bins of this length, s, each hold the same number of steps. */
  public boolean divides(double binWidthS) {
    return binWidthS > stepS / 2 && isWhole(binWidthS / stepS);
  }

  /**
   * The spikes as binned activity, with a margin of silence so that the first and the last trial are kept.
   *
   * @throws ConfigException if there are too many bins
   */
  public BinnedRecording binned(SpikeRecording spikes, double marginS) {
    int units = spikes.units().rows();
    double margin = Math.ceil(marginS / stepS);
    double bins = Math.floor((spikes.lastS() - originS) / stepS + TOLERANCE) + 1 + 2 * margin;
    if (bins * units > MAX_VALUES) {
      throw new ConfigException(
          "the spike times are multiples of %s ms, and too many bins of this length would be needed; save exact times, or fewer units"
              .formatted(stepText()));
    }
    float[] counts = new float[((int) bins) * units];
    for (int unit = 0; unit < units; unit++) {
      for (int spike = spikes.offsets()[unit]; spike < spikes.offsets()[unit + 1]; spike++) {
        int bin = (int) ((spikes.times()[spike] - originS) / stepS + TOLERANCE + margin);
        counts[bin * units + unit]++;
      }
    }
    return BinnedRecording.ofTrials(spikes.units(), 1, Segments.from(originS - margin * stepS), stepS, (int) bins, counts)
        .with(spikes.trials()).observedOnly(spikes.observed());
  }

  /** The end of the bin with the last spike, s. */
  public double endS(SpikeRecording spikes) {
    return originS + (Math.floor((spikes.lastS() - originS) / stepS + TOLERANCE) + 1) * stepS;
  }

  /** The step in ms, for messages. */
  public String stepText() {
    return AttributeTable.cell(Math.rint(stepS * 1e6) / 1e3);
  }
}
