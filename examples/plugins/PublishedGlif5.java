import io.entrain.cell.Cell;
import io.entrain.cell.ScalarCellModel;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import java.util.Arrays;

/**
 * The model GLIF5 as published by Teeter et al. (Nature Communications 9:709, 2018), integrated with the Euler method:
 *
 * <pre>
 * dA_j/dt = -A_j / tau_j                                 after-spike currents
 * C dv/dt = I + sum A_j - (v - E_L) / R
 * ds/dt   = -b_s s                                       threshold that spikes raise
 * dh/dt   = a_v (v - E_L) - b_v h                        threshold that follows the potential
 * fires if v &gt; theta + s + h; after the refractory period
 * A_j = f_j A_j + delta_j,  v = E_L + f_v (v - E_L) - delta_v,  s = s + delta_s
 * </pre>
 *
 * A_j and s also decay during the refractory period; v and h do not change. Arguments: C (ms), R, E_L, theta, a_v, b_v and b_s (rates),
 * delta_s, f_v, delta_v, and the lists tau (ms), f and delta with one value for each after-spike current. For example, in entrain.conf:
 *
 * <pre>
 * cell_model = PublishedGlif5.java
 * cell_args {
 *   C = 10 ms, R = 1, E_L = 0, theta = 1, a_v = 2 Hz, b_v = 10 Hz, b_s = 50 Hz, delta_s = 0.2, f_v = 0.1, delta_v = 0.05
 *   tau = [10 ms, 50 ms], f = [0.9, 1], delta = [-0.3, -0.1]
 * }
 * </pre>
 */
public final class PublishedGlif5 implements ScalarCellModel {
  private final double dtMs;
  private final double capacitance;
  private final double resistance;
  private final double resting;
  private final double threshold;
  private final double voltageCoupling;
  private final double voltageRate;
  private final double spikeRate;
  private final double spikeJump;
  private final double potentialFactor;
  private final double potentialDrop;
  private final double[] tauMs;
  private final double[] currentFactor;
  private final double[] currentJump;
  /** What remains of s and of each A_j after the refractory period. */
  private final double spikeRemainder;
  private final double[] currentRemainder;

  public PublishedGlif5(ExperimentConfig experiment, PluginConfig args) {
    dtMs = experiment.time().dtMs();
    capacitance = args.number("C");
    resistance = args.number("R");
    resting = args.number("E_L");
    threshold = args.number("theta");
    voltageCoupling = args.number("a_v");
    voltageRate = args.number("b_v");
    spikeRate = args.number("b_s");
    spikeJump = args.number("delta_s");
    potentialFactor = args.number("f_v");
    potentialDrop = args.number("delta_v");
    tauMs = args.numbers("tau");
    currentFactor = args.numbers("f");
    currentJump = args.numbers("delta");
    double refracMs = experiment.dynamics().cell().refracMs();
    spikeRemainder = StrictMath.exp(-spikeRate * refracMs);
    currentRemainder = new double[tauMs.length];
    for (int j = 0; j < tauMs.length; j++) {
      currentRemainder[j] = StrictMath.exp(-refracMs / tauMs[j]);
    }
  }

  @Override
  public double initialPotential(int neuron, double z) {
    return resting + z * (threshold - resting);
  }

  @Override
  public Cell cell(int neuron) {
    return new Glif5Cell();
  }

  private final class Glif5Cell implements Cell {
    private final double[] afterSpike = new double[tauMs.length];
    private double spikeThreshold;
    private double voltageThreshold;

    @Override
    public void begin() {
      Arrays.fill(afterSpike, 0);
      spikeThreshold = 0;
      voltageThreshold = 0;
    }

    @Override
    public double advance(double potential, double input) {
      double total = input - (potential - resting) / resistance;
      for (int j = 0; j < afterSpike.length; j++) {
        total += afterSpike[j];
        afterSpike[j] -= dtMs / tauMs[j] * afterSpike[j];
      }
      spikeThreshold -= dtMs * spikeRate * spikeThreshold;
      voltageThreshold += dtMs * (voltageCoupling * (potential - resting) - voltageRate * voltageThreshold);
      return potential + dtMs / capacitance * total;
    }

    @Override
    public boolean fires(double potential) {
      return potential > threshold + spikeThreshold + voltageThreshold;
    }

    @Override
    public double reset(double potential) {
      for (int j = 0; j < afterSpike.length; j++) {
        afterSpike[j] = currentFactor[j] * currentRemainder[j] * afterSpike[j] + currentJump[j];
      }
      spikeThreshold = spikeRemainder * spikeThreshold + spikeJump;
      return resting + potentialFactor * (potential - resting) - potentialDrop;
    }
  }
}
