package io.entrain.result.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.upgrade.EarlierResults;
import io.entrain.config.upgrade.EarlierVerdicts;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.result.Document;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.experiment.UnitNames;
import io.entrain.verdict.ConnectivityCheck;
import io.entrain.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Verdicts on effects and on the connectivity, in the words that the commands print. */
final class VerdictsSection {
  private VerdictsSection() {}

  /** The verdicts, and the mean rate of the neurons that are not perturbed, on average over the tasks. */
  static ObjectNode perturbation(Path verdicts, UnitNames units) {
    AttributeTable rows = read(verdicts);
    String[] names = new String[rows.rows()];
    Arrays.setAll(names, row -> units.perturbation(rows.textOr("perturbation", row, "")));
    ObjectNode json = ReportData.table(rows.with("perturbation", names));
    json.put("title", title(names[0], rows));
    PerturbationResultsFile.meanTimeCourses(verdicts)
        .forEach((name, values) -> json.withObjectProperty("course").set(name, Series.numbers(values)));
    Path review = PerturbationResultsFile.beside(verdicts, ".json");
    json.set(Document.FIELD, document(review));
    return json;
  }

  /** A change with the period in its table of verdicts, whose times already count from the event of the recorded trials. */
  static String title(String change, AttributeTable verdicts) {
    double fromMs = verdicts.number("from_ms", 0);
    return PerturbationTimes.title(change, PerturbationTimes.period(fromMs, verdicts.number("to_ms", 0), Optional.empty()));
  }

  /** The document in the file of a result, which need not exist. */
  static JsonNode document(Path file) {
    return EarlierResults.document(Files.exists(file) ? ReportData.read(file) : JsonNodeFactory.instance.objectNode());
  }

  /** Reads a table of effects in today's form, with the further column {@code verdict_text}. */
  static AttributeTable read(Path verdicts) {
    AttributeTable table = AttributeCsv.read(verdicts);
    List<Map<String, String>> rows = table.cellsByRow().stream().map(EarlierVerdicts::row).toList();
    for (String column : List.of("range_low_hz", "range_high_hz", "verdict", "explanation")) {
      table = table.with(column, rows.stream().map(row -> row.getOrDefault(column, "")).toArray(String[]::new));
    }
    return table.with("verdict_text", rows.stream().map(VerdictsSection::words).toArray(String[]::new));
  }

  /** Perturbation trials confirm nothing if the table does not say whether they were learned. An unknown verdict stays as it is. */
  private static String words(Map<String, String> row) {
    String stored = row.getOrDefault("verdict", "");
    String learned = row.getOrDefault("learned", "");
    return Arrays.stream(Verdict.values()).filter(verdict -> verdict.name().equalsIgnoreCase(stored)).findFirst()
        .map(verdict -> learned.isEmpty() ? verdict.text() : verdict.text(learned.equals("yes"))).orElse(stored);
  }

  /** The summary of the fit in a directory, with the result of its connectivity check. */
  static ObjectNode fit(Path directory) {
    ObjectNode json = ReportData.read(directory.resolve(ProvenanceFile.FIT_SUMMARY));
    ConnectivityCheck check = ConnectivityCheck.ofSummary(json);
    json.set(Document.FIELD, EarlierResults.document(json, "undetermined_weights", "failed_fit"));
    return json.put("check", check.text()).put("passed", check == ConnectivityCheck.PASSED);
  }
}
