package io.entrain.config.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Upgrades the verdicts on perturbations that earlier releases have stored. A row of a table has its cells by column. */
public final class EarlierVerdicts {
  private static final String VERDICT = "verdict";
  private static final String EXPLANATION = "explanation";
  private static final String DOUBTED = "doubted";
  private static final String UNCHECKED = "unchecked";
  private static final String RANGE_LOW = "range_low_hz";
  private static final String RANGE_HIGH = "range_high_hz";
  private static final String REPEAT = "an earlier release judged this effect by other rules, so repeat the perturbation";

  /** Until 0.8.0, checks of undisturbed trials could support an effect, with this reason and this explanation. */
  private static final Set<String> WITHOUT_TRIALS = Set.of("directed_influence", "single trials show this influence");

  private EarlierVerdicts() {}

  /**
   * Upgrades a row. Before 0.9.0, it had no range, and needed no perturbation trials to be supported. Those without a digest are of 0.4.0,
   * which also supported signs without such trials.
   */
  public static Map<String, String> row(Map<String, String> stored) {
    Map<String, String> row = new LinkedHashMap<>(stored);
    row.putIfAbsent(RANGE_LOW, "");
    row.putIfAbsent(RANGE_HIGH, "");
    row.putIfAbsent(EXPLANATION, stored.getOrDefault("reason", "").replace('_', ' '));
    if (!stored.containsKey("weights_digest") || WITHOUT_TRIALS.contains(stored.getOrDefault("reason", ""))) {
      boolean doubted = DOUBTED.equals(stored.get(VERDICT));
      row.put(VERDICT, doubted ? DOUBTED : UNCHECKED);
      row.put(EXPLANATION, (doubted ? row.get(EXPLANATION) + "; " : "") + REPEAT);
    }
    return row;
  }

  /** The file {@code NAME.json} of a perturbation in today's form; empty if the stored one has it. */
  public static Optional<ObjectNode> review(Path file) {
    return Optional.of(EarlierResults.read(file)).filter(stored -> stored.path("format_version").asInt() == 1)
        .map(EarlierVerdicts::effects);
  }

  /** Upgrades the effects in that file, or in the result of a submitted job. Modifies the JSON, and returns it. */
  public static ObjectNode effects(ObjectNode stored) {
    for (JsonNode found : stored.findParents(VERDICT)) {
      if (found instanceof ObjectNode effect && effect.has("change_hz") && !effect.has(RANGE_LOW)) {
        effect.putNull(RANGE_LOW).putNull(RANGE_HIGH);
        if (WITHOUT_TRIALS.contains(effect.path(EXPLANATION).asText())) {
          effect.put(VERDICT, UNCHECKED).put(EXPLANATION, REPEAT);
          effect.optional("verdict_text").ifPresent(_ -> effect.put("verdict_text", "not checked"));
        }
      }
    }
    return stored;
  }

  /** Whether a perturbation with these datasets may be complete without verdicts, as before 0.4.0. Later ones were interrupted. */
  public static boolean mayBeMissing(Predicate<String> hasDataset) {
    return !hasDataset.test("recovery");
  }

  /**
   * The content of that file, which releases before 0.8.0 did not write. They kept no warnings.
   *
   * @param verdicts the rows of {@code NAME-verdicts.csv}
   * @param sessions those of {@code NAME-sessions.csv}
   */
  public static ObjectNode review(List<Map<String, String>> verdicts, List<Map<String, String>> sessions) {
    ObjectNode review = JsonNodeFactory.instance.objectNode();
    ArrayNode effects = review.putArray("effects");
    verdicts.forEach(stored -> effects.add(effect(row(stored))));
    ArrayNode bySession = review.putArray("sessions");
    sessions.forEach(stored -> bySession.addObject().put("session", stored.get("session")).set("effect", effect(row(stored))));
    review.putArray("warnings");
    review.putArray("caveats");
    return review;
  }

  private static ObjectNode effect(Map<String, String> row) {
    ObjectNode effect = JsonNodeFactory.instance.objectNode().put("group", row.get("group"));
    effect.put("neurons", Integer.parseInt(row.getOrDefault("neurons", "0")));
    for (String column : List.of("rate_hz", "change_hz", "low_hz", "high_hz", RANGE_LOW, RANGE_HIGH)) {
      String cell = row.getOrDefault(column, "");
      effect.put(column, cell.isEmpty() ? null : Double.valueOf(cell));
    }
    return effect.put(VERDICT, row.get(VERDICT)).put("reason", row.getOrDefault("reason", "")).put(EXPLANATION, row.get(EXPLANATION))
        .put("learned", "yes".equals(row.get("learned"))).put("verdict_text", row.get(VERDICT));
  }
}
