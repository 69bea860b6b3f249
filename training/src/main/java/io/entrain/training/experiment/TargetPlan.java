package io.entrain.training.experiment;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.cell.NeuronConstants;
import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.DataFileException;
import io.entrain.input.RateTargets;
import io.entrain.input.RecordedCurrents;
import io.entrain.input.TargetCurrents;
import io.entrain.input.TransferFunction;
import io.entrain.network.InitialActivity;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.RecordedTableReader;
import io.entrain.recordings.RecordedTables;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.TargetSource.Activity;
import io.entrain.recordings.TargetSource.Sigma;
import io.entrain.recordings.VectorReader;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.plugin.PluginLoader;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where the targets come from, and which neurons are trained.
 *
 * @param recording recorded activity; empty if a plugin generates the targets
 */
public record TargetPlan(int tasks, Optional<Recording> recording) {
  private static final String FORMULA = " (this formula gives the current with which a neuron fires at its recorded rate)";

  /**
   * Recorded activity, and the files that it was read from.
   *
   * @param recordedColumn column of each neuron whose activity was recorded, also if it is not trained; -1: it was not recorded
   */
  public record Recording(RecordedTables tables, TargetSource source, int[] recordedColumn) {
    /** The targets as recorded, without any conversion. */
    public TargetCurrents unconverted() {
      return new RecordedCurrents(tables.tables(), tables.columns(), tables.columnOfNeuron());
    }

    /** All that was recorded, also of neurons that are not trained. */
    public TargetCurrents recorded() {
      return new RecordedCurrents(tables.tables(), tables.columns(), recordedColumn);
    }
  }

  public static TargetPlan generated(int tasks) {
    return new TargetPlan(tasks, Optional.empty());
  }

  /** Reads and checks the target files. To be called first, so that errors are reported before long computations. */
  public static TargetPlan read(ExperimentConfig config, TargetSource source) {
    return read(config, source, RecordedUnits.of(config).count());
  }

  /** The same for the first {@code neurons} neurons of the network only. */
  public static TargetPlan read(ExperimentConfig config, TargetSource source, int neurons) {
    RecordedTables tables = RecordedTableReader.read(source, config.time().targetRows(), neurons);
    if (source.activity() instanceof Activity.Rates) {
      RateCheck.requireReachable(config, source, tables);
    }
    return new TargetPlan(tables.tasks(), Optional.of(new Recording(tables, source, tables.columnOfNeuron())));
  }

  /**
   * The same targets, but only for some neurons. Hidden neurons get none.
   *
   * @param neurons what is known of the neurons, with their roles; see {@link NeuronAttributes#withRoles}
   * @throws ConfigException if there are roles, but the targets were not recorded
   */
  public TargetPlan restrictedTo(AttributeTable neurons) {
    if (NeuronAttributes.roles(neurons).isEmpty()) {
      return this;
    }
    Recording all = recording.orElseThrow(
        () -> new ConfigException("--train-only, --hold-out-neurons: need recorded activity, given with --rates or --targets"));
    int[] recorded = Arrays.copyOf(all.recordedColumn(), neurons.rows());
    Arrays.fill(recorded, all.recordedColumn().length, recorded.length, -1);
    int[] columns = recorded.clone();
    for (int neuron = 0; neuron < columns.length; neuron++) {
      columns[neuron] = NeuronAttributes.isTrained(neurons, neuron) ? columns[neuron] : -1;
    }
    RecordedTables tables = all.tables();
    RecordedTables fewer = new RecordedTables(tables.rows(), tables.columns(), tables.tables(), columns, tables.notes());
    return new TargetPlan(tasks, Optional.of(new Recording(fewer, all.source(), recorded)));
  }

  /** The origin of the targets for messages: the files or the plugin. */
  public String origin(ExperimentConfig config) {
    return recording.map(Recording::source)
        .map(source -> source.files().stream().map(Object::toString).collect(Collectors.joining(", ")))
        .orElse(config.generators().targets().plugin());
  }

  public boolean isTrained(int neuron) {
    return recording.isEmpty() || recording.get().tables().columnOfNeuron()[neuron] >= 0;
  }

  /** The neurons that were stimulated in the recorded trials and have a target; empty if there are none. */
  public List<Stimulation> stimulations() {
    return recording.map(
        recorded -> recorded.source().files().size() > 1
            ? List.<Stimulation>of()
            : ConvertedRecording.stimulations(recorded.source().files().getFirst()).stream()
                .map(each -> each.of(recorded.recordedColumn().length, neuron -> recorded.tables().columnOfNeuron()[neuron])).toList())
        .orElse(List.of());
  }

  public boolean fromRates() {
    return recording.filter(recorded -> recorded.source().activity() instanceof Activity.Rates).isPresent();
  }

