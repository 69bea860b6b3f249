package io.entrain.result;

import java.util.Locale;

/** Numbers and names in texts for people. A dash stands for a number that is not known. */
public final class Words {

  private Words() {}

  /** As {@link String#format}, with the same digits in every country. */
  @SuppressWarnings("AnnotateFormatMethod") // the annotations of Error Prone are no dependency
  public static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  public static String number(String format, double value) {
    return Double.isNaN(value) ? "-" : format(format, value);
  }

  /** A number, followed by its standard error with the same decimals if that is known. */
  public static String withError(String format, double value, double error) {
    return number(format, value) + (Double.isNaN(error) ? "" : " \u00b1 " + number(format.replace("+", ""), error));
  }

  /** A fraction in per cent with one decimal, and with its standard error if that is known. */
  public static String percent(double share, double error) {
    return Double.isNaN(share) ? "-" : withError("%.1f", 100 * share, 100 * error) + " %";
  }

  public static String percent(double share) {
    return percent(share, Double.NaN);
  }

  /** The same without decimals. */
  public static String wholePercent(double share, double error) {
    return Double.isNaN(share) ? "-" : Math.round(100 * share) + (Double.isNaN(error) ? "" : " \u00b1 " + Math.round(100 * error)) + " %";
  }

  public static String wholePercent(double share) {
    return wholePercent(share, Double.NaN);
  }

  /** Such as {@code 1 trial} or {@code 2 trials}. */
  public static String counted(int count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** The network with the weights of a loop; 0 stands for the initial weights, which another network may have learned. */
  public static String network(int loop) {
    return loop == 0 ? "network with initial weights" : "network of loop " + loop;
  }

  /** Leaves out the middle of a long name, because similar names often differ at their ends. */
  public static String shortened(String name, int maxLength) {
    int end = (maxLength - 3) / 2;
    return name.length() <= maxLength ? name : name.substring(0, maxLength - 3 - end) + "..." + name.substring(name.length() - end);
  }
}
