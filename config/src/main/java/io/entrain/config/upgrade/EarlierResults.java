package io.entrain.config.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.files.Directories;
import io.entrain.files.JsonFields;
import io.entrain.files.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/** Upgrades the scores of fits and cross-validations that earlier releases have stored. */
public final class EarlierResults {
  static final String INPUTS = "inputs";

  private static final String STUDY = "cross-validation.json";
  private static final String FIT = "fit.json";
  private static final String PROVENANCE = "provenance.json";
  private static final String LOOP = "checkpoint_loop";
  private static final String DENOISED = "denoised_baseline";

  private EarlierResults() {}

  /** The inputs of a score of which only the loop is known. */
  static ObjectNode inputs(int loop) {
    return JsonNodeFactory.instance.objectNode().put(LOOP, loop).put("weights_digest", "").put("recording_sha256", "").put("fold", 0)
        .put("simulated_trials", 0);
  }

  /** Upgrades {@code fit.json}, which had no inputs before 0.5.0. Modifies the fields, and returns them. */
  public static JsonFields fitSummary(JsonFields summary) {
    if (!summary.has(INPUTS)) {
      summary.node().set(INPUTS, inputs(summary.integer(LOOP)));
    }
    return summary;
  }

  /** Upgrades the score of signals in {@code fit.json}, which had no leads before 0.10.0. Modifies it, and returns it. */
  public static JsonNode signalScore(JsonNode score) {
    score.withArrayProperty("leads");
    return score;
  }

  /**
   * The loop of the weights in a comparison without {@code comparison.json}, as before 0.5.0. It is the one that the fit has scored.
   *
   * @param tested gives the loop of the last test, which counts if the directory has no fit
   */
  public static int comparedLoop(Path directory, IntSupplier tested) {
    JsonNode selected = read(directory.resolve(PROVENANCE)).at("/selection/loop");
    return selected.isInt() ? selected.intValue() : tested.getAsInt();
  }

  /**
   * Whether a comparison with another recording has replaced the score of a fit. Only 0.5.0 has let that happen, whose tables lack the
   * denoised baseline.
   *
   * @param columns those of the table of the comparison
   * @param recording the checksum of the recording with which it was made
   */
  public static boolean hasLostItsScore(Path directory, List<String> columns, String recording) {
    JsonNode learned = read(directory.resolve(FIT)).at("/inputs/recording_sha256");
    return !columns.contains("denoised_explained") && learned.isTextual() && !learned.textValue().equals(recording);
  }

  /** The summary of a cross-validation in today's form; empty if the directory has none, or if the stored one needs no upgrade. */
  public static Optional<ObjectNode> studySummary(Path study) {
    ObjectNode stored = read(study.resolve(STUDY));
    ObjectNode summary = stored.deepCopy();
    for (JsonNode each : summary.path("fits")) {
      if (each instanceof ObjectNode score && !score.has("release")) { // before 0.7.0
        Path fit = study.resolve(directoryName(score));
        score.putIfAbsent(DENOISED, score.nullNode());
        score.put("checked", score.path("determined").asBoolean() || read(fit.resolve(FIT)).hasNonNull("single_trials"));
        score.put("release", read(fit.resolve(PROVENANCE)).path("program").asText("unknown").replace("entrain ", ""));
      }
    }
    if (summary.has("fits") && !summary.has(DENOISED)) { // 0.5.0
      List.of(DENOISED, "denoised_difference").forEach(name -> summary.putObject(name).putNull("mean").putNull("error"));
    }
    renameBaselines(summary);
    return summary.equals(stored) ? Optional.empty() : Optional.of(summary);
  }

  /** The content of a file {@code fold-score.json} in today's form; no fields if the fit has no stored score. */
  public static ObjectNode foldScore(Path file) {
    ObjectNode outcome = Files.exists(file) ? read(file) : scoreInSummary(Directories.of(file));
    if (outcome.path("format_version").asInt() == 1) {
      renameBaselines(outcome).put("format_version", 2);
    }
    return outcome;
  }

  /** Release 0.5.0 kept scores only in the summary of the cross-validation. */
  private static ObjectNode scoreInSummary(Path fit) {
    ObjectNode summary = read(fit.resolveSibling(STUDY));
    ObjectNode outcome = summary.objectNode();
    for (JsonNode stored : summary.path("fits")) {
      if (!summary.has(DENOISED) && fit.endsWith(directoryName(stored))) {
        ObjectNode score = outcome.put("format_version", 1).putObject("score").put(DENOISED, "NaN");
        stored.forEachEntry((name, value) -> score.set(name, value.isNull() ? score.textNode("NaN") : value));
        outcome.putArray("warnings");
      }
    }
    return outcome;
  }

  /**
   * Before 0.9.0, scores called the PSTH of the training trials {@code baseline}, and their distance from it {@code difference}. Renames
   * these fields in a stored result, and returns it.
   */
  public static ObjectNode renameBaselines(ObjectNode stored) {
    renameBaseline(stored);
    renameBaseline(stored.path("score"));
    stored.path("fits").forEach(EarlierResults::renameBaseline);
    return stored;
  }

  private static void renameBaseline(JsonNode score) {
    for (String name : List.of("baseline", "difference")) {
      if (score instanceof ObjectNode fields && fields.has(name)) {
        fields.set("psth_" + name, fields.remove(name));
      }
    }
  }

  /**
   * The document in a stored result. One that was stored before 0.9.0 has none, and gets one whose only notes are its warnings.
   *
   * @param shownElsewhere kinds of warnings that become no notes
   */
  public static JsonNode document(JsonNode stored, String... shownElsewhere) {
    if (stored.hasNonNull("document")) {
      return stored.path("document");
    }
    ObjectNode document = JsonNodeFactory.instance.objectNode().put("answer", "").put("subject", "");
    ObjectNode findings = document.putObject("findings").put("title", "");
    List.of("header", "rows", "text").forEach(findings::putArray);
    List.of("notes", "details", "next", "figures").forEach(document::putArray);
    for (JsonNode warning : stored.findParents("kind")) {
      String kind = warning.path("kind").asText();
      if (!kind.equals("run") && !List.of(shownElsewhere).contains(kind)) {
        document.withArrayProperty("notes").add(warning.path("message"));
      }
    }
    return document;
  }

  private static String directoryName(JsonNode score) {
    return "fold" + score.path("fold").asInt() + "-seed" + score.path("seed").asLong();
  }

  /** The content of a file; no fields if it does not exist. */
  static ObjectNode read(Path file) {
    return Files.exists(file) ? JsonFields.parse(file, TextFile.read(file)).node() : JsonNodeFactory.instance.objectNode();
  }
}
