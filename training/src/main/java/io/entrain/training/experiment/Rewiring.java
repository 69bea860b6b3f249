package io.entrain.training.experiment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;
import io.entrain.engine.learning.ChangePenalty;
import io.entrain.files.AtomicFile;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.IoFailures;
import io.entrain.files.JsonFields;
import io.entrain.files.Sha256;
import io.entrain.network.EdgeList;
import io.entrain.network.ListedWiring;
import io.entrain.network.NetworkGenerator;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseRow;
import io.entrain.network.SynapseTable;
import io.entrain.training.checkpoint.ExperimentDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives a network other weights, and stores it as a new one that begins with them. */
public final class Rewiring {
  /** Says where the weights of a directory come from. It counts as long as the directory begins with these weights. */
  private static final String FILE = "rewired.json";

  private static final String NETWORK = "network";
  private static final String WEIGHTS = "weights";
  private static final double[] NO_DEFAULTS = {};

  private final Experiment original;
  private final PopulationConfig population;
  private final NetworkGenerator generator;
  private final NeuronRange all;

  /** {@code original}: a complete experiment, whose plastic synapses have the weights that it has learned. */
  public Rewiring(Experiment original) {
    this.original = original;
    population = original.config().population();
    generator = new NetworkGenerator(population, original.config().numerics().state());
    all = new NeuronRange(0, population.neurons());
  }

  /**
   * The experiment with other synapses; null leaves a kind as it is.
   *
   * @throws ConfigException if the network cannot have them
   */
  public Experiment with(@Nullable EdgeList plastic, @Nullable EdgeList fixed) {
    return Experiment.of(
        original.config(), original.model().constants(), fixed == null ? original.model().staticSynapses() : staticSynapses(fixed),
        plastic == null ? original.model().plasticSynapses() : plasticSynapses(plastic), original.model().changePenalty(),
        original.tasks());
  }

  private SynapseTable staticSynapses(EdgeList edges) {
    if (original.model().staticSynapses() == null) {
      throw new ConfigException(
          "`static_wiring`: the network has no static synapses, because K = 0; change the plastic ones with `wiring`");
    }
    return generator.drawStatic(edges.file(), ListedWiring.fixed(asMatrix(edges, 0), population, NO_DEFAULTS)::fill, all);
  }

  /** Synapses that are not listed stay with the weight 0, so that neurons with the same inputs go on sharing one covariance. */
  private SynapseTable plasticSynapses(EdgeList edges) {
    EdgeList matrix = asMatrix(edges, population.feedForward());
    ListedWiring listed = ListedWiring.plastic(matrix, population, original.config().dynamics().learning().bounds(), NO_DEFAULTS);
    SynapseTable old = original.model().plasticSynapses();
    return generator.drawPlastic(edges.file(), (neuron, row) -> {
      Map<Integer, Double> weights = new LinkedHashMap<>();
      for (int synapse = old.begin(neuron); synapse < old.end(neuron); synapse++) {
        int source = old.partners()[synapse];
        weights.put(source, source < population.neurons() ? 0 : old.weights().get(synapse));
      }
      SynapseRow given = new SynapseRow();
      listed.fill(neuron, given);
      for (int i = 0; i < given.size(); i++) {
        if (weights.replace(given.partner(i), given.weight(i)) == null && given.weight(i) != 0) {
          requireAddable(edges, given.partner(i), neuron);
          weights.put(given.partner(i), given.weight(i));
        }
      }
      weights.forEach(row::add);
    }, all);
  }

  /** A list may have all that the matrix of a network has: a diagonal, and columns for the feed-forward neurons. */
  private EdgeList asMatrix(EdgeList edges, int feedForward) {
    if (edges.weights() == null) {
      throw new ConfigException(edges.file() + ": has no weights: must have one for each synapse");
    }
    int neurons = population.neurons();
    boolean fromInputs = Arrays.stream(edges.from()).anyMatch(source -> source >= neurons);
    EdgeList.Shape shape = edges.shape() == null ? new EdgeList.Shape(neurons, neurons + (fromInputs ? feedForward : 0)) : edges.shape();
    return new EdgeList(edges.file(), edges.from(), edges.to(), edges.weights(), edges.lines(), shape);
  }

