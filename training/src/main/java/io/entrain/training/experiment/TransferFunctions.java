package io.entrain.training.experiment;

import io.entrain.cell.NeuronConstants;
import io.entrain.cell.WhiteNoise;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.NoiseModel;
import io.entrain.engine.simulation.InputNoise;
import io.entrain.engine.simulation.SimulatedTransfers;
import io.entrain.input.RicciardiTransfer;
import io.entrain.input.TransferFunction;
import io.entrain.network.InitialActivity;
import io.entrain.training.plugin.PluginLoader;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Chooses the transfer function of each neuron of a network: Ricciardi's formula where it holds, and a simulation otherwise. */
public final class TransferFunctions {
  /** With steps that are a larger fraction of the membrane time constant, the formula is off by a tenth or more. */
  private static final double MAX_STEP_FRACTION = 0.2;

  /** The membrane time constant for which {@link RicciardiTransfer#sigmaOfCurrent} is made. */
  private static final double TAU_OF_MEASURED_SIGMA_MS = 10;

  private TransferFunctions() {}

  /** Whether recorded rates are converted with the formula. */
  static boolean haveFormula(ExperimentConfig config) {
    return config.dynamics().cell() instanceof LifConfig cell && cell.tauMemeMs() == cell.tauMemiMs() && cell.threshe() == cell.threshi()
        && config.time().dtMs() <= MAX_STEP_FRACTION * cell.tauMemeMs()
        && (config.dynamics().synapses().k() == 0 || cell.tauMemeMs() == TAU_OF_MEASURED_SIGMA_MS);
  }

  /** Those of a network without static synapses, whose only noise is {@code sig}. */
  public static TransferFunction[] withWhiteNoise(ExperimentConfig config, PluginLoader plugins) {
    int[] all = IntStream.range(0, config.population().neurons()).toArray();
    return of(config, ConstantsFactory.of(config, plugins), ConstantsFactory.noiseStrength(config), null, all);
  }

  /** Those with which the targets of an initialised directory were computed. */
  public static TransferFunction[] stored(ExperimentFiles files) {
    return TransferFile.read(files).orElseGet(() -> {
      ExperimentConfig config = files.withPopulations();
      return formula(config, measuredSigmas(config, files.readInitial()));
    });
  }

  /**
   * @param sigmas the strength of the white noise of each neuron, as {@code sig}
   * @param synaptic the noise from static synapses; null if there is none, or if {@code sigmas} stand for it
   * @param neurons those whose function is needed
   */
  static TransferFunction[] of(
      ExperimentConfig config, NeuronConstants constants, double[] sigmas, @Nullable SynapticNoise synaptic, int[] neurons) {
    if (synaptic == null && haveFormula(config) || neurons.length == 0) {
      return formula(config, sigmas);
    }
    NoiseModel model = config.dynamics().noise().model();
    double[] white = WhiteNoise.of(model, sigmas, config.time().dtMs(), config.dynamics().cell().lif().tauMemeMs())
        .map(WhiteNoise::amplitude).orElseGet(() -> new double[sigmas.length]);
    IntFunction<InputNoise> noise = neuron -> synaptic == null
        ? new InputNoise(model, white[neuron], 0, config.time().dtMs())
        : new InputNoise(model, white[neuron], synaptic.deviation(neuron), synaptic.correlationMs(neuron));
    return SimulatedTransfers.of(constants, neurons, noise, config.time(), config.seed());
  }

  /** The sigma of each neuron in the formula: from the initial pass, or {@code sig} if there are no static synapses. */
  static double[] measuredSigmas(ExperimentConfig config, InitialActivity activity) {
    double[] sigma = ConstantsFactory.noiseStrength(config);
    if (config.dynamics().synapses().k() > 0) {
      Arrays.fill(sigma, RicciardiTransfer.sigmaOfCurrent(activity.currentSpread(), config.dynamics().synapses().tauBaleMs()));
    }
    return sigma;
  }

  /** Ricciardi's formula with the constants of each neuron's population. */
  static TransferFunction[] formula(ExperimentConfig config, double[] sigmas) {
    LifConfig cell = config.dynamics().cell().lif();
    boolean stepwise = config.dynamics().learning().rule().correctsForTimeStep() && config.dynamics().synapses().k() == 0;
    boolean voltage = config.dynamics().noise().model() == NoiseModel.VOLTAGE;
    double dtMs = config.time().dtMs();
    TransferFunction[] transfers = new TransferFunction[sigmas.length];
    for (int neuron = 0; neuron < sigmas.length; neuron++) {
      boolean excitatory = config.population().isExcitatory(neuron);
      double tauMs = excitatory ? cell.tauMemeMs() : cell.tauMemiMs();
      // The noise of all neurons is scaled for tau_meme.
      double ownSigma = sigmas[neuron] * Math.sqrt(voltage ? tauMs / cell.tauMemeMs() : cell.tauMemeMs() / tauMs);
      double sigma = (stepwise ? RicciardiTransfer.scaledBySteps(tauMs, dtMs, voltage) : 1) * ownSigma;
      double missed = stepwise ? RicciardiTransfer.missedByStep(sigma, tauMs, dtMs) : 0;
      double threshold = excitatory ? cell.threshe() : cell.threshi();
      transfers[neuron] = new RicciardiTransfer(sigma, tauMs, threshold + missed, cell.vre(), cell.refracMs());
    }
    return transfers;
  }
}
