package io.entrain.perturbation;

import io.entrain.files.SafeText;
import io.entrain.perturbation.ReadoutEffect.Route;
import io.entrain.training.readout.ChoiceRule;
import io.entrain.training.readout.HeldOutScore;
import io.entrain.training.readout.Readout;
import java.util.Locale;
import java.util.Optional;

/**
 * The change of one quantity of a readout, over pairs of trials.
 *
 * @param alone the quantity without the change; unknown for those that compare the two trials of a pair
 * @param change unknown if the status is {@link Status#AT_CHANCE}
 */
public record ReadoutChange(Route route, Quantity quantity, Status status, Estimate alone, Estimate change) {
  /** Stands for all conditions, and for a decision or an index that does not apply. */
  public static final int ALL = -1;

  /** What is measured, in the order in which these serve as the answer. */
  public enum Measure {
    /** The share of right choices; for a decoder, the mean over the classes. */
    ACCURACY,
    /** The share of the trials with one choice. */
    SHARE,
    /** The explained variance of the wanted outputs. */
    R2,
    /** The root mean square of the difference between the outputs of twins. */
    DISTANCE,
    /** The share of the pairs whose twins choose differently. */
    SWITCHED,
    /** The mean of a channel while it is asked. */
    OUTPUT;

    /** Whether it is a share of the trials. */
    public boolean isShare() {
      return this == ACCURACY || this == SHARE || this == SWITCHED;
    }
  }

  /** Whether the change is a measurement, in the order in which these serve as the answer. */
  public enum Status {
    MEASURED,
    /** The decoder is no better than chance in held-out recorded trials. */
    AT_CHANCE,
    /** No spike that the change can affect counts in the quantity. */
    ZERO_BY_CONSTRUCTION
  }

  /** {@code index}: that of the label of a share, or of the channel of an output. All count from 0, or are {@link #ALL}. */
  public record Quantity(Measure measure, int decision, int index, int task) {}

  /**
   * A change as a row of a table.
   *
   * @param of the label of a share, or the channel of an output; otherwise empty
   * @param timeMs the time of the decision if there are several, ms after the end of the stimulus; otherwise NaN
   * @param task from 1; 0: all conditions
   * @param heldOut the score of a decoder in held-out recorded trials, beside an accuracy or an R²; otherwise NaN
   * @param main whether its route gives the result
   */
  public record Row(
      String route, String measure, String of, double timeMs, int task, double without, double change, double changeError, String status,
      double heldOut, boolean main) {}

  /** The score in held-out recorded trials that belongs to this quantity; empty for a task. */
  public Optional<HeldOutScore> heldOut(Readout readout) {
    return heldOut(readout, quantity);
  }

  static Optional<HeldOutScore> heldOut(Readout readout, Quantity quantity) {
    return readout.heldOut().stream().skip(Math.max(0, quantity.decision)).findFirst();
  }

  /** The label of a share, or the channel of an output; otherwise empty. */
  public String of(Readout readout) {
    return quantity.index == ALL ? "" : (quantity.measure == Measure.SHARE ? readout.labels() : readout.channels()).get(quantity.index);
  }

  /** What is measured, in words. */
  public String name(Readout readout) {
    String of = SafeText.printableWords(of(readout));
    return switch (quantity.measure) {
      case ACCURACY -> "accuracy";
      case SHARE -> "share of choice " + of;
      case SWITCHED -> "share of switched choices";
      case R2 -> "R\u00b2 of the outputs";
      case DISTANCE -> "r.m.s. change, whole trial";
      case OUTPUT -> readout.channels().size() == 1 ? "mean output" : "mean of output " + of;
    };
  }

  Row row(Readout readout, Route main) {
    boolean timed = readout.choice() == ChoiceRule.LARGEST_AT_EACH_TIME;
    boolean scored = quantity.measure == Measure.ACCURACY || quantity.measure == Measure.R2;
    return new Row(
        word(route), word(quantity.measure), of(readout), timed ? readout.timesMs()[quantity.decision] : Double.NaN, quantity.task + 1,
        alone.mean(), change.mean(), change.error(), word(status),
        heldOut(readout).filter(_ -> scored).map(HeldOutScore::score).orElse(Double.NaN), route == main);
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
