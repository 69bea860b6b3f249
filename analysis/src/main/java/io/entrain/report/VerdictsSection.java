package io.entrain.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.experiment.UnitNames;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.upgrade.EarlierVerdicts;
import io.entrain.verdict.ConnectivityCheck;
import io.entrain.verdict.Reason;
import io.entrain.verdict.Verdict;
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
    ObjectNode json = ReportData.table(withWords(rows).with("perturbation", names));
    PerturbationResultsFile.meanTimeCourse(verdicts).ifPresent(mean -> {
      ObjectNode course = json.putObject("course");
      course.set("times_ms", Series.numbers(mean.timesMs()));
      course.set("mean_rate_hz", Series.numbers(mean.rateHz()));
      course.set("mean_change_hz", Series.numbers(mean.changeHz()));
      course.set("recovery", Series.numbers(mean.recovery()));
      course.set("final_recovery", Series.numbers(mean.finalRecovery()));
    });
    return json;
  }

  private static AttributeTable read(Path verdicts) {
    AttributeTable table = AttributeCsv.read(verdicts);
    List<Map<String, String>> rows = table.cellsByRow().stream().map(EarlierVerdicts::row).toList();
    for (String column : List.of("verdict", "explanation")) {
      table = table.with(column, rows.stream().map(row -> row.getOrDefault(column, "")).toArray(String[]::new));
    }
    return table;
  }

  /** Adds the column {@code verdict_text}, and {@code explanation} if it is missing. Unknown values stay as they are. */
  static AttributeTable withWords(AttributeTable rows) {
    String[] verdicts = new String[rows.rows()];
    String[] explanations = new String[rows.rows()];
    for (int row = 0; row < rows.rows(); row++) {
      Optional<Reason> reason = named(Reason.values(), rows.textOr("reason", row, ""));
      String learned = rows.textOr("learned", row, "");
      String stored = rows.textOr("verdict", row, "");
      verdicts[row] = named(Verdict.values(), stored)
          .map(verdict -> reason.map(known -> words(verdict, known, learned)).orElse(verdict.text())).orElse(stored);
      explanations[row] = rows.textOr("explanation", row, reason.map(Reason::text).orElse(""));
    }
    return rows.with("verdict_text", verdicts).with("explanation", explanations);
  }

  /** Perturbation trials confirm nothing if the table does not say whether they were learned. */
  private static String words(Verdict verdict, Reason reason, String learned) {
    boolean byTrials = reason == Reason.CONFIRMED || reason == Reason.SIGN_ONLY;
    return byTrials && learned.isEmpty() ? verdict.text() : verdict.text(reason, learned.equals("yes"));
  }

  private static <E extends Enum<E>> Optional<E> named(E[] constants, String name) {
    return Arrays.stream(constants).filter(constant -> constant.name().equalsIgnoreCase(name)).findFirst();
  }

  /** The summary of the fit in a directory, with the result of its connectivity check. */
  static ObjectNode fit(Path directory) {
    ObjectNode json = ReportData.read(directory.resolve(ProvenanceFile.FIT_SUMMARY));
    ConnectivityCheck check = ConnectivityCheck.ofSummary(json);
    return json.put("check", check.text()).put("passed", check == ConnectivityCheck.PASSED);
  }
}
