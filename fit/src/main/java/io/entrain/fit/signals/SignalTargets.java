package io.entrain.fit.signals;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.glm.SignalTrial;
import io.entrain.fit.rates.TruncatedSvd;
import io.entrain.random.RandomStream;
import io.entrain.training.metrics.RecordedUnits;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;

/**
 * The total input that each neuron should have in a trial. That of a recorded neuron gives it the rate of the GLM. A hidden neuron follows
 * a random mixture of the principal components of these rates, plus smooth noise that tells the time.
 */
final class SignalTargets {
  /** The rate of a neuron follows its current this much later. */
  static final double RESPONSE_DELAY_S = 0.002;

  private static final int COMPONENTS = 16;

  /** The components come from about so many times of the training trials. */
  private static final int SAMPLES = 6000;

  private static final double HIDDEN_HZ = 15;

  /** The standard deviation of the input of a hidden neuron, in units of the threshold, and the share of its variance that is noise. */
  private static final double AMPLITUDE = 2;
  private static final double CLOCK_SHARE = 0.4;

  /** The standard deviation of the kernel that smooths the noise, s. */
  private static final double CLOCK_WIDTH_S = 0.15;

  private static final double MAX_DEVIATIONS = 3;

  private final SignalModel model;
  private final List<RateCurve> curves;
  private final int units;
  private final double[] meanRatesHz;
  private final double[] timesS;

  private final Memory memory;

  /** What each hidden neuron gets in all trials, {@code [time][hidden neuron]}. */
  private final double[][] clock;

  /** The mean state, the loadings of its components, their shares in each hidden neuron, and the largest size of such a mixture. */
  private record Memory(double[] centre, double[][] loadings, double[][] mixtures, double limit) {
    double[] inputs(double[] state, int hidden) {
      double[] deviations = Vectors.difference(state, centre);
      double[] mixed = new double[hidden];
      for (int component = 0; component < mixtures.length; component++) {
        Vectors.addScaled(mixed, mixtures[component], Vectors.dot(loadings[component], deviations));
      }
      return Vectors.of(hidden, neuron -> Math.clamp(mixed[neuron], -limit, limit));
    }
  }

  /** {@code timesS}: those of the targets, after the beginning of the window. */
  SignalTargets(Draft draft, SignalModel model, List<RateCurve> curves, double[] timesS) {
    this.model = model;
    this.curves = curves;
    this.timesS = timesS;
    ExperimentConfig config = draft.network().config();
    units = RecordedUnits.of(config).count();
    meanRatesHz = model.meanRatesHz();
    int hidden = curves.size() - units;
    clock = new double[timesS.length][hidden];
    RandomStream random = RandomStream.of(config.seed(), "hidden-targets");
    memory = hidden == 0
        ? new Memory(new double[units], new double[0][], new double[0][], 0)
        : chooseMemory(random, hidden, AMPLITUDE * Math.sqrt(1 - CLOCK_SHARE) * draft.cells()[units].unit());
    Parallel.forEach(hidden, neuron -> fillClock(neuron, random, AMPLITUDE * draft.cells()[units + neuron].unit()));
  }

  /** What hidden neurons must know at each time. Weighted by the root of its mean, a logarithm of a rate counts as in the likelihood. */
  private double[] state(double[] logRates) {
    return Vectors.of(units, unit -> Math.sqrt(meanRatesHz[unit]) * logRates[unit]);
  }

  private double[][] logRates(SignalTrial trial) {
    return model.logRates(trial, trial.task(), Vectors.of(timesS.length, time -> timesS[time] + RESPONSE_DELAY_S));
  }

  private Memory chooseMemory(RandomStream random, int hidden, double amplitude) {
    List<SignalTrial> trials = model.trials();
    int[] chosen = Vectors.evenlySpaced(trials.size(), SignalStart.MAX_TRIALS);
    int stride = Math.ceilDiv(chosen.length * timesS.length, SAMPLES);
    double[][] samples = Parallel.map(chosen.length, i -> {
      double[][] logRates = logRates(trials.get(chosen[i]));
      return IntStream.range(0, logRates.length).filter(time -> (i + time) % stride == 0).mapToObj(time -> state(logRates[time])).toList();
    }).stream().flatMap(List::stream).toArray(double[][]::new);
    double[] centre = Vectors.meanRow(samples);
    Arrays.stream(samples).forEach(sample -> Vectors.addScaled(sample, centre, -1));
    TruncatedSvd components = TruncatedSvd.of(new DMatrixRMaj(samples), COMPONENTS);
    double[] variances = Vectors.divided(components.powers(), samples.length);
    double[][] mixtures = new double[variances.length][hidden];
    for (int neuron = 0; neuron < hidden; neuron++) {
      double[] normals = random.normals(neuron, 0, variances.length);
      // Partial whitening gives weak components their neurons, too.
      double[] shares = Vectors.of(variances.length, k -> variances[k] > 0 ? normals[k] / Math.sqrt(Math.sqrt(variances[k])) : 0);
      double deviation = Math.sqrt(Vectors.dot(Vectors.of(shares.length, k -> shares[k] * shares[k]), variances));
      for (int k = 0; k < shares.length && deviation > 0; k++) {
        mixtures[k][neuron] = amplitude * shares[k] / deviation;
      }
    }
    return new Memory(centre, components.loadings().get2DData(), mixtures, MAX_DEVIATIONS * amplitude);
  }

  private void fillClock(int neuron, RandomStream random, double amplitude) {
    RateCurve curve = curves.get(units + neuron);
    double[] spread = random.normals(0, 2, 1000);
    double offset = 0;
    for (int iteration = 0; iteration < 8; iteration++) {
      double present = offset;
      double meanHz = Vectors.mean(Vectors.of(spread.length, i -> curve.rateHz(present + amplitude * spread[i])));
      offset += curve.input(StrictMath.log(HIDDEN_HZ)) - curve.input(StrictMath.log(meanHz));
    }
    int reach = 4;
    double[] normals = random.normals(neuron, 1, (int) (timesS[timesS.length - 1] / CLOCK_WIDTH_S) + 2 * reach + 1);
    for (int time = 0; time < timesS.length; time++) {
      double position = timesS[time] / CLOCK_WIDTH_S + reach;
      double noise = 0;
      for (int knot = (int) position - reach; knot <= (int) position + reach; knot++) {
        noise += normals[knot] * StrictMath.exp(-(position - knot) * (position - knot) / 2);
      }
      clock[time][neuron] = offset + amplitude * Math.sqrt(CLOCK_SHARE / Math.sqrt(Math.PI)) * noise;
    }
  }

  /** The inputs in a trial, {@code [time][neuron]}. */
  double[][] of(SignalTrial trial) {
    double[][] logRates = logRates(trial);
    double[][] inputs = new double[timesS.length][curves.size()];
    for (int time = 0; time < timesS.length; time++) {
      for (int unit = 0; unit < units; unit++) {
        inputs[time][unit] = curves.get(unit).input(logRates[time][unit]);
      }
      double[] remembered = memory.inputs(state(logRates[time]), clock[time].length);
      for (int neuron = 0; neuron < remembered.length; neuron++) {
        inputs[time][units + neuron] = clock[time][neuron] + remembered[neuron];
      }
    }
    return inputs;
  }
}