  private void requireAddable(EdgeList edges, int from, int to) {
    ChangePenalty penalty = original.model().changePenalty();
    if (!original.isTrained(to) || penalty != null && !penalty.elements().isDense()) {
      throw new ConfigException(
          "%s: adds a plastic synapse from neuron %d to neuron %d, counted from 1: %s".formatted(
              edges.file(), from + 1, to + 1,
              original.isTrained(to)
                  ? "must change only those that exist, because the fit has estimated no others"
                  : "must end on a trained neuron; others have only static inputs"));
    }
  }

  /**
   * Initialises a directory that has the parameters of the original with a result of {@link #with}.
   *
   * @param origin describes the network whose weights were changed
   * @param otherFiles writes files that become valid together with the network
   */
  public static void write(
      ExperimentDirectory original, Experiment changed, ExperimentDirectory target, String origin, Consumer<ExperimentFiles> otherFiles) {
    ExperimentCopy.write(original.path(), changed, target, _ -> {}, files -> {
      Optional.ofNullable(changed.model().staticSynapses()).ifPresent(files::writeStatic);
      if (original.files().drawnTasks() > 0) { // a cluster stores no synapses, which it draws again
        StimulusFile.write(files, changed.tasks().stream().map(TaskTables::stimulus).toList());
        if (changed.config().population().feedForward() > 0) {
          files.writeFeedForwardRates(changed.tasks().stream().map(TaskTables::feedForwardRates).distinct().toList());
        }
        files.writeInitial(original.files().readInitial(), changed.config().population());
      }
      otherFiles.accept(files);
    });
    ObjectNode json = ChecksummedJson.object().put("origin", origin).put(NETWORK, checksum(changed)).put(WEIGHTS, checksum(target.path()));
    AtomicFile.writeText(target.path().resolve(FILE), ChecksummedJson.render(json));
  }

  private static String checksum(Experiment experiment) {
    long ofWeights = ExperimentDigest.ofRow(0, 0, experiment.model().plasticSynapses().weights()); // the other digest leaves them out
    return Sha256.fingerprint(experiment.config().digest() + experiment.digest() + ofWeights);
  }

  /** That of the files with the initial weights. */
  private static String checksum(Path directory) {
    Path fixed = directory.resolve(ExperimentFiles.STATIC_WEIGHTS);
    Path plastic = directory.resolve(ExperimentFiles.PLASTIC_WEIGHTS);
    try {
      return (Files.exists(fixed) ? Sha256.fingerprint(fixed) : "") + (Files.exists(plastic) ? Sha256.fingerprint(plastic) : "");
    } catch (IOException e) {
      throw IoFailures.reading(directory, e);
    }
  }

  private static Optional<JsonFields> description(Path directory) {
    return ChecksummedJson.read(directory.resolve(FILE)).filter(json -> json.text(WEIGHTS).equals(checksum(directory)));
  }

  /** Whether {@link #write} has stored this experiment in a directory. It may have been trained since. */
  public static boolean isStored(Experiment changed, Path directory) {
    return description(directory).filter(json -> json.text(NETWORK).equals(checksum(changed))).isPresent();
  }

  /** Whether the initial weights in a directory are the changed ones of another network. */
  public static boolean isResult(Path directory) {
    return description(directory).isPresent();
  }

  /**
   * Refuses such a directory for a job that would make its network anew, or describe it by how the original was made.
   *
   * @throws ConfigException if the directory is one
   */
  public static void refuseResult(Path directory, String job) {
    if (isResult(directory)) {
      throw new ConfigException(
          "%s: has the changed weights of another network, which a %s cannot begin with; train, test or perturb it"
              .formatted(directory, job));
    }
  }
}
