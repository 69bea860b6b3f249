package io.entrain.cli.plot;

import io.entrain.result.Axis;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.util.Locale;
import org.jfree.chart.axis.NumberTickUnit;

/** Ticks at multiples of a round step. Labels have as many decimals as the step, and a typographic minus sign. */
final class RoundTicks extends NumberTickUnit {

  private static final long serialVersionUID = 1L;
  /** With fewer ticks, an axis is hard to read; it may then have two more than asked for. */
  private static final int MIN_TICKS = 3;
  private static final double[] ROUND_STEPS = {1, 2, 5, 10};

  RoundTicks(double step) {
    super(step, format(step));
  }

  /** The finest round step that gives at most so many ticks. */
  static RoundTicks of(Axis axis, int maxTicks) {
    return new RoundTicks(Math.max(axis.whole() ? 1 : 0, step(axis, maxTicks)));
  }

  private static double step(Axis axis, int maxTicks) {
    double decade = Math.pow(10, Math.floor(Math.log10((axis.upper() - axis.lower()) / maxTicks)));
    double last = 0;
    for (double round : ROUND_STEPS) {
      long ticks = ticks(axis, round * decade);
      if (ticks <= maxTicks) {
        boolean tooFew = ticks < 2 || (ticks < MIN_TICKS && ticks(axis, last) <= maxTicks + 2);
        return tooFew && last > 0 ? last : round * decade;
      }
      last = round * decade;
    }
    return last;
  }

  private static long ticks(Axis axis, double step) {
    double tolerance = 1e-9;
    return (long) (Math.floor(axis.upper() / step + tolerance) - Math.ceil(axis.lower() / step - tolerance)) + 1;
  }

  /** Rounds to a multiple of the step, so that a value just below zero is not labelled as minus zero. */
  @Override
  public String valueToString(double value) {
    return super.valueToString(Math.rint(value / getSize()) * getSize() + 0.0);
  }

  private static NumberFormat format(double step) {
    DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(Locale.ROOT);
    symbols.setMinusSign('\u2212');
    DecimalFormat format = new DecimalFormat("0", symbols);
    int decimals = Math.max(0, new BigDecimal(step).round(new MathContext(3)).stripTrailingZeros().scale());
    format.setMinimumFractionDigits(decimals);
    format.setMaximumFractionDigits(decimals);
    return format;
  }
}
