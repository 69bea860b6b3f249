package io.entrain.upgrade;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Upgrades the verdicts on perturbations that earlier releases have stored. A row of a table has its cells by column. */
public final class EarlierVerdicts {
  private static final String VERDICT = "verdict";
  private static final String EXPLANATION = "explanation";
  private static final String DOUBTED = "doubted";

  private EarlierVerdicts() {}

  /** Upgrades a row. Those without a digest are of 0.4.0, which supported effects on less evidence than the word stands for today. */
  public static Map<String, String> row(Map<String, String> stored) {
    if (stored.containsKey("weights_digest")) {
      return stored;
    }
    boolean doubted = DOUBTED.equals(stored.get(VERDICT));
    Map<String, String> row = new LinkedHashMap<>(stored);
    row.put(VERDICT, doubted ? DOUBTED : "unchecked");
    row.put(
        EXPLANATION,
        (doubted ? stored.getOrDefault(EXPLANATION, "") + "; " : "")
            + "an earlier release judged this effect by other rules, so repeat the perturbation");
    return row;
  }

  /** Whether a perturbation with these datasets may be complete without verdicts, as before 0.4.0. Later ones were interrupted. */
  public static boolean mayBeMissing(Predicate<String> hasDataset) {
    return !hasDataset.test("recovery");
  }

  /**
   * The content of the file {@code NAME.json} of a perturbation, which releases before 0.8.0 did not write. They kept no warnings.
   *
   * @param verdicts the rows of {@code NAME-verdicts.csv}
   * @param sessions those of {@code NAME-sessions.csv}
   */
  public static ObjectNode review(List<Map<String, String>> verdicts, List<Map<String, String>> sessions) {
    ObjectNode review = JsonNodeFactory.instance.objectNode();
    ArrayNode effects = review.putArray("effects");
    verdicts.forEach(stored -> effects.add(effect(row(stored))));
    ArrayNode bySession = review.putArray("sessions");
    sessions.forEach(stored -> bySession.addObject().put("session", stored.get("session")).set("effect", effect(stored)));
    review.putArray("warnings");
    review.putArray("caveats");
    return review;
  }

  private static ObjectNode effect(Map<String, String> row) {
    ObjectNode effect = JsonNodeFactory.instance.objectNode().put("group", row.get("group"));
    effect.put("neurons", Integer.parseInt(row.getOrDefault("neurons", "0")));
    for (String column : List.of("rate_hz", "change_hz", "low_hz", "high_hz")) {
      String cell = row.getOrDefault(column, "");
      effect.put(column, cell.isEmpty() ? null : Double.valueOf(cell));
    }
    String reason = row.getOrDefault("reason", "");
    return effect.put(VERDICT, row.get(VERDICT)).put("reason", reason)
        .put(EXPLANATION, row.getOrDefault(EXPLANATION, reason.replace('_', ' ')))
        .put("learned", "yes".equals(row.get("learned"))).put("verdict_text", row.get(VERDICT));
  }
}
