package io.entrain.job.fit;

import io.entrain.files.SafeText;
import io.entrain.perturbation.Estimate;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Document;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Words;
import io.entrain.result.table.FoldMeans.Pair;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The result of {@code compare} for two cross-validations. */
final class CompareFoldsDocument {
  private static final double ROW_PT = 150;

  /**
   * How a measure is shown.
   *
   * @param unit follows a score in the table
   * @param differenceUnit that of a difference between scores
   * @param differenceOf follows this unit in a sentence
   */
  private record Scale(double factor, String format, String unit, String axis, String differenceUnit, String differenceOf) {}

  private static final Scale PERCENT = new Scale(100, ".1f", " %", "noise-corrected R\u00b2 (%)", "points", "of held-out R\u00b2");
  private static final Scale BITS = new Scale(1, ".4f", "", "bits per spike", "bits per spike", "in held-out trials");

  private final CompareFoldsJob.Result result;
  private final Scale scale;

  private CompareFoldsDocument(CompareFoldsJob.Result result) {
    this.result = result;
    scale = result.measure() == CompareFoldsJob.Measure.BITS_PER_SPIKE ? BITS : PERCENT;
  }

  static Document of(CompareFoldsJob.Result result) {
    return new CompareFoldsDocument(result).document();
  }

  private Document document() {
    String first = SafeText.printableWords(result.directory().toString());
    String other = SafeText.printableWords(result.otherDirectory().toString());
    Document document = Document.of(
        answer(), "The first cross-validation is " + first + ", and the other one is " + other + ".", "FOLD", "FIRST", "OTHER",
        "DIFFERENCE");
    for (Pair pair : result.folds()) {
      document.findings().add(
          String.valueOf(pair.fold()), score(new Estimate(pair.explained(), Double.NaN)),
          score(new Estimate(pair.otherExplained(), Double.NaN)), difference(new Estimate(pair.difference(), Double.NaN)));
    }
    document.findings().add("mean", score(result.explained()), score(result.otherExplained()), difference(result.difference()));
    document.note("Errors are standard errors over folds. They are lower bounds, because the folds share their training trials and seeds.");
    document.figures().add(figure());
    return document;
  }

  private String answer() {
    if (Double.isNaN(result.difference().mean())) {
      return "The cross-validations cannot be compared, because noise hides the responses in held-out trials.";
    }
    long better = result.folds().stream().filter(pair -> pair.difference() > 0).count();
    long scored = result.folds().stream().filter(pair -> !Double.isNaN(pair.difference())).count();
    return "The first minus the other is %s %s %s. The first is better in %d of %s."
        .formatted(
            difference(result.difference()), scale.differenceUnit, scale.differenceOf, better,
            Words.counted((int) scored, "scored fold"));
  }

  private Figure figure() {
    double[] folds = result.folds().stream().mapToDouble(Pair::fold).toArray();
    Axis x = Axis.around("held-out fold", folds).withWholeTicks();
    Panel scores = Panel.around(
        "", x, scale.axis,
        List.of(
            Series.points(name(result.directory()), Colours.BLUE, folds, scaled(Pair::explained)),
            Series.points(name(result.otherDirectory()), Colours.ORANGE, folds, scaled(Pair::otherExplained))));
    double error = scale.factor * result.difference().error();
    Panel differences = Panel.around(
        "", x, "difference (" + scale.differenceUnit + ")",
        List.of(
            Series.level("", Colours.BLACK, x, 0).dashed(),
            Series.level("mean \u00b1 s.e.", Colours.DARK_GREY, x, scale.factor * result.difference().mean())
                .withErrors(new double[] {error, error}),
            Series.points("", Colours.BLACK, folds, scaled(Pair::difference))));
    return Figure
        .of("folds", "Two cross-validations", "Held-out scores of each fold", Grid.of(2, ROW_PT, List.of(), List.of(scores, differences)));
  }

  private static String name(Path directory) {
    return Axis.shortened(List.of(directory.toString())).getFirst();
  }

  private double[] scaled(ToDoubleFunction<Pair> score) {
    return result.folds().stream().mapToDouble(pair -> scale.factor * score.applyAsDouble(pair)).toArray();
  }

  private String score(Estimate score) {
    return Double.isNaN(score.mean())
        ? "-"
        : Words.withError("%" + scale.format, scale.factor * score.mean(), scale.factor * score.error()) + scale.unit;
  }

  private String difference(Estimate difference) {
    return Words.withError("%+" + scale.format, scale.factor * difference.mean(), scale.factor * difference.error());
  }
}
