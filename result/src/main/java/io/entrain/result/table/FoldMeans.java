package io.entrain.result.table;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.FoldScore;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.Estimate;
import io.entrain.result.provenance.ResultInputs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The scores of a cross-validation, as fractions with their standard errors over folds. Each is the sum of the explained variances of all
 * folds, divided by that of their explainable variances. A mean of only those folds that have a score of their own would be too low,
 * because it selects the folds whose explainable variance happens to be overestimated.
 */
public final class FoldMeans {
  private static final String EXPLAINABLE = "explainable";
  private static final String NETWORK = "explained";
  private static final String PSTH = "psth_explained";
  private static final String DENOISED = "denoised_explained";
  private static final double ROUNDING = 1e-6;

  /** A row of a table of shares of variance, and the fold that it belongs to. */
  record Row(int fold, AttributeTable table, int index) {
    double share(String column) {
      return table.has(column) ? table.number(column, index) / 100 : Double.NaN;
    }

    Share signal() {
      return new Share(share(EXPLAINABLE), share(EXPLAINABLE + "_error"));
    }

    /** The numerator of a score, as a share of the total variance. A table need not have a column for it. */
    double part(String score) {
      return table.has(score + "_of_total") ? share(score + "_of_total") : share(score) * share(EXPLAINABLE);
    }
  }

  /** The scores of two cross-validations in a fold, averaged over their seeds; NaN if its responses do not stand out from the noise. */
  public record Pair(int fold, double explained, double otherExplained, double difference) {}

  private final List<Row> rows;

  FoldMeans(List<Row> rows) {
    this.rows = rows;
  }

  /** The scores of all neurons. */
  public static FoldMeans of(List<FoldScore> fits) {
    return new FoldMeans(fits.stream().flatMap(fit -> rows(fit, "variance").reversed().stream().limit(1)).toList());
  }

  /** The scores of each group of neurons, by its name. {@code kind}: {@code areas} or {@code sessions}. */
  public static Map<String, FoldMeans> ofGroups(List<FoldScore> fits, String kind) {
    return fits.stream().flatMap(fit -> rows(fit, kind).stream()).filter(row -> row.table.has("name")).collect(
        Collectors.groupingBy(
            row -> row.table.text("name", row.index), LinkedHashMap::new,
            Collectors.collectingAndThen(Collectors.toList(), FoldMeans::new)));
  }

  /** None if the tables in the directory of a fit are those of other weights or trials. */
  private static List<Row> rows(FoldScore fit, String kind) {
    Path file = fit.directory().resolve("comparison-" + kind + ".csv");
    boolean own = Files.exists(file) && ResultInputs.ofComparison(fit.directory())
        .filter(inputs -> inputs.fold() == fit.fold() && inputs.weightsDigest().equals(fit.weightsDigest())).isPresent();
    AttributeTable table = own ? AttributeCsv.read(file) : AttributeTable.ofRows(0);
    return IntStream.range(0, table.rows()).mapToObj(index -> new Row(fit.fold(), table, index)).toList();
  }

  /** The number of neurons, as the tables have it. */
  public String neurons() {
    return rows.getFirst().table.text("neurons", rows.getFirst().index);
  }

  /** The number of fits in the means: those with enough held-out trials to estimate their noise. */
  public int fits() {
    return folds().stream().mapToInt(List::size).sum();
  }

  public Estimate explained() {
    return pooled(row -> row.part(NETWORK));
  }

  public Estimate psthBaseline() {
    return pooled(row -> row.part(PSTH));
  }

  public Estimate psthDifference() {
    return pooled(row -> row.part(NETWORK) - row.part(PSTH));
  }

  public Estimate denoisedBaseline() {
    return pooled(row -> row.part(DENOISED));
  }

  public Estimate denoisedDifference() {
    return pooled(row -> row.part(NETWORK) - row.part(DENOISED));
  }

  /** Whether both have the same folds with the same explainable variance, as scores of the same trials and times do. */
  public boolean hasSameTrials(FoldMeans other) {
    List<Row> own = firstSeeds();
    List<Row> others = other.firstSeeds();
    return own.size() == others.size() && IntStream.range(0, own.size()).allMatch(
        i -> own.get(i).fold == others.get(i).fold
            && Math.abs(own.get(i).share(EXPLAINABLE) - others.get(i).share(EXPLAINABLE)) < ROUNDING);
  }

  /** This score minus another one {@linkplain #hasSameTrials of the same trials}. */
  public Estimate minus(FoldMeans other) {
    return pooled(row -> row.part(NETWORK) - other.explainedPart(row.fold));
  }

  /** This score beside another one of the same trials, in each fold. */
  public List<Pair> pairs(FoldMeans other) {
    return firstSeeds().stream().map(row -> {
      double signal = row.signal().standsOut() ? row.signal().value() : Double.NaN;
      double own = explainedPart(row.fold) / signal;
      double others = other.explainedPart(row.fold) / signal;
      return new Pair(row.fold, own, others, own - others);
    }).toList();
  }

  private double explainedPart(int fold) {
    return Vectors.mean(rows.stream().filter(row -> row.fold == fold).toList(), row -> row.part(NETWORK));
  }

  /** The seeds of a fold are no independent samples of the recording, so they are averaged first. */
  private Collection<List<Row>> folds() {
    return rows.stream().filter(row -> !Double.isNaN(row.share(EXPLAINABLE)))
        .collect(Collectors.groupingBy(Row::fold, TreeMap::new, Collectors.toList())).values();
  }

  /** A row for each fold. Its seeds have the same explainable variance. */
  private List<Row> firstSeeds() {
    return folds().stream().map(List::getFirst).toList();
  }

  /** Unknown if the responses of all folds together do not stand out from the noise. */
  private Estimate pooled(ToDoubleFunction<Row> part) {
    Collection<List<Row>> folds = folds();
    List<Estimate> signals = firstSeeds().stream().map(Row::signal).map(each -> new Estimate(each.value(), each.error())).toList();
    Estimate signal = Estimate.average(signals);
    if (!new Share(signal.mean(), signal.error()).standsOut()) {
      return Estimate.UNKNOWN;
    }
    double[] parts = folds.stream().mapToDouble(seeds -> Vectors.mean(seeds, part)).toArray();
    Share share = Share.of(parts, signals.stream().mapToDouble(Estimate::mean).toArray());
    return new Estimate(share.value(), folds.size() < 2 ? Double.NaN : share.error());
  }
}
