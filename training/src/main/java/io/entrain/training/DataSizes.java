package io.entrain.training;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.EquationCellConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NumericsConfig;
import io.entrain.config.RollingWindow;
import io.entrain.config.TimeConfig;
import io.entrain.config.catalog.ArgumentCatalog;
import io.entrain.engine.learning.FloatPackedKernel;
import io.entrain.engine.learning.FloatRowCovariance;
import io.entrain.engine.simulation.NetworkMemory;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.training.experiment.ExperimentGenerator;
import io.entrain.training.experiment.StimulusFile;
import io.entrain.training.experiment.TaskStimulus;

/**
 * How much memory and disk space the data of an experiment need, computed from its parameters. All sizes are in bytes.
 *
 * @param covariances number of covariances P, estimated from the sample; 0 if P is not stored
 * @param memory memory of a process that trains the whole network
 */
public record DataSizes(int neurons, int plasticInputs, int covariances, NetworkMemory memory, Disk disk) {
  /** More than any machine has, and small enough to be multiplied by the bytes of a number and summed. */
  public static final double MAX_SIZE = 1e17;

  /** Files of the initialisation, and of one checkpoint. */
  public record Disk(long initialisation, long checkpoint) {}

  public static DataSizes of(NetworkSize network, int tasks) {
    ExperimentConfig config = network.config();
    int plasticInputs = network.plasticInputs();
    int neurons = config.population().neurons();
    double unshared = (double) network.inputLists() / neurons;
    TimeConfig time = config.time();
    long real = config.numerics().state().bytes();
    long plastic = (long) neurons * plasticInputs;
    long stationary = 2L * neurons * config.dynamics().synapses().k();
    long stimulus = product(real * neurons, (long) tasks * time.stimulusRows());
    long targets = product(real * neurons, (long) tasks * time.targetRows());
    boolean drawable = config.generators().stimulus().plugin().equals(ArgumentCatalog.STIMULUS);
    boolean drawn = drawable && stimulus > ExperimentGenerator.LARGEST_STIMULUS;
    long stimulusFile = drawable && stimulus > StimulusFile.MAX_STORED_BYTES ? 0 : stimulus;
    boolean stored = config.numerics().covariance() instanceof CovarianceConfig.Stored;
    long numbers = Math.round(product(neurons, network.covarianceLength()) * (stored ? unshared : 1));
    boolean byRows = config.numerics().byRows();
    long covariances = (byRows ? network.inputLists() * FloatRowCovariance.numbers(plasticInputs) : numbers) * bytes(config.numerics());
    long weights = real * plastic;
    boolean bounded = config.dynamics().learning().bounds().exist();
    long multipliers = bounded ? weights : 0;
    int numbersOfInput = (bounded ? 4 : 2) + (byRows ? FloatRowCovariance.NUMBERS_OF_INPUT : FloatPackedKernel.PENDING_STEPS);
    NetworkMemory memory =
        new NetworkMemory(
            covariances,
            (Integer.BYTES + 2 * real) * plastic + Math.round((Integer.BYTES + numbersOfInput * real) * plastic * unshared) + multipliers,
            (Integer.BYTES + Character.BYTES + real) * stationary,
            targets + (drawn ? real * neurons * TaskStimulus.DRAWN_ROWS : stimulus),
            neurons * (8L * (RollingWindow.of(time).overlappingRows() + 6) + 32 * real + ofEquations(config, real)),
            covariances + weights + multipliers);
    // Lists of inputs that repeat take hardly any space, because they are compressed.
    long synapseFiles = real * (plastic + stationary) + Integer.BYTES * (Math.round(plastic * unshared) + stationary);
    // Files also contain the weights as the network uses them, within their bounds.
    long checkpoint = numbers * config.numerics().covariancePrecision().bytes() + weights + 2 * multipliers;
    int count = stored ? network.inputLists() : 0;
    return new DataSizes(neurons, plasticInputs, count, memory, new Disk(synapseFiles + targets + stimulusFile, checkpoint));
  }

  /** What a neuron needs for the state of its equations, its peaks, and for their parameters, which the model also keeps as doubles. */
  private static long ofEquations(ExperimentConfig config, long real) {
    return config.dynamics().cell() instanceof EquationCellConfig cell
        ? real * (2L * cell.equations().states().size() - 1) + (real + Double.BYTES) * cell.parameters().size()
        : 0;
  }

  /** Mistyped parameters must not make a size overflow, because it could then seem to fit. */
  private static long product(long left, long right) {
    return (long) Math.min((double) left * right, MAX_SIZE);
  }

  private static int bytes(NumericsConfig numerics) {
    return switch (numerics.covariance()) {
      case CovarianceConfig.Stored stored -> stored.format().bytes();
      case CovarianceConfig.FromHistory _ -> numerics.state().bytes();
    };
  }
}
