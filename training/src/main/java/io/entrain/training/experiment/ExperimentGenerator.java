package io.entrain.training.experiment;

import io.entrain.config.BoundsConfig;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.Precision;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.input.FeedForwardRates;
import io.entrain.input.GradualStimulus;
import io.entrain.input.SparseRates;
import io.entrain.input.Stimulus;
import io.entrain.input.TargetCurrents;
import io.entrain.network.InitialActivity;
import io.entrain.network.NetworkGenerator;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.PermittedSynapses;
import io.entrain.network.PlasticWiring;
import io.entrain.network.StaticWiring;
import io.entrain.network.SynapseRow;
import io.entrain.network.SynapseTable;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import io.entrain.recordings.CurrentTable;
import io.entrain.recordings.RecordedTables;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.plugin.PluginLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the synapses, stimulus and targets of a range of neurons. Random numbers depend only on the seed, the neuron and the purpose.
 * So a neuron gets the same values for any range and in any process.
 */
public final class ExperimentGenerator {
  /** Size in bytes above which a stimulus that can be drawn again is not kept in memory. */
  public static final long LARGEST_STIMULUS = 1L << 30;

  private final ExperimentConfig config;
  private final NeuronRange range;
  private final PluginLoader plugins;
  private final ProgressListener progress;
  private final NetworkGenerator generator;
  private final Precision precision;

  public ExperimentGenerator(ExperimentConfig config, NeuronRange range, PluginLoader plugins, ProgressListener progress) {
    this.config = config;
    this.range = range;
    this.plugins = plugins;
    this.progress = progress;
    precision = config.numerics().state();
    generator = new NetworkGenerator(config.population(), precision);
  }

  /** Generates the static synapses onto the range, by presynaptic neuron. Returns null if there are none (K = 0). */
  public @Nullable SynapseTable staticSynapses() {
    if (config.dynamics().synapses().k() == 0) {
      return null;
    }
    return staticSynapses(
        plugins.load(StaticWiring.class, config.generators().staticWiring(), config, config.generators().staticWiring()));
  }

  /** Collects the synapses of a given wiring, in place of those that the plugin draws. */
  public SynapseTable staticSynapses(StaticWiring wiring) {
    progress.advanced("static synapses", 0, 1);
    SynapseTable table = generator.drawStatic(config.generators().staticWiring().plugin(), wiring, range);
    progress.advanced("static synapses", 1, 1);
    return table;
  }

  /**
   * Generates the plastic synapses onto all neurons of the range that have a target. Those from feed-forward neurons come first; their
   * initial weights are normal numbers times {@code wpX}. The others begin within their bounds.
   */
  public SynapseTable plasticSynapses(TargetPlan plan, InitialActivity activity) {
    return plasticSynapses(plan, activity, PermittedSynapses.ALL);
  }

  /** As {@link #plasticSynapses(TargetPlan, InitialActivity)}, with permitted synapses only. */
  public SynapseTable plasticSynapses(TargetPlan plan, InitialActivity activity, PermittedSynapses permitted) {
    PluginConfig plugin = config.generators().plasticWiring();
    PlasticWiring wiring = plugins.load(PlasticWiring.class, plugin, config, plugin, activity, permitted);
    return plasticSynapses(plan, (postsynaptic, row) -> {
      wiring.synapsesOnto(postsynaptic, row);
      int group = permitted.group(postsynaptic);
      row.keep(presynaptic -> permitted.permits(presynaptic, group));
    });
  }

  /** As {@link #plasticSynapses(TargetPlan, InitialActivity)}, with given synapses, which may begin with all feed-forward ones. */
  public SynapseTable plasticSynapses(TargetPlan plan, PlasticWiring wiring) {
    RandomStream feedForward = RandomStream.of(config.seed(), "feed-forward-weights");
    int neurons = config.population().neurons();
    int inputs = config.population().feedForward();
    SynapseTable synapses = generator.drawPlastic(
        config.generators().plasticWiring().plugin(),
        (postsynaptic, row) -> {
          if (plan.isTrained(postsynaptic) && inputs == 0) {
            wiring.synapsesOnto(postsynaptic, row);
          } else if (plan.isTrained(postsynaptic)) {
            SynapseRow own = new SynapseRow();
            wiring.synapsesOnto(postsynaptic, own);
            boolean given = own.size() >= inputs && own.partner(0) == neurons;
            DrawSequence draws = feedForward.sequence(postsynaptic, 0);
            for (int source = neurons; !given && source < neurons + inputs; source++) {
              row.add(source, config.dynamics().synapses().feedForwardWeight() * draws.nextNormal());
            }
            row.addAll(own);
          }
        },
        range);
    BoundsConfig bounds = config.dynamics().learning().bounds();
    for (int synapse = 0; bounds.exist() && synapse < synapses.partners().length; synapse++) {
      int source = synapses.partners()[synapse];
      if (source < neurons) {
        boolean excitatory = config.population().isExcitatory(source);
        synapses.weights().set(synapse, bounds.limited(synapses.weights().get(synapse), excitatory));
      }
    }
    return synapses;
  }

  /**
   * The rates of the feed-forward neurons in Hz, with a row for each step after stim_off, or for each feedforward_every, and a column for
   * each of these neurons: one table for each task, or one for all.
   *
   * @throws ConfigException if a plugin generates a rate that is not a number, is negative, or exceeds one spike per step
   */
  public List<SparseRates> feedForwardRates(FeedForwardPlan plan, int tasks) {
    if (plan.recording().isEmpty()) {
      PluginConfig plugin = config.generators().feedForwardRates();
      FeedForwardRates rates = plugins.load(FeedForwardRates.class, plugin, config, plugin);
      int tables = rates.differsBetweenTasks() ? tasks : 1;
      return IntStream.range(0, tables).mapToObj(task -> feedForwardRates(task, possible(rates))).toList();
    }
    RecordedTables tables = plan.recording().get();
    return IntStream.range(0, tables.tasks())
        .mapToObj(task -> feedForwardRates(task, FeedForwardPlan.recorded(tables, config.time())))
        .toList();
  }

