package io.entrain.analysis;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.learning.InputLists;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.TestRunner;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.HiddenNeurons;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.ResponseSums;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs trials of a trained network without learning, and measures what it has learned. */
public final class NetworkAnalyser {
  /** Neurons are left out if all of them would need more operations than this. */
  private static final double MAX_OPERATIONS = 2e11;

  private static final String RECORDED = "recorded";
  private static final String TRAINED = "trained";

  private final ExperimentDirectory directory;
  private final TestedNetwork network;
  /** Without the tasks in which neurons were stimulated. */
  private final Experiment experiment;
  private final RecordedUnits units;
  private final LearnedReader learned;
  private final ProgressListener progress;

  /** {@code network}: that of the directory, read completely. */
  public NetworkAnalyser(ExperimentDirectory directory, TestedNetwork network, ProgressListener progress) {
    this.directory = directory;
    this.network = network;
    this.progress = progress;
    experiment = network.experiment().undisturbed();
    units = RecordedUnits.of(experiment.config());
    learned = new LearnedReader(directory, progress::warn);
  }

  /** {@code groups}: column of {@code neurons.csv} that names the groups between which currents flow. */
  public NetworkAnalysis analyse(int trials, String groups) {
    int loop = network.weightsId().loop();
    SynapseTable plastic = network.weights().table();
    List<MeanActivity[]> halves = run(trials);
    progress.advanced("analysis", 0, 1);
    List<MeanActivity> activity = halves.stream().map(half -> half[0].mean(half[1])).toList();
    double[] rates = meanRates(activity);
    PopulationConfig population = experiment.config().population();
    TargetShapes targets = TargetShapes.of(experiment.tasks().stream().map(TaskTables::targets).toList()).withoutHidden(units);
    long seed = experiment.config().seed();
    InputBalance balance = InputBalance.of(experiment.model(), network.weights(), rates);
    WeightMatrix matrix = new WeightMatrix(experiment.model().staticSynapses(), plastic);
    Map<String, List<Integer>> populations = populations();
    List<NeuronTable> recorded = populations.isEmpty() ? List.of() : directory.files().readRates();
    return new NetworkAnalysis(
        loop,
        new NetworkAnalysis.Neurons(
            excitatory(population),
            IntStream.range(0, units.allNeurons()).map(neuron -> plastic.end(neuron) - plastic.begin(neuron)).toArray(),
            balance.excitation(), balance.inhibition(), learned.fixedDirections(loop), inputDimensions(halves, plastic),
            units.hiddenCount()),
        WeightSimilarity.of(plastic, targets, population::isExcitatory, rates, seed),
        WeightSimilarity.of(plastic, targets, neuron -> !population.isExcitatory(neuron), rates, seed),
        WeightQuantiles.among(units, plastic, population::isExcitatory),
        LeadingEigenvalues.of(units.allNeurons(), matrix::multiply),
        currents(plastic, activity, groups),
        TuningWeights.of(plastic, targets, population::isExcitatory), components(populations, recorded, activity),
        selectivity(populations, recorded, halves));
  }

  /** The trained neurons and the untrained ones of each sign; empty unless there are both. */
  private Map<String, List<Integer>> populations() {
    PopulationConfig population = experiment.config().population();
    Map<String, List<Integer>> groups = IntStream.range(0, units.allNeurons()).boxed().collect(
        Collectors.groupingBy(
            neuron -> experiment.isTrained(neuron)
                ? TRAINED
                : population.isExcitatory(neuron) ? "untrained excitatory" : "untrained inhibitory",
            TreeMap::new, Collectors.toList()));
    return groups.containsKey(TRAINED) && groups.size() > 1 ? groups : Map.of();
  }

  /** Trained neurons count if their recorded rate is high enough, so that both populations have the same neurons. */
  private List<Selectivity> selectivity(Map<String, List<Integer>> groups, List<NeuronTable> recorded, List<MeanActivity[]> halves) {
    if (groups.isEmpty() || halves.size() < 2) {
      return List.of();
    }
    List<double[]> simulatedHz = new ArrayList<>();
    List<double[]> noiseHz = new ArrayList<>();
    for (MeanActivity[] task : halves) {
      double[] firstPerMs = task[0].meanRates();
      double[] secondPerMs = task[1].meanRates();
      simulatedHz.add(Vectors.of(units.allNeurons(), neuron -> 1000 * (firstPerMs[neuron] + secondPerMs[neuron]) / 2));
      noiseHz.add(Vectors.of(units.allNeurons(), neuron -> 1000 * (firstPerMs[neuron] - secondPerMs[neuron]) / 2));
    }
    List<double[]> recordedHz = recorded.stream().limit(halves.size()).map(this::meanOverRows).toList();
    List<Selectivity> all = new ArrayList<>();
    groups.forEach((name, neurons) -> {
      boolean wasRecorded = name.equals(TRAINED) && !recorded.isEmpty();
      int[] measured = Selectivity.measurable(neurons, wasRecorded ? recordedHz : simulatedHz);
      if (wasRecorded) {
        all.add(Selectivity.of(RECORDED, measured, recordedHz, List.of()));
      }
      all.add(Selectivity.of(name, measured, simulatedHz, noiseHz));
    });
    return all.stream().filter(each -> each.neurons().length > 0).toList();
  }

  private double[] meanOverRows(NeuronTable rates) {
    return Vectors.of(units.allNeurons(), neuron -> Vectors.mean(Vectors.of(rates.rows().length, row -> rates.get(row, neuron))));
  }

