package io.entrain.training;

import io.entrain.config.ConfigException;
import io.entrain.config.NumericsConfig;
import io.entrain.engine.learning.NoRows;
import io.entrain.engine.learning.TableWeights;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.DrawnInputs;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.engine.simulation.TrialReducer;
import io.entrain.engine.simulation.TrialSimulator;
import io.entrain.network.NeuronRange;
import io.entrain.training.checkpoint.CheckpointContent;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentIdentity;
import io.entrain.training.experiment.Rewiring;
import io.entrain.training.experiment.SynapseCut;
import io.entrain.training.experiment.TargetRates;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.SpikeTotals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A network with the weights of a checkpoint, for trials without learning. This process simulates them on its hardware, and may leave some
 * to other nodes. If the network does not fit into it, shards simulate them one after the other, and it holds only the plastic synapses and
 * the targets. The records of the trials are the same in all cases.
 */
public final class TestedNetwork {
  /** With shards, the static synapses and the stimulus are read for about this number of neurons at a time. */
  private static final int SLICE_NEURONS = 4096;
  /** But in no more slices than this, because each reads the whole file. */
  private static final int MAX_SLICES = 32;

  /** Results of trials that wait for a busy consumer may have this number of neurons together. That lets a scan run some settings ahead. */
  private static final int WAITING_NEURONS = 1 << 19;

  private final LocalExperiment source;
  private final Experiment experiment;
  private final Weighted network;
  private final int threads;

  /** The weights, the cut that they have had, and the simulator with both. */
  private record Weighted(TableWeights weights, WeightsId id, @Nullable SynapseCut cut, Lazy<TrialSimulator> simulator) {
    static Weighted of(Backend backend, NetworkModel model, int threads, TableWeights weights, WeightsId id, @Nullable SynapseCut cut) {
      return new Weighted(
          weights, id, cut, new Lazy<>(() -> backend.trials((cut == null ? model : cut.applyTo(model)).with(weights.table()), threads)));
    }
  }

  private TestedNetwork(LocalExperiment source, Experiment experiment, Weighted network, int threads) {
    this.source = source;
    this.experiment = experiment;
    this.network = network;
    this.threads = threads;
  }

  /** Makes a result of the record of a trial. It is called on several threads at once, in any order, and must not return null. */
  @FunctionalInterface
  public interface Evaluation<T> {
    /** {@code index}: that of the trial in its batch. */
    T of(int index, SimulatedTrial trial);
  }

  /**
   * Reads the network of a data directory.
   *
   * @param wanted the checkpoint; null: the newest, or the initial weights if there is none
   * @param threads the number of trials that this process may simulate at the same time
   * @param warnings receives warnings for the user
   */
  public static TestedNetwork open(LocalExperiment source, @Nullable RestorePoint wanted, int threads, Consumer<String> warnings) {
    Experiment experiment =
        source.shards() == null ? Experiment.read(source.directory()) : Experiment.readForEvaluation(source.directory());
    TableWeights weights = TableWeights.copyOf(experiment.model().plasticSynapses());
    Supplier<ExperimentDigest> digest =
        () -> slices(source, experiment).map(Experiment::digest).reduce(ExperimentDigest.NONE, ExperimentDigest::plus);
    WeightsId id = load(source.directory().path(), experiment, digest, wanted, weights, warnings);
    return new TestedNetwork(source, experiment, Weighted.of(source.backend(), experiment.model(), threads, weights, id, null), threads);
  }

  /** A network that is only in memory, with its initial weights. {@code source}: the experiment of which it is a part. */
  public static TestedNetwork ofPart(LocalExperiment source, Experiment part, int threads) {
    TableWeights weights = new TableWeights(part.model().plasticSynapses());
    Weighted network = Weighted.of(source.backend(), part.model(), threads, weights, WeightsId.UNTRAINED, null);
    return new TestedNetwork(new LocalExperiment(source.directory(), source.backend()), part, network, threads);
  }

  /** Complete experiments for ranges of neurons that are together the whole network. Only one of them is in memory at a time. */
  private static Stream<Experiment> slices(LocalExperiment source, Experiment experiment) {
    NeuronRange all = new NeuronRange(0, experiment.model().neurons());
    return source.shards() == null
        ? Stream.of(experiment)
        : all.split(Math.min(MAX_SLICES, Math.ceilDiv(all.size(), SLICE_NEURONS))).stream()
            .map(range -> Experiment.read(source.directory(), range));
  }

