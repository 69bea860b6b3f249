package io.entrain.fit.decoding;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.Json;
import io.entrain.fit.decoding.DecodedVariable.Kind;
import io.entrain.training.readout.HeldOutScore;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How well the readout of a fit does in held-out recorded trials and in simulated ones: the balanced accuracy of classes, or an R².
 *
 * @param options those that have asked for it, as a command line has them
 * @param heldOut the mean over the windows; null if there are too few such trials
 * @param simulated the same; null also if the network cannot know the value of a trial
 * @param windows those of a column, each with its scores, or those from which a signal is decoded, which have none
 */
public record DecodingScore(
    String name, Kind kind, List<String> channels, List<String> options, double chance, @Nullable Score heldOut, @Nullable Score simulated,
    List<Window> windows, int trainingTrials, int heldOutTrials, int simulatedTrials, List<String> notes) {
  /** The field of the summary of a fit. */
  private static final String FIELD = "readout";

  /** A score, and its standard error over trials. */
  public record Score(double value, double error) {
    static @Nullable Score of(HeldOutScore score) {
      return Double.isNaN(score.score()) ? null : new Score(score.score(), score.error());
    }
  }

  /** Times are as in {@link DecoderChoices}. */
  public record Window(double fromS, double toS, @Nullable Score heldOut, @Nullable Score simulated) {
    public Period period() {
      return new Period(fromS, toS);
    }
  }

  public static DecodingScore of(
      DecoderTraining training, List<String> options, Decoder.Scores heldOut, Decoder.Scores simulated, List<String> notes) {
    DecodedVariable variable = training.variable();
    List<Window> windows = IntStream.range(0, variable.periods().size()).mapToObj(i -> {
      Period period = variable.periods().get(i);
      return variable.kind() == Kind.SIGNAL
          ? new Window(period.fromS(), period.toS(), null, null)
          : new Window(period.fromS(), period.toS(), Score.of(heldOut.regressions().get(i)), Score.of(simulated.regressions().get(i)));
    }).toList();
    return new DecodingScore(
        variable.name(), variable.kind(), variable.channels(), options, variable.chance(), Score.of(heldOut.mean()),
        Score.of(simulated.mean()), windows, training.rows().length, heldOut.trials(), simulated.trials(), notes);
  }

  /** The score in the summary of a fit; empty if it has none. */
  public static Optional<DecodingScore> read(Path summary) {
    return Json.readExact(summary, JsonNode.class).filter(json -> json.hasNonNull(FIELD))
        .map(json -> Json.read(json.get(FIELD), DecodingScore.class));
  }

  /**
   * The mean over the fits of a cross-validation, with standard errors over all their trials; empty unless each has a readout of the same
   * kind. The numbers of trials are those of all folds together, except that of the training trials, which is the mean.
   *
   * @param folds the number of different folds; fits with other seeds have the same recorded trials
   */
  public static Optional<DecodingScore> mean(List<Path> summaries, int folds) {
    List<DecodingScore> fits = summaries.stream().flatMap(summary -> read(summary).stream()).toList();
    if (fits.size() < summaries.size() || fits.stream().map(fit -> List.of(fit.options, fit.kind)).distinct().count() != 1) {
      return Optional.empty();
    }
    int seeds = fits.size() / folds;
    List<Window> windows = fits.stream().flatMap(fit -> fit.windows.stream())
        .collect(Collectors.groupingBy(Window::period, LinkedHashMap::new, Collectors.toList())).values().stream()
        .map(
            same -> new Window(
                same.getFirst().fromS, same.getFirst().toS, average(same, Window::heldOut, seeds), average(same, Window::simulated, seeds)))
        .toList();
    DecodingScore first = fits.getFirst();
    return Optional.of(
        new DecodingScore(
            first.name, first.kind, fits.stream().flatMap(fit -> fit.channels.stream()).distinct().toList(), first.options,
            Vectors.mean(fits, DecodingScore::chance), average(fits, DecodingScore::heldOut, seeds),
            average(fits, DecodingScore::simulated, seeds), windows, (int) Math.round(Vectors.mean(fits, DecodingScore::trainingTrials)),
            fits.stream().mapToInt(DecodingScore::heldOutTrials).sum() / seeds,
            fits.stream().mapToInt(DecodingScore::simulatedTrials).sum(),
            List.of()));
  }

  private static <T> @Nullable Score average(List<T> fits, Function<T, @Nullable Score> which, int seeds) {
    List<Score> known = fits.stream().<@Nullable Score>map(which).filter(Objects::nonNull).toList();
    return known.isEmpty()
        ? null
        : new Score(
            Vectors.mean(known, Score::value),
            Math.sqrt(Vectors.mean(known, each -> each.error * each.error) / Math.ceilDiv(known.size(), seeds)));
  }
}
