package io.entrain.training;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.training.checkpoint.CheckpointContent;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentIdentity;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.Rewiring;
import io.entrain.training.experiment.SynapseCut;
import io.entrain.training.experiment.TargetRates;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.CurrentMeter;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.SpikeTotals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A network with the weights of a checkpoint, for trials without learning. This process simulates them side by side, and may leave some to
 * other nodes. If the network does not fit into it, shards simulate them one after the other, and it holds only the plastic synapses and
 * the targets. Observers see the same in all cases.
 */
public final class TestedNetwork {
  /** With shards, the static synapses and the stimulus are read for about this number of neurons at a time. */
  private static final int SLICE_NEURONS = 4096;
  /** But in no more slices than this, because each reads the whole file. */
  private static final int MAX_SLICES = 32;

  private final LocalExperiment source;
  private final Experiment experiment;
  private final LocalNetworkPart network;
  private final WeightsId weightsId;
  private final int threads;
  private final @Nullable SynapseCut cut;
  private @Nullable ParallelTrials copies;

  private TestedNetwork(
      LocalExperiment source, Experiment experiment, LocalNetworkPart network, WeightsId weightsId, int threads, @Nullable SynapseCut cut) {
    this.source = source;
    this.experiment = experiment;
    this.network = network;
    this.weightsId = weightsId;
    this.threads = threads;
    this.cut = cut;
  }

  /** Observes and evaluates a trial. */
  @FunctionalInterface
  public interface Trial<T> {
    /**
     * Evaluates the trial with this index in its batch.
     *
     * @param simulation simulates the trial for an observer, which needs only spikes unless the network is undivided; called once
     */
    T run(int index, RandomTrialInputs inputs, Function<TrialObserver, Outcome> simulation);
  }