  /** Loads the weights of a checkpoint into a copy of the plastic synapses of a complete experiment. Otherwise as {@link #open}. */
  public static WeightsId load(
      Path directory, Experiment experiment, @Nullable RestorePoint wanted, TableWeights weights, Consumer<String> warnings) {
    return load(directory, experiment, experiment::digest, wanted, weights, warnings);
  }

  private static WeightsId load(
      Path directory, Experiment experiment, Supplier<ExperimentDigest> digest, @Nullable RestorePoint wanted, TableWeights weights,
      Consumer<String> warnings) {
    CheckpointStore store = new CheckpointStore(directory, experiment.config().digest());
    if (wanted == null && store.highestLoop().isEmpty()) {
      if (!experiment.config().dynamics().learning().rule().hasCopiedWeights() && !Rewiring.isResult(directory)) {
        warnings.accept("there is no checkpoint: testing the untrained network");
      }
      return WeightsId.UNTRAINED;
    }
    store.setExperiment(digest.get());
    RestorePoint point = wanted == null ? new RestorePoint.Latest() : wanted;
    NumericsConfig numerics = experiment.config().numerics();
    NoRows nothing = new NoRows(numerics.covariancePrecision());
    LearnedState state = new LearnedState(experiment.model().neurons(), numerics.storesCovariance(), weights, nothing, nothing);
    return WeightsId.of(store.load(point, CheckpointContent.WEIGHTS, state, warnings));
  }

  /** The experiment. It may lack the static synapses and the stimulus. */
  public Experiment experiment() {
    return experiment;
  }

  public WeightsId weightsId() {
    return network.id;
  }

  public TableWeights weights() {
    return network.weights;
  }

  /** The target rates of some neurons. */
  TargetRates targetRates(int[] neurons) {
    return TargetRates.of(source.directory().path(), experiment, slices(source, experiment), neurons);
  }

  /** The models of ranges of neurons that are together the whole network, with their static synapses. */
  public Stream<NetworkModel> models() {
    return slices(source, experiment).map(Experiment::model);
  }

  /** The number of synapses that a cut would remove. */
  public int count(SynapseCut synapses) {
    return slices(source, experiment).mapToInt(slice -> synapses.count(slice.model())).sum();
  }

  /** The same network without some synapses. */
  public TestedNetwork without(SynapseCut synapses) {
    TableWeights changed = weights().allocateCopy();
    synapses.copyWeights(changed.table(), weights(), changed);
    return new TestedNetwork(
        source, experiment, Weighted.of(source.backend(), experiment.model(), threads, changed, weightsId(), synapses), threads);
  }

  /**
   * The same network with other tasks. Other processes do not know these, so this one simulates all trials.
   *
   * @throws ConfigException if the network does not fit into this process
   */
  public TestedNetwork withTasks(List<TaskTables> tasks) {
    if (source.shards() != null) {
      throw new ConfigException("trials with their own signals need a network that fits into one node, but this one is divided");
    }
    return new TestedNetwork(
        new LocalExperiment(source.directory(), source.backend()), new Experiment(experiment.config(), experiment.model(), tasks), network,
        threads);
  }

  /** Excitation and inhibition in each task, from the spikes in its trials. */
  public List<InputBalance> balances(List<SpikeTotals> tasks) {
    return balancesAt(tasks.stream().map(SpikeTotals::ratesPerMs).toList());
  }

  /** The same from the rates of all neurons in each task, spikes per ms, the feed-forward neurons last. */
  public List<InputBalance> balancesAt(List<double[]> tasks) {
    int neurons = experiment.model().neurons();
    List<InputBalance> balances = tasks.stream().map(_ -> new InputBalance(new double[neurons], new double[neurons])).toList();
    SynapseCut cut = network.cut;
    slices(source, experiment).map(slice -> cut == null ? slice.model() : cut.applyTo(slice.model())).forEach(model -> {
      for (int task = 0; task < tasks.size(); task++) {
        balances.get(task).copy(InputBalance.of(model, weights(), tasks.get(task)), model.plasticSynapses().rows());
      }
    });
    return balances;
  }

