package io.entrain.session.bins;

import io.entrain.config.ConfigException;
import io.entrain.linalg.Quantiles;
import io.entrain.linalg.Vectors;
import io.entrain.session.Note;
import io.entrain.session.reading.ReadingLog;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Recognises fluorescence, whose slow decay a network would learn as activity, by the shapes of its traces. They rise quickly and decay
 * slowly, and raw ones have a baseline. Counts, smoothed rates and deconvolved traces fall as quickly as they rise.
 *
 * @param traces {@code [(trial * frames + frame) * cells + cell]}; NaN: no data
 */
record TraceShapes(float[] traces, int frames, int cells, double frameS) {
  /** A deconvolved trace of this length comes nearer to 0 than this fraction of its mean. */
  private static final int MIN_FRAMES = 500;
  private static final double MAX_BASELINE = 0.3;
  /** Shorter traces may be mean responses, which can have any shape. */
  private static final double MIN_DURATION_S = 20;
  /** Changes are measured over about the rise time of an indicator, s. */
  private static final double RISE_S = 0.15;
  /** Fluorescence has at least this correlation after that time. Rates that were filtered with a time constant of 100 ms have 0.22. */
  private static final double MIN_CORRELATION = 0.45;
  /** The mean skewness of the changes must be at least this, and so many of its standard errors. */
  private static final double MIN_SKEWNESS = 0.3;
  private static final double MIN_STANDARD_ERRORS = 5;
  /** Denoised fluorescence decreases in more than this share of its frames, and deconvolved traces in half of them. */
  private static final double MIN_DECREASES = 0.7;
  private static final double MAX_SMOOTHNESS = 0.4;
  private static final double MAX_BASELINE_HZ = 100;

  /**
   * The shape of one trace.
   *
   * @param skewness that of its changes
   * @param correlation that of the values before and after a change, without the noise of single frames
   * @param decreases their share of the changes from one frame to the next
   * @param smoothness the correlation of successive changes, which is near 1 for smoothed rates and negative for noise
   */
  private record Shape(DoubleSummaryStatistics values, double skewness, double correlation, double decreases, double smoothness) {
    boolean hasBaseline() {
      return values.getCount() >= MIN_FRAMES && values.getMin() > MAX_BASELINE * values.getAverage();
    }
  }

  /**
   * Refuses fluorescence, or warns of it.
   *
   * @param deconvolved whether the traces are said to be deconvolved; otherwise nothing is known of them, and they are read as rates
   */
  void check(String name, boolean deconvolved, ReadingLog log) {
    List<Shape> shapes = IntStream.range(0, cells).mapToObj(this::shape).toList();
    boolean baseline = 2 * shapes.stream().filter(Shape::hasBaseline).count() > cells;
    long longest = shapes.stream().mapToLong(shape -> shape.values.getCount()).max().orElse(0);
    double[] skewness = shapes.stream().mapToDouble(Shape::skewness).filter(Double::isFinite).toArray();
    double standardError = Math.sqrt(6.0 * lag() / longest / skewness.length);
    boolean asymmetric = longest * frameS >= MIN_DURATION_S && Vectors.mean(skewness) > MIN_STANDARD_ERRORS * standardError;
    boolean decays = asymmetric && Vectors.mean(skewness) > MIN_SKEWNESS && median(shapes, Shape::correlation) > MIN_CORRELATION;
    boolean denoised = decays && median(shapes, Shape::decreases) > MIN_DECREASES;
    boolean abrupt = denoised || median(shapes, Shape::smoothness) < MAX_SMOOTHNESS;
    double meanHz = shapes.stream().mapToDouble(shape -> shape.values.getAverage()).average().orElse(0) / frameS;
    String raised = name + " stays far above 0, like raw fluorescence; " + ImagingTraces.DECONVOLVE;
    String slow = name + " rises quickly and decays slowly, like the fluorescence of calcium imaging; " + ImagingTraces.DECONVOLVE;
    String ifRates = ". If it has firing rates, say so with --values rates";
    if (baseline && (deconvolved || asymmetric && abrupt || meanHz > MAX_BASELINE_HZ)) {
      throw new ConfigException(raised + ifRates);
    } else if (decays && abrupt && !deconvolved) {
      throw new ConfigException(slow + ifRates + ", and if it is deconvolved already, with --values deconvolved");
    } else if (deconvolved ? denoised : decays || baseline) {
      log.note(Note.doubt((decays ? slow : raised) + ifRates));
    }
  }

  private static double median(List<Shape> shapes, ToDoubleFunction<Shape> measure) {
    return Quantiles.of(shapes.stream().mapToDouble(measure).toArray()).median();
  }

  private int lag() {
    return (int) Math.max(1, Math.rint(RISE_S / frameS));
  }

  private Shape shape(int cell) {
    double[] trace = new double[traces.length / cells];
    Arrays.setAll(trace, frame -> traces[frame * cells + cell]);
    DoubleSummaryStatistics values = Arrays.stream(trace).filter(Double::isFinite).summaryStatistics();
    double mean = values.getAverage();
    int lag = lag();
    int changes = 0;
    double squares = 0;
    double cubes = 0;
    double nextFrame = 0;
    double afterLag = 0;
    double decreases = 0;
    double increases = 0;
    double stepSquares = 0;
    double stepProducts = 0;
    for (int frame = 0; frame + lag + 1 < trace.length; frame++) {
      double change = trace[frame + lag] - trace[frame];
      if (frame % frames + lag + 1 < frames && Double.isFinite(change + trace[frame + 1] + trace[frame + 2] + trace[frame + lag + 1])) {
        changes++;
        double step = trace[frame + 1] - trace[frame];
        decreases += step < 0 ? 1 : 0;
        increases += step > 0 ? 1 : 0;
        stepSquares += step * step;
        stepProducts += step * (trace[frame + 2] - trace[frame + 1]);
        squares += change * change;
        cubes += change * change * change;
        nextFrame += (trace[frame] - mean) * (trace[frame + 1] - mean);
        afterLag += (trace[frame] - mean) * (trace[frame + lag + 1] - mean);
      }
    }
    double variance = squares / changes;
    return new Shape(
        values, cubes / changes / (variance * Math.sqrt(variance)), afterLag / nextFrame, decreases / (decreases + increases),
        stepProducts / stepSquares);
  }
}