  /**
   * Computes the target currents.
   *
   * @param staticSynapses null if there are none
   * @param simulated whether transfer functions are simulated also for the cells of Ricciardi's formula
   * @param notes receives notes for the user about the conversion, one line each
   */
  public TargetCurrents currents(
      ExperimentConfig config, PluginLoader plugins, NeuronConstants constants, @Nullable SynapseTable staticSynapses,
      InitialActivity activity, boolean simulated, List<String> notes) {
    if (recording.isEmpty()) {
      return plugins.load(TargetCurrents.class, config.generators().targets(), config, config.generators().targets(), activity);
    }
    Recording recorded = recording.get();
    notes.addAll(recorded.tables().notes());
    return switch (recorded.source().activity()) {
      case Activity.Currents() -> recorded.unconverted();
      case Activity.Rates rates -> {
        TransferFunction[] transfers = transfers(config, recorded, rates.sigma(), constants, staticSynapses, activity, simulated, notes);
        yield converted(config, recorded, rates, constants, transfers, notes);
      }
    };
  }

  private TargetCurrents converted(
      ExperimentConfig config, Recording recorded, Activity.Rates rates, NeuronConstants constants, TransferFunction[] transfers,
      List<String> notes) {
    double[] subtracted = new double[config.population().neurons()];
    if (rates.subtractExternalInput()) {
      subtracted = constants.synapses().externalInput().clone();
      if (Arrays.stream(subtracted).anyMatch(input -> input != 0)) {
        notes.add(
            "the constant external input X_bal is subtracted from the currents computed from rates, because learning compares them with"
                + " the synaptic current only");
      }
    }
    return new RateTargets(recorded.unconverted(), transfers, subtracted, origin(config));
  }

  private TransferFunction[] transfers(
      ExperimentConfig config, Recording recorded, Sigma sigma, NeuronConstants constants, @Nullable SynapseTable staticSynapses,
      InitialActivity activity, boolean simulated, List<String> notes) {
    boolean formula = !simulated && TransferFunctions.haveFormula(config);
    double[] sigmas = sigmas(config, sigma, formula, recorded.tables(), activity, notes);
    if (formula) {
      return TransferFunctions.formula(config, sigmas);
    }
    notes.add("the cells were simulated with constant currents and noise, to find those with which they fire at their recorded rates");
    RecordedUnits units = RecordedUnits.of(config);
    int[] neurons = Indices.where(units.allNeurons(), neuron -> units.isHidden(neuron) || isTrained(neuron));
    SynapticNoise synaptic = staticSynapses != null && sigma instanceof Sigma.Measured
        ? new SynapticNoise(config, staticSynapses, expectedSpikes(config, recorded.tables(), activity))
        : null;
    return TransferFunctions.of(config, constants, sigmas, synaptic, neurons);
  }

  /** The spikes of each neuron in a trial: at its mean recorded rate if it is trained, and otherwise as in the initial pass. */
  private double[] expectedSpikes(ExperimentConfig config, RecordedTables tables, InitialActivity activity) {
    double trialSeconds = config.time().steps() * config.time().dtMs() / 1000;
    return Vectors.of(activity.spikeCounts().length, neuron -> {
      if (!isTrained(neuron)) {
        return activity.spikeCounts()[neuron];
      }
      double sumHz = 0;
      for (int task = 0; task < tasks; task++) {
        for (int row = 0; row < tables.rows(); row++) {
          sumHz += tables.value(task, row, tables.columnOfNeuron()[neuron]);
        }
      }
      return trialSeconds * sumHz / tasks / tables.rows();
    });
  }

  private static double[] sigmas(
      ExperimentConfig config, Sigma source, boolean formula, RecordedTables tables, InitialActivity activity, List<String> notes) {
    double[] sigma = new double[config.population().neurons()];
    switch (source) {
      case Sigma.Measured() when !formula -> sigma = ConstantsFactory.noiseStrength(config);
      case Sigma.Measured() -> {
        sigma = TransferFunctions.measuredSigmas(config, activity);
        if (config.dynamics().synapses().k() == 0) {
          notes.add("sigma of Ricciardi's formula is the noise parameter sig, because there are no static synapses" + FORMULA);
        } else {
          notes.add(String.format(Locale.ROOT, "sigma of Ricciardi's formula is %.4g, from the initial pass", sigma[0]) + FORMULA);
        }
      }
      case Sigma.Given(double value) -> Arrays.fill(sigma, value);
      case Sigma.PerColumn(DatasetReference dataset) -> {
        double[] columnSigma = sigmaOfColumns(dataset, tables.columns());
        for (int neuron = 0; neuron < sigma.length; neuron++) {
          int column = tables.columnOfNeuron()[neuron];
          sigma[neuron] = column >= 0 ? columnSigma[column] : 0;
        }
      }
    }
    return sigma;
  }

  private static double[] sigmaOfColumns(DatasetReference reference, int columns) {
    double[] sigma = VectorReader.read(reference, columns);
    for (int column = 0; column < sigma.length; column++) {
      if (sigma[column] < 0) {
        String what = "dataset %s contains %s at index %d (counted from 0)".formatted(reference.dataset(), sigma[column], column);
        throw new DataFileException(reference.file(), what, "sigma must not be negative");
      }
    }
    return sigma;
  }
}