  /** Simulates trials, and returns the result of each, in order. */
  public <T> List<T> results(TrialBatch batch, Evaluation<T> evaluation) {
    List<T> results = new ArrayList<>();
    run(batch, evaluation, (result, _) -> results.add(result));
    return results;
  }

  /**
   * Simulates trials. No record or result is kept after it was passed on, so a batch may be far larger than the memory.
   *
   * @param consumer receives each result with the index of its trial, in order and as soon as it is known; on any thread, but one at a
   *     time. The other threads go on with later trials. If they get too far ahead, they are lent to the parallel loops of the consumer
   * @return the sums of each task in which the probes of a trial ask for them, for {@link TrialBatch#sumsOf}
   */
  public <T> Map<Integer, ConditionSums> run(TrialBatch batch, Evaluation<T> evaluation, ObjIntConsumer<T> consumer) {
    OrderedResults<T> results = new OrderedResults<>(consumer, Math.max(2 * threads, WAITING_NEURONS / experiment.model().neurons()));
    ObjIntConsumer<SimulatedTrial> records = (trial, index) -> results.add(index, evaluation.of(index, trial));
    RemoteTrials shards = source.shards();
    if (shards != null) {
      return runOn(shards, batch, records);
    }
    TrialDivision division = source.division();
    double seconds = DividedBatch.seconds(batch, experiment.config());
    return division == null || batch.trials().size() < 2 || !division.isWorthwhile(seconds)
        ? runHere(batch, records)
        : runDivided(division, batch, seconds, records);
  }

  /** Gives back the memory that the hardware holds for trials of this network. Later trials take it anew. */
  public void release() {
    network.simulator.get().release();
  }

  private Map<Integer, ConditionSums> runHere(TrialBatch batch, ObjIntConsumer<SimulatedTrial> records) {
    return network.simulator.get().run(batch.probed(experiment), records);
  }

  private Map<Integer, ConditionSums> runDivided(
      TrialDivision division, TrialBatch batch, double seconds, ObjIntConsumer<SimulatedTrial> records) {
    Path directory = source.directory().path().toAbsolutePath();
    List<int[]> parts = DividedBatch.parts(batch, seconds, source.backend().partitions(threads));
    DividedBatch.Network stored = new DividedBatch.Network(directory, ExperimentIdentity.readOrCreate(directory).toString(), weightsId());
    Map<Integer, ConditionSums> sums = new ConcurrentHashMap<>();
    BiConsumer<Integer, ConditionSums> add = (task, ofPart) -> sums.merge(task, ofPart, ConditionSums::plus);
    division.run(
        new DividedBatch(stored, cutText(), tonicWeights(), batch, parts, seconds),
        part -> runHere(batch.select(parts.get(part)), (trial, i) -> records.accept(trial, parts.get(part)[i])).forEach(add),
        (simulated, part) -> {
          simulated.sums().forEach(add);
          Parallel.forEach(simulated.trials().size(), i -> records.accept(simulated.trials().get(i), parts.get(part)[i]));
        });
    return sums;
  }

  private String cutText() {
    return network.cut == null ? "" : network.cut.text();
  }

  private double[] tonicWeights() {
    return network.cut == null ? new double[0] : network.cut.tonicWeights();
  }

  private Map<Integer, ConditionSums> runOn(RemoteTrials shards, TrialBatch batch, ObjIntConsumer<SimulatedTrial> records) {
    Path directory = source.directory().path().toAbsolutePath();
    CheckpointId checkpoint = weightsId().loop() == 0
        ? null
        : new CheckpointStore(directory, experiment.config().digest()).candidates(new RestorePoint.Loop(weightsId().loop()), _ -> {})
            .getFirst();
    TrialReducer reducer = new TrialReducer(experiment.model().neurons());
    List<ProbedTrial> trials = batch.probed(experiment);
    AtomicInteger next = new AtomicInteger();
    AtomicLong previousNanos = new AtomicLong(System.nanoTime());
    shards.simulate(new RemoteTrials.Order(checkpoint, batch, cutText(), tonicWeights()), parts -> {
      int index = next.getAndIncrement();
      long nanos = System.nanoTime();
      ProbedTrial trial = trials.get(index);
      DrawnInputs inputs = new DrawnInputs(experiment.model(), trial.definition());
      records.accept(reducer.reduce(trial, parts, inputs, (nanos - previousNanos.getAndSet(nanos)) * 1e-9), index);
    });
    return reducer.sums();
  }
}
