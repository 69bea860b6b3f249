package io.entrain.config.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.files.JsonFields;
import java.nio.file.Files;
import java.nio.file.Path;

/** Upgrades what earlier releases have stored about the making of a network. The methods modify the JSON that they get, and return it. */
public final class EarlierFits {
  private EarlierFits() {}

  /** Upgrades {@code provenance.json}. Fits had no trial currents before 0.6.0, and 0.4.0 did not count its pilot runs. */
  public static ObjectNode provenance(ObjectNode json) {
    if (json.get("fit") instanceof ObjectNode fit) {
      fit.putIfAbsent("variability", fit.booleanNode(false));
    }
    if (json.get("pilot_run") instanceof ObjectNode pilotRun && !pilotRun.hasNonNull("rounds")) {
      pilotRun.put("rounds", 0);
    }
    return json;
  }

  /** The file that a path in a provenance means. Before 0.6.0, Windows wrote backslashes, but elsewhere they can be part of a name. */
  public static Path file(Path stored) {
    String text = stored.toString();
    return text.contains("\\") && !Files.exists(stored) ? stored.getFileSystem().getPath(text.replace('\\', '/')) : stored;
  }

  /** Upgrades the plan of a fit or of a cross-validation. Before 0.7.0, it had neither overrides of the design nor outcomes. */
  public static ObjectNode plan(ObjectNode json) {
    json.putIfAbsent("design_overrides", json.objectNode());
    json.putIfAbsent("outcomes", json.arrayNode());
    return json;
  }

  /** Upgrades {@code single-trials.json}. Before 0.5.0, a score named only its loop, and the whole file said whether the fit was poor. */
  public static JsonFields singleTrials(JsonFields fields) {
    ObjectNode json = fields.node();
    for (JsonNode each : json.path("scores")) {
      if (each instanceof ObjectNode score) {
        score.putIfAbsent("poor_fit", score.booleanNode(json.path("poor_fit").asBoolean()));
        score.putIfAbsent(EarlierResults.INPUTS, EarlierResults.inputs(score.path("loop").asInt()));
      }
    }
    return fields;
  }
}
