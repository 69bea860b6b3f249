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

  private CompareFoldsDocument() {}

  static Document of(CompareFoldsJob.Result result) {
    String first = SafeText.printableWords(result.directory().toString());
    String other = SafeText.printableWords(result.otherDirectory().toString());
    Document document = Document.of(
        answer(result), "The first cross-validation is " + first + ", and the other one is " + other + ".", "FOLD", "FIRST", "OTHER",
        "DIFFERENCE");
    for (Pair pair : result.folds()) {
      document.findings().add(
          String.valueOf(pair.fold()), Words.percent(pair.explained()), Words.percent(pair.otherExplained()),
          Words.number("%+.1f", 100 * pair.difference()));
    }
    document.findings().add("mean", percent(result.explained()), percent(result.otherExplained()), points(result.difference()));
    document.note("Errors are standard errors over folds. They are lower bounds, because the folds share their training trials and seeds.");
    document.figures().add(figure(result));
    return document;
  }

  private static String answer(CompareFoldsJob.Result result) {
    if (Double.isNaN(result.difference().mean())) {
      return "The cross-validations cannot be compared, because noise hides the responses in held-out trials.";
    }
    long better = result.folds().stream().filter(pair -> pair.difference() > 0).count();
    long scored = result.folds().stream().filter(pair -> !Double.isNaN(pair.difference())).count();
    return "The first minus the other is %s points of held-out R\u00b2. The first is better in %d of %s."
        .formatted(points(result.difference()), better, Words.counted((int) scored, "scored fold"));
  }

  private static Figure figure(CompareFoldsJob.Result result) {
    double[] folds = result.folds().stream().mapToDouble(Pair::fold).toArray();
    Axis x = Axis.around("held-out fold", folds).withWholeTicks();
    Panel scores = Panel.around(
        "", x, "noise-corrected R\u00b2 (%)",
        List.of(
            Series.points(name(result.directory()), Colours.BLUE, folds, inPercent(result, Pair::explained)),
            Series.points(name(result.otherDirectory()), Colours.ORANGE, folds, inPercent(result, Pair::otherExplained))));
    double error = 100 * result.difference().error();
    Panel differences = Panel.around(
        "", x, "difference (points)",
        List.of(
            Series.level("", Colours.BLACK, x, 0).dashed(),
            Series.level("mean \u00b1 s.e.", Colours.DARK_GREY, x, 100 * result.difference().mean())
                .withErrors(new double[] {error, error}),
            Series.points("", Colours.BLACK, folds, inPercent(result, Pair::difference))));
    return Figure
        .of("folds", "Two cross-validations", "Held-out scores of each fold", Grid.of(2, ROW_PT, List.of(), List.of(scores, differences)));
  }

  private static String name(Path directory) {
    return Axis.shortened(List.of(directory.toString())).getFirst();
  }

  private static double[] inPercent(CompareFoldsJob.Result result, ToDoubleFunction<Pair> share) {
    return result.folds().stream().mapToDouble(pair -> 100 * share.applyAsDouble(pair)).toArray();
  }

  private static String percent(Estimate share) {
    return Words.percent(share.mean(), share.error());
  }

  private static String points(Estimate difference) {
    return Words.withError("%+.1f", 100 * difference.mean(), 100 * difference.error());
  }
}
