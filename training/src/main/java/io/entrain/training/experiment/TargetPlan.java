package io.entrain.training.experiment;

import io.entrain.attributes.AttributeTable;
import io.entrain.cell.NeuronConstants;
import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.NoiseModel;
import io.entrain.config.PluginCellConfig;
import io.entrain.files.DataFileException;
import io.entrain.input.RateTargets;
import io.entrain.input.RecordedCurrents;
import io.entrain.input.RicciardiTransfer;
import io.entrain.input.TargetCurrents;
import io.entrain.network.InitialActivity;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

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
    if (source.activity() instanceof Activity.Rates && config.dynamics().cell() instanceof PluginCellConfig cell) {
      throw new ConfigException(
          "cell_model = %s: recorded rates cannot be converted to currents, because no formula is known for this model; give currents"
              .formatted(cell.plugin().plugin())
              + " with --targets");
    }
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
   * @param notes receives notes for the user about the conversion, one line each
   */
  public TargetCurrents currents(
      ExperimentConfig config, PluginLoader plugins, NeuronConstants constants, InitialActivity activity, List<String> notes) {
    if (recording.isEmpty()) {
      return plugins.load(TargetCurrents.class, config.generators().targets(), config, config.generators().targets(), activity);
    }
    Recording recorded = recording.get();
    notes.addAll(recorded.tables().notes());
    return switch (recorded.source().activity()) {
      case Activity.Currents() -> recorded.unconverted();
      case Activity.Rates rates -> converted(config, recorded, rates, constants, activity, notes);
    };
  }

  private TargetCurrents converted(
      ExperimentConfig config,
      Recording recorded,
      Activity.Rates rates,
      NeuronConstants constants,
      InitialActivity activity,
      List<String> notes) {
    double[] sigma = sigmas(config, rates.sigma(), recorded.tables(), activity, notes);
    double[] subtracted = new double[config.population().neurons()];
    if (rates.subtractExternalInput()) {
      subtracted = constants.synapses().externalInput().clone();
      if (Arrays.stream(subtracted).anyMatch(input -> input != 0)) {
        notes.add(
            "the constant external input X_bal is subtracted from the currents computed from rates, because learning compares them with"
                + " the synaptic current only");
      }
    }
    return new RateTargets(recorded.unconverted(), transfers(config, sigma), subtracted, origin(config));
  }

  private static double[] sigmas(
      ExperimentConfig config, Sigma source, RecordedTables tables, InitialActivity activity, List<String> notes) {
    double[] sigma = new double[config.population().neurons()];
    switch (source) {
      case Sigma.Measured() -> {
        sigma = measuredSigmas(config, activity);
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

  /** The sigma of each neuron unless the user gives one: from the initial pass, or {@code sig} if there are no static synapses. */
  public static double[] measuredSigmas(ExperimentConfig config, InitialActivity activity) {
    double[] sigma = ConstantsFactory.noiseStrength(config);
    if (config.dynamics().synapses().k() > 0) {
      Arrays.fill(sigma, RicciardiTransfer.sigmaOfCurrent(activity.currentSpread(), config.dynamics().synapses().tauBaleMs()));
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

  /** The transfer function of every neuron. As in TrainSpikingNet, inhibitory neurons also use the constants of excitatory ones. */
  public static RicciardiTransfer[] transfers(ExperimentConfig config, double[] sigmas) {
    LifConfig cell = config.dynamics().cell().lif();
    boolean stepwise = config.dynamics().learning().rule().correctsForTimeStep() && config.dynamics().synapses().k() == 0;
    List<RicciardiTransfer> transfers = new ArrayList<>();
    boolean voltage = config.dynamics().noise().model() == NoiseModel.VOLTAGE;
    double scale = stepwise ? RicciardiTransfer.scaledBySteps(cell.tauMemeMs(), config.time().dtMs(), voltage) : 1;
    for (double given : sigmas) {
      double sigma = scale * given;
      double missed = stepwise ? RicciardiTransfer.missedByStep(sigma, cell.tauMemeMs(), config.time().dtMs()) : 0;
      transfers.add(new RicciardiTransfer(sigma, cell.tauMemeMs(), cell.threshe() + missed, cell.vre(), cell.refracMs()));
    }
    return transfers.toArray(RicciardiTransfer[]::new);
  }
}