  /** The number of spikes of each neuron in a trial, and what was measured of its currents. */
  public record Outcome(int[] counts, CurrentMeter.OfTrial currents) {}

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
    LocalNetworkPart network = create(hardware(source), experiment.model());
    Supplier<ExperimentDigest> digest =
        () -> slices(source, experiment).map(Experiment::digest).reduce(ExperimentDigest.NONE, ExperimentDigest::plus);
    WeightsId weightsId = load(source.directory().path(), experiment.config(), digest, wanted, network, warnings);
    return new TestedNetwork(source, experiment, network, weightsId, threads, null);
  }

  /** A network that is only in memory, with its initial weights. {@code source}: the experiment of which it is a part. */
  public static TestedNetwork ofPart(LocalExperiment source, Experiment part, int threads) {
    LocalExperiment alone = new LocalExperiment(source.directory(), source.backend());
    return new TestedNetwork(alone, part, create(source.backend(), part.model()), WeightsId.UNTRAINED, threads, null);
  }

  private static Backend hardware(LocalExperiment source) {
    return source.shards() == null ? source.backend() : Backend.processors();
  }

  /** Complete experiments for ranges of neurons that are together the whole network. Only one of them is in memory at a time. */
  private static Stream<Experiment> slices(LocalExperiment source, Experiment experiment) {
    NeuronRange all = new NeuronRange(0, experiment.model().neurons());
    return source.shards() == null
        ? Stream.of(experiment)
        : all.split(Math.min(MAX_SLICES, Math.ceilDiv(all.size(), SLICE_NEURONS))).stream()
            .map(range -> Experiment.read(source.directory(), range));
  }

  /** Creates a network with its initial weights, for one thread. */
  public static LocalNetworkPart create(Backend backend, NetworkModel model) {
    return LocalNetworkPart.withoutLearning(backend, model, List.of(new NeuronRange(0, model.neurons())), null);
  }

  /** Loads the weights of a checkpoint into a network that {@link #create} has returned. The arguments are as for {@link #open}. */
  public static WeightsId load(
      Path directory, Experiment experiment, @Nullable RestorePoint wanted, LocalNetworkPart network, Consumer<String> warnings) {
    return load(directory, experiment.config(), experiment::digest, wanted, network, warnings);
  }

  private static WeightsId load(
      Path directory, ExperimentConfig config, Supplier<ExperimentDigest> digest, @Nullable RestorePoint wanted, LocalNetworkPart network,
      Consumer<String> warnings) {
    CheckpointStore store = new CheckpointStore(directory, config.digest());
    if (wanted == null && store.highestLoop().isEmpty()) {
      if (!Rewiring.isResult(directory)) {
        warnings.accept("there is no checkpoint: testing the untrained network");
      }
      return WeightsId.UNTRAINED;
    }
    store.setExperiment(digest.get());
    RestorePoint point = wanted == null ? new RestorePoint.Latest() : wanted;
    return WeightsId.of(store.load(point, CheckpointContent.WEIGHTS, network.learned(), warnings));
  }

  /** The experiment. It may lack the static synapses and the stimulus. */
  public Experiment experiment() {
    return experiment;
  }

  public WeightsId weightsId() {
    return weightsId;
  }

  public LearnedRows weights() {
    return network.learned().weights();
  }

  /** The target rates of some neurons. */
  TargetRates targetRates(int[] neurons) {
    return TargetRates.of(source.directory().path(), experiment, slices(source, experiment), neurons);
  }

  /** The number of synapses that a cut would remove. */
  public int count(SynapseCut synapses) {
    return slices(source, experiment).mapToInt(slice -> synapses.count(slice.model())).sum();
  }

  /** The same network without some synapses. */
  public TestedNetwork without(SynapseCut synapses) {
    LocalNetworkPart changed = create(hardware(source), synapses.applyTo(experiment.model()));
    synapses.copyWeights(experiment.model().plasticSynapses(), weights(), changed.learned().weights());
    return new TestedNetwork(source, experiment, changed, weightsId, threads, synapses);
  }

  /**
   * The same network, with all of its trials in this process, so that observers can read its potentials and currents.
   *
   * @throws ConfigException if it does not fit into this process
   */
  public TestedNetwork undivided() {
    if (source.shards() != null) {
      throw new ConfigException("`record`: needs a network that fits into one node, but this one is divided among several");
    }
    return new TestedNetwork(new LocalExperiment(source.directory(), source.backend()), experiment, network, weightsId, threads, cut);
  }

  /** The same network in this process, with other tasks. */
  public TestedNetwork withTasks(List<TaskTables> tasks) {
    TestedNetwork other = new TestedNetwork(
        undivided().source, new Experiment(experiment.config(), experiment.model(), tasks), network, weightsId, threads, cut);
    copies = copies == null ? new ParallelTrials(network, source.backend().partitions(threads)) : copies;
    other.copies = copies;
    return other;
  }

  /** Excitation and inhibition in each task, from the spikes in its trials. */
  public List<InputBalance> balances(List<SpikeTotals> tasks) {
    return balancesAt(tasks.stream().map(SpikeTotals::ratesPerMs).toList());
  }

  /** The same from the rates of all neurons in each task, spikes per ms, the feed-forward neurons last. */
  public List<InputBalance> balancesAt(List<double[]> tasks) {
    int neurons = experiment.model().neurons();
    List<InputBalance> balances = tasks.stream().map(_ -> new InputBalance(new double[neurons], new double[neurons])).toList();
    slices(source, experiment).map(slice -> cut == null ? slice.model() : cut.applyTo(slice.model())).forEach(model -> {
      for (int task = 0; task < tasks.size(); task++) {
        balances.get(task).copy(InputBalance.of(model, weights(), tasks.get(task)), model.plasticSynapses().rows());
      }
    });
    return balances;
  }

  /** A new meter for the currents in one batch of trials. */
  public CurrentMeter meter(CurrentMeter.Request request) {
    return new CurrentMeter(request, experiment.config(), experiment.tasks().stream().map(TaskTables::targets).toList());
  }

  /**
   * Runs trials, and returns their results in order.
   *
   * @param meter measures their currents
   * @param completed receives the results in order, as soon as they are known; on any thread, but one at a time
   */
  public <T> List<T> run(TrialBatch batch, CurrentMeter meter, Trial<T> trial, Consumer<T> completed) {
    RemoteTrials shards = source.shards();
    if (shards != null) {
      return runOn(shards, batch, meter, trial, completed);
    }
    if (batch.trials().stream().anyMatch(each -> experiment.tasks().get(each.task()).stimulation().isPresent())) {
      experiment.requireSimulated(source.backend());
    }
    OrderedResults<T> results = new OrderedResults<>(completed);
    TrialDivision division = source.division();
    double seconds = DividedBatch.seconds(batch, experiment.config());
    if (division == null || batch.trials().size() < 2 || !division.isWorthwhile(seconds)) {
      runHere(batch, IntStream.range(0, batch.trials().size()).toArray(), meter, trial, results);
      return results.all();
    }
    Path directory = source.directory().path().toAbsolutePath();
    List<int[]> parts = DividedBatch.parts(batch, seconds, source.backend().partitions(threads));
    DividedBatch.Network stored = new DividedBatch.Network(directory, ExperimentIdentity.readOrCreate(directory).toString(), weightsId);
    division.run(
        new DividedBatch(stored, cutText(), tonicWeights(), batch, meter.request(), parts, seconds),
        part -> runHere(batch, parts.get(part), meter, trial, results),
        (simulated, part) -> {
          meter.add(simulated.totals());
          replay(batch, parts.get(part), simulated, trial, results);
        });
    return results.all();
  }

  /** {@code indices}: those of the trials in the batch. */
  private <T> void runHere(TrialBatch batch, int[] indices, CurrentMeter meter, Trial<T> trial, OrderedResults<T> results) {
    int parallel = Math.clamp(source.backend().partitions(threads), 1, indices.length);
    if (copies == null || copies.size() < parallel) {
      copies = new ParallelTrials(network, parallel);
    }
    copies.forEach(indices.length, (copy, i) -> {
      RandomTrialInputs inputs = batch.inputs(experiment, indices[i]);
      Function<TrialObserver, int[]> simulation = observer -> copy.run(TrialKind.TEST, inputs, observer);
      results.add(indices[i], trial.run(indices[i], inputs, measured(meter, batch.trials().get(indices[i]), simulation)));
    });
  }

  private <T> void replay(TrialBatch batch, int[] indices, DividedBatch.Result simulated, Trial<T> trial, OrderedResults<T> results) {
    Parallel.forEach(indices.length, i -> {
      RecordedTrial recorded = new RecordedTrial(experiment.config(), simulated.spikes().get(i));
      Function<TrialObserver, Outcome> simulation = observer -> new Outcome(recorded.replay(observer), simulated.currents().get(i));
      results.add(indices[i], trial.run(indices[i], batch.inputs(experiment, indices[i]), simulation));
    });
  }

  /** {@code simulation}: returns the number of spikes of each neuron. */
  private static Function<TrialObserver, Outcome> measured(
      CurrentMeter meter, TrialBatch.Trial trial, Function<TrialObserver, int[]> simulation) {
    return observer -> {
      CurrentMeter.Trial currents = meter.trial(trial.task());
      return new Outcome(simulation.apply(currents.and(observer)), currents.result());
    };
  }

  private String cutText() {
    return cut == null ? "" : cut.text();
  }

  private double[] tonicWeights() {
    return cut == null ? new double[0] : cut.tonicWeights();
  }

  private <T> List<T> runOn(RemoteTrials shards, TrialBatch batch, CurrentMeter meter, Trial<T> trial, Consumer<T> completed) {
    Path directory = source.directory().path().toAbsolutePath();
    CheckpointId checkpoint = weightsId.loop() == 0
        ? null
        : new CheckpointStore(directory, experiment.config().digest()).candidates(new RestorePoint.Loop(weightsId.loop()), _ -> {})
            .getFirst();
    List<T> results = new ArrayList<>();
    shards.simulate(new RemoteTrials.Order(checkpoint, batch, cutText(), tonicWeights()), parts -> {
      int index = results.size();
      RecordedTrial replayed = new RecordedTrial(experiment.config(), parts);
      results.add(trial.run(index, batch.inputs(experiment, index), measured(meter, batch.trials().get(index), replayed::replay)));
      completed.accept(results.getLast());
    });
    return results;
  }
}
