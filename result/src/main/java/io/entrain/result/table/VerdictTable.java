package io.entrain.result.table;

import io.entrain.perturbation.PerturbationResults;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.CsvTable;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.SessionEffect;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The verdicts on the effects of one perturbation or of a scan as tables, with a row for each group of neurons. */
public final class VerdictTable {
  /** The column that says whether a change is zero by construction. */
  static final String BY_CONSTRUCTION = "zero_by_construction";

  private final boolean named;
  private final double originMs;
  private final String recordingSha256;
  private final CsvTable groups;
  private final CsvTable sessions;

  /**
   * Begins the tables.
   *
   * @param named whether each row begins with the name of its perturbation
   * @param recordingSha256 checksum of the recording that the effects were checked against; empty: none
   */
  public VerdictTable(boolean named, Optional<RecordedTrials> recorded, String recordingSha256) {
    this.named = named;
    this.recordingSha256 = recordingSha256;
    originMs = recorded.map(RecordedTrials::startMs).orElse(0.0);
    groups = table(
        "perturbation", "from_ms", "to_ms", "checkpoint_loop", "group", "neurons", "rate_hz", "change_hz", "low_hz", "high_hz", "verdict",
        "reason", "explanation", WeightsId.DIGEST, "recording_sha256", "simulated_trials", "learned", "range_low_hz", "range_high_hz",
        BY_CONSTRUCTION);
    sessions = table(
        "session", "group", "neurons", "rate_hz", "change_hz", "low_hz", "high_hz", "verdict", "reason", "learned", WeightsId.LOOP,
        WeightsId.DIGEST, "range_low_hz", "range_high_hz", BY_CONSTRUCTION);
  }

  private CsvTable table(String... columns) {
    return new CsvTable(Stream.concat(named ? Stream.of("name") : Stream.empty(), Stream.of(columns)).toArray(String[]::new));
  }

  /** Adds the rows of a perturbation. */
  public void add(PerturbationResults results, List<EffectVerdict> verdicts, List<SessionEffect> inSessions) {
    List<String> name = named ? List.of(results.choice().fileName()) : List.of();
    for (EffectVerdict each : verdicts) {
      groups.add(
          name, results.choice().change().text(), originMs + results.fromMs(), originMs + results.toMs(), results.checkpointLoop(),
          each.group(), cells(each), each.explanation(), results.weights().digest(), recordingSha256, results.trials(),
          word(each.learned()), lastCells(each));
    }
    for (SessionEffect row : inSessions) {
      EffectVerdict each = row.effect();
      sessions.add(
          name, row.session(), each.group(), cells(each), word(each.learned()), results.checkpointLoop(), results.weights().digest(),
          lastCells(each));
    }
  }

  public CsvTable groups() {
    return groups;
  }

  /** The effects in each session of a pooled network. */
  public CsvTable sessions() {
    return sessions;
  }

  /** The cells from {@code neurons} to {@code reason}, which all tables of effects have. */
  static List<Object> cells(EffectVerdict effect) {
    return List.of(
        effect.neurons(), effect.rateHz(), effect.changeHz(), effect.lowHz(), effect.highHz(),
        effect.verdict().name().toLowerCase(Locale.ROOT),
        effect.reason().name().toLowerCase(Locale.ROOT));
  }

  /** The range in the brain, and whether the change is zero by construction. */
  static List<Object> lastCells(EffectVerdict effect) {
    return List.of(effect.rangeLowHz(), effect.rangeHighHz(), word(effect.zeroByConstruction()));
  }

  static String word(boolean holds) {
    return holds ? "yes" : "no";
  }
}