  private SparseRates feedForwardRates(int task, TableWriter.Generator rates) {
    return SparseRates.ofColumns(
        config.population().feedForward(), config.time().feedForwardRows(), precision, (rows, neuron) -> rates.draw(task, neuron, rows));
  }

  /** Refuses rates at which a neuron cannot fire. */
  private TableWriter.Generator possible(FeedForwardRates rates) {
    double highest = 1000 / config.time().dtMs();
    return (task, neuron, rows) -> {
      rates.draw(task, neuron, rows);
      for (int row = 0; row < rows.length; row++) {
        if (!(rows[row] >= 0 && rows[row] <= highest)) {
          throw new ConfigException(
              "%s: the rate of feed-forward neuron %d is %s Hz in row %d: must be 0 to %s Hz, one spike per step"
                  .formatted(config.generators().feedForwardRates().plugin(), neuron + 1, rows[row], row + 1, highest));
        }
      }
    };
  }

  /**
   * Generates the stimulus of each task.
   *
   * @param largest number of bytes above which the stimulus is not kept in memory but drawn in each trial, if its generator can do this
   * @throws ConfigException if a value is not a finite number
   */
  public List<TaskStimulus> stimulus(int tasks, long largest) {
    Stimulus stimulus = plugins.load(Stimulus.class, config.generators().stimulus(), config, config.generators().stimulus());
    int steps = config.time().stimulusRows();
    if (stimulus instanceof GradualStimulus gradual) {
      List<TaskStimulus.Drawn> drawn =
          IntStream.range(0, tasks).mapToObj(task -> new TaskStimulus.Drawn(gradual, task, range, steps, precision)).toList();
      return List.copyOf(tasks * drawn.getFirst().bytes() > largest ? drawn : inMemory(drawn));
    }
    TableWriter.Generator checked = (task, neuron, rows) -> {
      stimulus.draw(task, neuron, rows);
      requireNumbers(task, neuron, rows);
    };
    return tables("stimulus", checked, tasks, steps).stream().<TaskStimulus>map(TaskStimulus.Stored::new).toList();
  }

  private List<TaskStimulus.Stored> inMemory(List<TaskStimulus.Drawn> drawn) {
    List<NeuronTable> tables = new ArrayList<>();
    for (TaskStimulus.Drawn task : drawn) {
      progress.advanced("stimulus", tables.size(), drawn.size());
      tables.add(task.table());
    }
    progress.advanced("stimulus", tables.size(), drawn.size());
    TargetRowsCheck.requireNumbers("stimulus", tables, _ -> true, config.generators().stimulus().plugin());
    return tables.stream().map(TaskStimulus.Stored::new).toList();
  }

  /**
   * The stimulus of each task from a table of the user. Hidden neurons need no columns, and then get none.
   *
   * @param undisturbed the number of tasks, the first ones, in which no neurons were stimulated; the others use their stimulus
   * @throws ConfigException if the table does not fit the network
   */
  public List<TaskStimulus> stimulus(CurrentTable given, int tasks, int undisturbed) {
    int steps = config.time().stimulusRows();
    RecordedUnits units = RecordedUnits.of(config);
    given.require(given.rows() <= steps, "must have at most " + steps + " rows, one for each time step from stim_on to stim_off");
    given.require(
        List.of(1, units.count(), units.allNeurons()).contains(given.columns()),
        "must have " + units.allNeurons() + " columns, one for each neuron, or one for all");
    given.require(
        List.of(1, undisturbed, tasks).contains(given.conditions()), "must have " + undisturbed + " conditions, or one table for all");
    TableWriter.Generator held = (task, neuron, rows) -> {
      double[][] table = given.values()[task % given.conditions()];
      int column = given.columns() == 1 ? 0 : neuron;
      Arrays.setAll(rows, step -> column < given.columns() ? table[(int) ((long) step * table.length / steps)][column] : 0);
    };
    return tables("stimulus", held, tasks, steps).stream().<TaskStimulus>map(TaskStimulus.Stored::new).toList();
  }

  /** Checks the values in the precision in which they are used. */
  private void requireNumbers(int task, int neuron, double[] rows) {
    for (int row = 0; row < rows.length; row++) {
      double value = precision == Precision.FLOAT32 ? (float) rows[row] : rows[row];
      if (!Double.isFinite(value)) {
        throw new ConfigException(
            "%s: the stimulus of neuron %d in condition %d is %s in row %d: must be a finite number"
                .formatted(config.generators().stimulus().plugin(), neuron + 1, task + 1, value, row + 1));
      }
    }
  }

  /**
   * Generates the targets: one table per task, with a row for each weight update.
   *
   * @param phase name of this operation for the progress listener
   */
  public List<NeuronTable> targets(String phase, TargetCurrents targets, int tasks) {
    return tables(phase, targets::draw, tasks, config.time().targetRows());
  }

  private List<NeuronTable> tables(String phase, TableWriter.Generator source, int tasks, int rows) {
    List<NeuronTable> tables = new ArrayList<>();
    AtomicLong done = new AtomicLong();
    long total = (long) tasks * TableWriter.blocks(range.size());
    for (int task = 0; task < tasks; task++) {
      Runnable blockDone = () -> progress.advanced(phase, done.incrementAndGet(), total);
      tables.add(TableWriter.draw(source, task, rows, range, precision, blockDone));
    }
    return tables;
  }
}
