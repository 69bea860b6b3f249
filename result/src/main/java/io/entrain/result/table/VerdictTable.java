package io.entrain.result.table;

import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.CsvTable;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.SessionEffect;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The verdicts on the effects of a perturbation as a CSV file, with a row for each group of neurons. */
public final class VerdictTable {
  /** The column that says whether a change is zero by construction. */
  static final String BY_CONSTRUCTION = "zero_by_construction";

  private VerdictTable() {}

  /**
   * Writes the table into a data directory, and returns its file.
   *
   * @param recordingSha256 checksum of the recording that the effects were checked against; empty: none
   */
  public static Path write(
      PerturbationResults results, List<EffectVerdict> verdicts, Path directory, Optional<RecordedTrials> recorded,
      String recordingSha256) {
    CsvTable table = new CsvTable(
        "perturbation", "from_ms", "to_ms", "checkpoint_loop", "group", "neurons", "rate_hz", "change_hz", "low_hz", "high_hz", "verdict",
        "reason", "explanation", WeightsId.DIGEST, "recording_sha256", "simulated_trials", "learned", "range_low_hz", "range_high_hz",
        BY_CONSTRUCTION);
    double originMs = recorded.map(RecordedTrials::startMs).orElse(0.0);
    for (EffectVerdict each : verdicts) {
      table.add(
          results.choice().change().text(), originMs + results.fromMs(),
          originMs + results.toMs(), results.checkpointLoop(), each.group(), cells(each), each.explanation(),
          results.weights().digest(), recordingSha256, results.trials(), each.learned() ? "yes" : "no", each.rangeLowHz(),
          each.rangeHighHz(), each.zeroByConstruction() ? "yes" : "no");
    }
    return table.write(PerturbationResultsFile.file(directory, results.choice(), PerturbationResultsFile.VERDICTS_SUFFIX));
  }

  /** Writes the effects in each session of a pooled network, and returns the file. */
  public static Path writeSessions(PerturbationResults results, List<SessionEffect> effects, Path directory) {
    CsvTable table = new CsvTable(
        "session", "group", "neurons", "rate_hz", "change_hz", "low_hz", "high_hz", "verdict", "reason", "learned", WeightsId.LOOP,
        WeightsId.DIGEST, "range_low_hz", "range_high_hz", BY_CONSTRUCTION);
    for (SessionEffect row : effects) {
      EffectVerdict each = row.effect();
      table.add(
          row.session(), each.group(), cells(each), each.learned() ? "yes" : "no", results.checkpointLoop(), results.weights().digest(),
          each.rangeLowHz(), each.rangeHighHz(), each.zeroByConstruction() ? "yes" : "no");
    }
    return table.write(PerturbationResultsFile.file(directory, results.choice(), "-sessions.csv"));
  }

  /** The cells from {@code neurons} to {@code reason}, which all tables of effects have. */
  static List<Object> cells(EffectVerdict effect) {
    return List.of(
        effect.neurons(), effect.rateHz(), effect.changeHz(), effect.lowHz(), effect.highHz(),
        effect.verdict().name().toLowerCase(Locale.ROOT),
        effect.reason().name().toLowerCase(Locale.ROOT));
  }
}
