package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.FoldScore;
import io.entrain.files.Json;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.result.Document;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.provenance.StoredResults;
import io.entrain.result.table.FoldMeans;
import io.entrain.result.table.FoldTables;
import io.entrain.training.experiment.UnitNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The scores, checks and effects of a cross-validation, in each complete fit and across folds. */
record StudySection(Path directory, List<FoldScore> scores) {
  /** Effects in single fits. Further perturbations are only counted. */
  private static final int MAX_EFFECTS = 10_000;

  /** {@code names}: the directories of all fits, also of incomplete ones. */
  void addTo(ObjectNode json, List<String> names) {
    Map<String, FoldScore> byName =
        scores.stream().collect(Collectors.toMap(each -> each.directory().getFileName().toString(), each -> each));
    ArrayNode fits = json.putArray("fits");
    for (String name : names) {
      ObjectNode fit = fits.addObject().put("name", name).putNull("score");
      Optional.ofNullable(byName.get(name)).ifPresent(score -> describe(score, fit));
    }
    FoldMeans means = FoldMeans.of(scores);
    json.putObject("means").<ObjectNode>set("explained", Json.of(means.explained()))
        .<ObjectNode>set("psth_baseline", Json.of(means.psthBaseline()))
        .<ObjectNode>set("denoised_baseline", Json.of(means.denoisedBaseline()))
        .set("denoised_difference", Json.of(means.denoisedDifference()));
    NetworkReleases.mixture(scores.stream().map(FoldScore::directory).toList()).ifPresent(text -> json.put("release_warning", text));
    addGroups(json, "areas");
    addGroups(json, "sessions");
    addEffects(json);
    Path summary = directory.resolve("cross-validation.json");
    if (scores.size() == names.size() && Files.exists(summary)) {
      json.set(Document.FIELD, VerdictsSection.document(summary));
      MethodsParagraph
          .of(scores.stream().map(score -> StoredNetwork.in(score.directory())).toList(), json.path("effects").findValuesAsText("title"))
          .ifPresent(text -> json.put("methods", text));
    }
  }

  private static void describe(FoldScore score, ObjectNode fit) {
    fit.set("score", Json.of(score).set("directory", fit.get("name")));
    if (Files.exists(score.directory().resolve(ProvenanceFile.FIT_SUMMARY))) {
      fit.setAll(VerdictsSection.fit(score.directory()).retain("check", "passed", "single_trials", "signals"));
    }
    fit.put("couplings", StoredDesign.of(StoredNetwork.in(score.directory())).keepsCouplings());
  }

  /** The means over folds for each area or session, with the columns of the table of one fit. */
  private void addGroups(ObjectNode json, String kind) {
    FoldMeans.ofGroups(scores, kind).forEach((name, means) -> {
      ObjectNode table = json.withObjectProperty(kind);
      table.withArrayProperty("name").add(name);
      table.withArrayProperty("neurons").add(means.neurons());
      table.withArrayProperty("scored_fits").add(means.fits() + " of " + scores.size());
      addShare(table, "explained", means.explained());
      addShare(table, "denoised_explained", means.denoisedBaseline());
      addShare(table, "psth_explained", means.psthBaseline());
    });
  }

  private static void addShare(ObjectNode table, String column, Estimate share) {
    table.withArrayProperty(column).add(Objects.toString(Series.unrounded(100 * share.mean()), ""));
    table.withArrayProperty(column + "_error").add(Objects.toString(Series.unrounded(100 * share.error()), ""));
  }

  /** A perturbation that has its own table is left out of the rows of a scan. */
  private void addEffects(ObjectNode json) {
    Set<String> shown = new HashSet<>();
    int effects = 0;
    for (Path file : FoldTables.effectFiles(directory)) {
      if (effects >= MAX_EFFECTS) {
        json.put("omitted_effects", json.path("omitted_effects").asInt() + 1);
      } else if (ReportData.admit(StoredResults.ofFits(directory, file, "'entrain perturb DIR' again"), json)) {
        AttributeTable table = VerdictsSection.read(file);
        String fileName = String.valueOf(file.getFileName());
        if (table.has("name")) {
          table.groups("name").forEach((name, rows) -> {
            if (shown.add(name)) {
              addGroupEffects(table.select(rows), table.text("title", rows[0]), json);
            }
          });
        } else {
          addGroupEffects(table, title(table, fileName), json);
        }
        json.withArrayProperty("effect_documents").add(VerdictsSection.document(FoldTables.documentFile(file)));
        effects += table.rows();
      }
    }
  }

  private static void addGroupEffects(AttributeTable table, String title, ObjectNode json) {
    table.groups("group").forEach(
        (group, rows) -> describe(
            table.select(rows), json.withArrayProperty("effects").addObject().put("title", title).put("group", group)));
  }

  /** Adds the effect on a group, from its rows in the table of all fits. */
  private static void describe(AttributeTable fits, ObjectNode effect) {
    double[] folds = fits.numbers("fold");
    double[] changesHz = fits.numbers("change_hz");
    List<Integer> rows = IntStream.range(0, fits.rows()).boxed().toList();
    effect.set("change_hz", Json.of(FoldScore.overFolds(rows, row -> (int) folds[row], row -> changesHz[row])));
    effect.set(
        "fits", ReportData.table(fits).retain(
            "directory", "rate_hz", "change_hz", "low_hz", "high_hz", "range_low_hz", "range_high_hz", "verdict", "verdict_text",
            "explanation", "zero_by_construction"));
  }

  /** The perturbation with the ids of its units, and with its period, for a table that leaves this to those of the single fits. */
  private String title(AttributeTable effects, String fileName) {
    if (effects.rows() == 0 || scores.isEmpty()) {
      return fileName;
    }
    Path fit = scores.getFirst().directory();
    String title = UnitNames.in(fit).perturbation(effects.textOr("perturbation", 0, ""));
    Path single = fit.resolve(PerturbationResultsFile.FOLDER)
        .resolve(fileName.replace(FoldTables.EFFECTS_SUFFIX, PerturbationResultsFile.VERDICTS_SUFFIX));
    return Optional.of(single).filter(Files::exists).map(AttributeCsv::read).filter(table -> table.rows() > 0)
        .map(table -> VerdictsSection.title(title, table)).orElse(title);
  }
}
