package io.entrain.job;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.upgrade.EarlierFits;
import io.entrain.files.AtomicFile;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.files.JsonFields;
import io.entrain.fit.coupling.SingleTrialScore;
import io.entrain.fit.method.FitMethod;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.provenance.StoredResults;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.ExperimentIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the recording determines the weights of a network. {@link CompareJob} finds it out and keeps it in the data directory;
 * jobs that show weights warn.
 *
 * @param scores those of the checkpoints that were compared, one for each loop
 * @param reason why the last comparison has given no score: a clause; empty if it has, or if the network was not compared
 */
public record Identifiability(List<CheckpointScore> scores, String reason) {
  static final String FILE = "single-trials.json";

  private static final String POOR_FIT = "poor_fit";
  private static final String FACTORS = "factors";
  private static final String JITTER = "jitter";
  private static final String ERROR = "error";

  /**
   * The score of the weights of a checkpoint.
   *
   * @param poorFit whether they explained much less of the held-out responses than their PSTH
   */
  record CheckpointScore(ResultInputs inputs, SingleTrialScore score, boolean poorFit) {
    int loop() {
      return inputs.checkpointLoop();
    }
  }

  /** The same with the score of one checkpoint added or replaced. */
  Identifiability with(CheckpointScore added) {
    return new Identifiability(Stream.concat(Stream.of(added), scores.stream().filter(each -> each.loop() != added.loop())).toList(), "");
  }

  /** The same after a comparison that has given no score. */
  Identifiability withReason(String why) {
    return new Identifiability(scores, why);
  }

  void write(Path directory) {
    ObjectNode json = ChecksummedJson.object().put("experiment", identity(directory)).put("reason", reason);
    ArrayNode list = json.putArray("scores");
    for (CheckpointScore each : scores) {
      ObjectNode entry = list.addObject();
      if (!Double.isNaN(each.score.factors())) {
        entry.put(FACTORS, each.score.factors());
      }
      if (!Double.isNaN(each.score.jitter())) {
        entry.put(JITTER, each.score.jitter());
      }
      if (!Double.isNaN(each.score.error())) {
        entry.put(ERROR, each.score.error());
      }
      entry.put("loop", each.loop()).put("network", each.score.network()).put("chance", each.score.chance())
          .put("couplings", each.score.couplings()).put(POOR_FIT, each.poorFit).set(ResultInputs.FIELD, Json.of(each.inputs));
    }
    AtomicFile.writeText(directory.resolve(FILE), ChecksummedJson.render(json));
  }

  /** Why no recording can determine the weights of a network, as a clause; empty if one can. */
  static Optional<String> whyNever(ExperimentConfig config) {
    return FitMethod.of(config).whyNoCouplings();
  }

  /** What is known of the network in a directory, without stale scores; nothing if it was not compared since its initialisation. */
  public static Identifiability read(StoredNetwork network) {
    Optional<String> never = whyNever(network.config());
    if (never.isPresent()) {
      return new Identifiability(List.of(), never.get());
    }
    Path directory = network.path();
    try {
      return ChecksummedJson.read(directory.resolve(FILE)).filter(json -> json.text("experiment").equals(identity(directory)))
          .map(json -> new Identifiability(validScores(json, network.results()), json.text("reason")))
          .orElse(new Identifiability(List.of(), ""));
    } catch (DataFileException e) {
      return new Identifiability(List.of(), e.getMessage());
    }
  }

  private static List<CheckpointScore> validScores(JsonFields file, StoredResults results) {
    return EarlierFits.singleTrials(file).objects("scores").stream().map(Identifiability::score)
        .filter(each -> results.stateOf(each.inputs.weights()) != StoredResult.State.STALE).toList();
  }

  private static CheckpointScore score(JsonFields json) {
    return new CheckpointScore(ResultInputs.in(json), SingleTrialScore.of(json.node()), json.node().path(POOR_FIT).asBoolean());
  }

  /** Changes with each initialisation. */
  private static String identity(Path directory) {
    return ExperimentIdentity.read(directory).map(ExperimentIdentity::toString).orElse("");
  }

  /**
   * What users must know before they believe what the weights of a network say; empty if the recording determines them, or if
   * the network has not learned a recording.
   *
   * @param loop checkpoint that is used; 0: the untrained network
   */
  public static Optional<Warning> warning(StoredNetwork network, int loop) {
    return !hasLearnedRecording(network, loop)
        ? Optional.empty()
        : read(network).warning(loop);
  }

  /** Whether a network has learned recorded rates. */
  static boolean learnedRecording(Path directory) {
    return Files.exists(directory.resolve(ExperimentFiles.RATES));
  }

  /** Whether the weights of a loop have learned a recording. The initial ones have if they are those of a teacher. */
  static boolean hasLearnedRecording(StoredNetwork network, int loop) {
    return (loop > 0 || network.config().dynamics().learning().rule().hasCopiedWeights()) && learnedRecording(network.path());
  }

  /** The score of the checkpoint of a loop; empty if it was not compared. */
  Optional<SingleTrialScore> scoreOf(int loop) {
    return scores.stream().filter(each -> each.loop() == loop).map(CheckpointScore::score).findFirst();
  }

  /** Whether the recording is known to determine the weights of a checkpoint. */
  public boolean isDetermined(int loop) {
    return scoreOf(loop).filter(SingleTrialScore::isDetermined).isPresent();
  }

  private Optional<Warning> warning(int loop) {
    return finding(loop).map(text -> new Warning(Warning.Kind.UNDETERMINED_WEIGHTS, text));
  }

  private Optional<String> finding(int loop) {
    Optional<SingleTrialScore> score = scoreOf(loop);
    if (score.isEmpty()) {
      String why = reason.isEmpty()
          ? "the network of loop " + loop + " was not compared with it; test this checkpoint with `spikes` all, and compare it"
          : reason;
      return Optional.of("Nothing shows that the recording determines the weights: " + why + ".");
    }
    return score.filter(known -> !known.isDetermined())
        .map(known -> "The recording does not determine the weights: " + known.shortfall() + ".");
  }
}