  /** The reference is the recording of the trained neurons, if it is known, and otherwise their own activity. */
  private List<PrincipalComponents> components(Map<String, List<Integer>> groups, List<NeuronTable> recorded, List<MeanActivity> activity) {
    List<Integer> trained = groups.get(TRAINED);
    if (trained == null) {
      return List.of();
    }
    return IntStream.range(0, activity.size()).boxed().flatMap(task -> {
      double[][] perMs = activity.get(task).rates();
      SequencedMap<String, double[][]> ratesHz = new LinkedHashMap<>();
      if (!recorded.isEmpty()) {
        ratesHz.put(RECORDED, table(perMs.length, trained, recorded.get(task)::get));
      }
      groups.forEach((name, neurons) -> ratesHz.put(name, table(perMs.length, neurons, (row, neuron) -> 1000 * perMs[row][neuron])));
      return PrincipalComponents.of(task, ratesHz, experiment.config().time().learnEveryMs()).stream();
    }).toList();
  }

  private static double[][] table(int rows, List<Integer> neurons, ToDoubleBiFunction<Integer, Integer> value) {
    return IntStream.range(0, rows).mapToObj(row -> neurons.stream().mapToDouble(neuron -> value.applyAsDouble(row, neuron)).toArray())
        .toArray(double[][]::new);
  }

  private boolean[] excitatory(PopulationConfig population) {
    boolean[] excitatory = new boolean[units.allNeurons()];
    for (int neuron = 0; neuron < excitatory.length; neuron++) {
      excitatory[neuron] = population.isExcitatory(neuron);
    }
    return excitatory;
  }

  /** Runs trials of all tasks. Returns the activity in each half of the trials, for each task. */
  private List<MeanActivity[]> run(int trials) {
    int tasks = experiment.tasks().size();
    NetworkModel model = experiment.model();
    ResponseSums[][] spikes = new ResponseSums[tasks][2];
    Arrays.stream(spikes).forEach(halves -> Arrays.setAll(halves, _ -> ResponseSums.fromTheBeginning(model.time(), model.neurons())));
    TrialBatch batch = TrialBatch.of(TestRunner.STREAM, false, trials, network.experiment().tasks().size()).ofFirstTasks(tasks);
    network.run(batch, (index, trial) -> {
      spikes[index % tasks][index / tasks % 2].add(trial.spikes());
      return index;
    }, (_, index) -> progress.advanced("trials", index + 1, batch.trials().size()));
    return IntStream.range(0, tasks).mapToObj(
        task -> Arrays.stream(spikes[task]).map(half -> MeanActivity.of(model, half, experiment.tasks().get(task).feedForwardRates()))
            .toArray(MeanActivity[]::new))
        .toList();
  }

  private static double[] meanRates(List<MeanActivity> activity) {
    double[] mean = new double[activity.getFirst().rates()[0].length];
    for (MeanActivity task : activity) {
      double[] rates = task.meanRates();
      Arrays.setAll(mean, neuron -> mean[neuron] + rates[neuron] / activity.size());
    }
    return mean;
  }

  private double[] inputDimensions(List<MeanActivity[]> halves, SynapseTable plastic) {
    InputLists lists = new InputLists(plastic, plastic.rows(), Sharing.OF_INPUTS);
    double cubes =
        IntStream.range(0, lists.count())
            .mapToDouble(list -> StrictMath.pow(LearnedReader.inputs(plastic, lists.firstNeuron(list)).length, 3)).sum();
    int step = (int) Math.max(1, Math.ceil(10 * cubes / MAX_OPERATIONS));
    double[] ofList = new double[lists.count()];
    Arrays.fill(ofList, Double.NaN);
    Parallel.forEach(Math.ceilDiv(ofList.length, step), sample -> {
      int list = sample * step;
      int[] inputs = LearnedReader.inputs(plastic, lists.firstNeuron(list));
      ofList[list] = InputDimensions.of(traces(halves, 0, inputs), traces(halves, 1, inputs));
    });
    return IntStream.of(lists.listOfNeuron()).mapToDouble(list -> list < 0 ? Double.NaN : ofList[list]).toArray();
  }

  /** The traces of some neurons in one half of the trials, with a row for each time in each task. */
  private static double[][] traces(List<MeanActivity[]> halves, int half, int[] neurons) {
    return halves.stream().flatMap(task -> Arrays.stream(task[half].traces()))
        .map(row -> Vectors.select(row, neurons)).toArray(double[][]::new);
  }

  private GroupCurrents currents(SynapseTable plastic, List<MeanActivity> activity, String column) {
    PopulationConfig population = experiment.config().population();
    AttributeTable attributes = NeuronAttributes.read(directory.path(), units.allNeurons());
    if (!attributes.has(column) && !column.equals("area")) {
      throw new ConfigException("groups " + column + ": neurons.csv has no such column; it has " + attributes.columns());
    }
    String[] groupOf = new String[units.allNeurons() + population.feedForward()];
    for (int neuron = 0; neuron < groupOf.length; neuron++) {
      if (neuron >= units.allNeurons()) {
        groupOf[neuron] = "feed-forward";
      } else if (attributes.has(column)) {
        groupOf[neuron] = units.group(attributes, column, neuron);
      } else {
        groupOf[neuron] = HiddenNeurons.population(experiment.config(), neuron);
      }
    }
    List<String> groups = Arrays.stream(groupOf).distinct().sorted().toList();
    int[] indices = Arrays.stream(groupOf).mapToInt(groups::indexOf).toArray();
    return GroupCurrents
        .of(experiment.model().staticSynapses(), plastic, activity, experiment.config().time().learnEveryMs(), groups, indices);
  }
}
