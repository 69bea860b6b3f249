package io.entrain.job;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.coupling.SingleTrialScore;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.experiment.ExperimentIdentity;
import io.entrain.files.AtomicFile;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.DataFileException;
import io.entrain.files.JsonFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether the recording determines the weights of a network, so that they say what a perturbation does. {@link CompareJob} finds it out and
 * keeps it in the data directory; jobs that show effects of weights warn.
 *
 * @param scores of the checkpoints that were judged; empty if there are none
 * @param reason why there is no score: a clause; empty if there is one, or if the network was not compared
 * @param poorFit whether the network explained much less of the held-out responses than their PSTH
 */
record Identifiability(List<CheckpointScore> scores, String reason, boolean poorFit) {
  static final String FILE = "single-trials.json";

  /** The score of the network after a loop. */
  record CheckpointScore(int loop, SingleTrialScore score) {}

  static Identifiability unknown(String reason) {
    return new Identifiability(List.of(), reason, false);
  }

  void write(Path directory) {
    ObjectNode json = ChecksummedJson.object().put("experiment", identity(directory)).put("reason", reason).put("poor_fit", poorFit);
    ArrayNode list = json.putArray("scores");
    for (CheckpointScore each : scores) {
      list.addObject().put("loop", each.loop).put("network", each.score.network()).put("chance", each.score.chance())
          .put("couplings", each.score.couplings());
    }
    AtomicFile.writeText(directory.resolve(FILE), ChecksummedJson.render(json));
  }

  /** What is known of the network in a directory; nothing if it was not compared since its initialisation. */
  static Identifiability read(Path directory) {
    try {
      return ChecksummedJson.read(directory.resolve(FILE)).filter(json -> json.text("experiment").equals(identity(directory)))
          .map(
              json -> new Identifiability(
                  json.objects("scores").stream().map(Identifiability::score).toList(), json.text("reason"),
                  json.node().path("poor_fit").asBoolean()))
          .orElse(unknown(""));
    } catch (DataFileException e) {
      return unknown(e.getMessage());
    }
  }

  private static CheckpointScore score(JsonFields json) {
    return new CheckpointScore(
        json.integer("loop"), new SingleTrialScore(json.real("network"), json.real("chance"), json.real("couplings")));
  }

  /** Changes with each initialisation. */
  private static String identity(Path directory) {
    return ExperimentIdentity.read(directory).map(ExperimentIdentity::toString).orElse("");
  }

  /**
   * What users must know before they believe what the weights of a network say: one sentence; empty if the recording determines them, or if
   * the network has not learned a recording.
   *
   * @param loop checkpoint that is used; 0: the untrained network
   */
  static Optional<Warning> warning(Path directory, int loop) {
    return loop == 0 || !learnedRecording(directory)
        ? Optional.empty()
        : read(directory).warning(loop).map(text -> new Warning(Warning.Kind.UNDETERMINED_WEIGHTS, text));
  }

  /** Whether a network has learned recorded rates. */
  static boolean learnedRecording(Path directory) {
    return Files.exists(directory.resolve(ExperimentFiles.RATES));
  }

  /** Whether the recording determines the weights of each checkpoint that was compared with it. */
  boolean areDetermined() {
    return !scores.isEmpty() && scores.stream().allMatch(each -> each.score.isDetermined());
  }

  private Optional<String> warning(int loop) {
    Optional<SingleTrialScore> score = scores.stream().filter(each -> each.loop == loop).map(CheckpointScore::score).findFirst();
    if (score.isEmpty()) {
      String why = reason.isEmpty()
          ? "the network of loop " + loop + " was not compared with it; test this checkpoint with `spikes` all, and compare it"
          : reason;
      return Optional.of(
          "Nothing shows that the recording determines the weights of this network and the effects of perturbations: " + why
              + ". Do not rely on such effects.");
    }
    return score.filter(known -> !known.isDetermined()).map(
        known -> String.format(
            Locale.ROOT,
            "The recording does not determine the weights of this network, nor the effects of perturbations: the weights predict single "
                + "trials with a correlation of %.3f, shuffled ones with %.3f, and couplings estimated from the recording with %.3f. "
                + "Do not rely on such effects.",
            known.network(), known.chance(), known.couplings()));
  }
}
