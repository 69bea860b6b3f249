package io.entrain.gpu.batch;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.TrialDefinition;
import io.entrain.input.SparseRates;
import io.entrain.input.TimeCourse;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronTable;
import io.entrain.training.BackendSpeed;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A network with short trials, and trials of every kind for it. */
final class SmallNetwork {
  /** 50 steps. The neurons are no multiple of four, and have static synapses, plastic ones and inputs. */
  private static final String PARAMETERS =
      """
      seed = 3, Ncells = 37, K = 4, L = 4, LX = 3, wpX = 1, sig = 0.65, dt = 0.5 ms, refrac = 1 ms, X_bale = 1.2, X_bali = 1.2
      stim_on = 1 ms, stim_off = 5 ms, train_duration = 20 ms, learn_every = 4 ms, wid = 5 ms, u0_skip_time = 5 ms
      feedforward_rates.args { mu = 200 Hz, wid = 2 ms }
      """;

  /** What a default fit has. */
  static final String FITTED = "K = 0, noise_generator = table, feedforward_firing = regular, feedforward_every = 2 ms, lead_in = 3 ms";

  /** Everything, with neurons and quantities that repeat, a period that is too short, and a sample that the trial does not reach. */
  static final Probes ALL_PROBES =
      Probes.SPIKES.withInputSpikes().withSums().withAverages(new int[] {36, 0, 36})
          .withCorrelations(new int[][] {{0, 1, 2}, {4}, {}, {1, 3, 4}})
          .with(
              new Probes.Sampling(
                  List.of(Probes.Quantity.PLASTIC_CURRENT, Probes.Quantity.POTENTIAL, Probes.Quantity.TOTAL_CURRENT), new int[] {35, 2, 35},
                  4, 7, 8));

  private final Experiment experiment;
  private final TaskTables task;

  SmallNetwork(String parameters) {
    experiment =
        BackendSpeed.generate(ConfigLoader.parse(PARAMETERS + parameters, Path.of("")).experiment(), PluginLoader.ofAnySource(), 1);
    task = experiment.tasks().getFirst();
  }

  NetworkModel model() {
    return experiment.model();
  }

  /** A test trial of a condition. */
  ProbedTrial trial(int number, TaskTables tables, Probes probes) {
    TrialDefinition definition = RandomTrialInputs.definition(experiment.config(), "test", number, tables, false);
    return new ProbedTrial(definition, probes, number % 2, tables.targets());
  }

  /** So many test trials with all probes. */
  List<ProbedTrial> tests(int count) {
    TaskTables tables = task.with(currents(new TimeCourse(0.5, 20)));
    return IntStream.range(0, count).mapToObj(number -> trial(number, tables, ALL_PROBES)).toList();
  }

  /** A test trial and its antithetic twin, a pilot trial, trials with each perturbation, and one with other rates. */
  List<ProbedTrial> trialsOfEachKind() {
    int neurons = model().neurons();
    TaskTables varying = task.with(currents(new TimeCourse(0.3, 20)));
    ProbedTrial test = trial(1, varying, ALL_PROBES);
    ProbedTrial perturbed = trial(4, task.with(currents(TimeCourse.CONSTANT)), ALL_PROBES.withAverages(new int[] {5}));
    double[] drive = Vectors.of(neurons, neuron -> 0.3 * (neuron % 5));
    BitSet some = new BitSet();
    IntStream.range(0, neurons + model().feedForward()).filter(neuron -> neuron % 3 == 0).forEach(some::set);
    NeuronPerturbation.Course course =
        new NeuronPerturbation.Course(
            -3, IntStream.range(0, neurons).map(neuron -> neuron % 2).toArray(), new double[][] {{1, 2}, {-1, 0}, {3, 1}});
    return List.of(
        test,
        changed(trial(3, varying, ALL_PROBES), definition -> definition.antithetic(2)),
        new ProbedTrial(RandomTrialInputs.definition(experiment.config(), "pilot", 0, varying, false), Probes.SPIKES, 0, task.targets()),
        changed(perturbed, definition -> definition.with(new NeuronPerturbation(1, 30, new double[neurons], some))),
        changed(perturbed, definition -> definition.with(new NeuronPerturbation(8, 40, drive, new BitSet()))),
        changed(perturbed, definition -> definition.with(new NeuronPerturbation(2, 45, drive, new BitSet(), new BitSet(), course))),
        changed(perturbed, definition -> definition.with(NeuronPerturbation.holding(5, 44, some.get(0, neurons), neurons))),
        trial(6, task.with(ratesWithGaps()), Probes.SPIKES.withInputSpikes()));
  }

  private static ProbedTrial changed(ProbedTrial trial, UnaryOperator<TrialDefinition> change) {
    return new ProbedTrial(change.apply(trial.definition()), trial.probes(), trial.condition(), trial.comparedTargets());
  }

  /** The first neuron never fires. The others begin late and pause, and some of their rates exceed a spike in each step. */
  private SparseRates ratesWithGaps() {
    NeuronTable rates = NeuronTable.of(
        model().numerics().state(), model().time().feedForwardRows(), model().feedForward(),
        (row, neuron) -> row == 0 || row % 4 == 2 ? 0 : 500.0 * (neuron % 7) * (row % 3 + 1));
    return model().feedForward() == 0 ? task.feedForwardRates() : SparseRates.of(rates);
  }

  /** Two groups that are not contiguous, with five factors each. */
  private TrialCurrents currents(TimeCourse course) {
    int neurons = model().neurons();
    SplittableRandom random = new SplittableRandom(1);
    double[][] loadings = new double[neurons][];
    Arrays.setAll(loadings, _ -> random.doubles(5, -0.3, 0.3).toArray());
    return new TrialCurrents(
        IntStream.range(0, neurons).map(neuron -> neuron / 10 % 2 == 0 ? 7 : 2).toArray(), loadings,
        random.doubles(neurons, 0, 0.3).toArray(),
        course);
  }
}
