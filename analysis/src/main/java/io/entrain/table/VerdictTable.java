package io.entrain.table;

import io.entrain.metrics.RecordedTrials;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.perturbation.TimeBins;
import io.entrain.verdict.EffectVerdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The verdicts on the effects of a perturbation as a CSV file, with a row for each group of neurons. */
public final class VerdictTable {
  /** End of the names of these files, in the folder of the perturbations. */
  public static final String SUFFIX = "-verdicts.csv";

  private VerdictTable() {}

  /** Writes the table into a data directory, and returns its file. */
  public static Path write(PerturbationResults results, List<EffectVerdict> verdicts, Path directory, Optional<RecordedTrials> recorded) {
    CsvTable table = new CsvTable(
        "perturbation", "from_ms", "to_ms", "checkpoint_loop", "group", "neurons", "rate_hz", "change_hz", "low_hz", "high_hz", "verdict",
        "reason", "explanation");
    double originMs = recorded.map(RecordedTrials::startMs).orElse(0.0);
    TimeBins bins = results.bins();
    for (EffectVerdict each : verdicts) {
      table.add(
          results.choice().change().text(), originMs + bins.edgeMs(bins.begin(TimeBins.Period.DURING)),
          originMs + bins.edgeMs(bins.end(TimeBins.Period.DURING)), results.checkpointLoop(), each.group(), each.neurons(), each.rateHz(),
          each.changeHz(), each.lowHz(), each.highHz(), name(each.verdict()), name(each.reason()), each.explanation());
    }
    return table.write(PerturbationResultsFile.file(directory, results.choice()).resolveSibling(results.choice().fileName() + SUFFIX));
  }

  private static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
