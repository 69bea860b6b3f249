package io.entrain.job;

import io.entrain.config.ConfigException;
import io.entrain.session.format.ReadingOptions;
import io.entrain.session.format.ReadingOptions.Values;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the files of a recording do not say. What is null is found in the files.
 *
 * @param timeUnit unit of the times of spikes and trials: {@code s} or {@code ms}
 * @param samplingRate spike times are numbers of samples at this rate, Hz
 * @param sourceBin length of the bins of activity that is already binned, s
 * @param values what the bins contain: {@code counts}, {@code rates} or {@code deconvolved}
 * @param meanRate mean firing rate to which each deconvolved trace is scaled, Hz
 * @param dataset array with the activity, group with one of several recordings, or table of units in an NWB file
 * @param axes axes of binned activity in order, such as {@code unit,time}
 * @param firstNumber whether the numbers of units and trials count from 0 or from 1
 */
public record ReadingHints(
    @Nullable String timeUnit,
    @Nullable Double samplingRate,
    @Nullable Double sourceBin,
    @Nullable String values,
    @Nullable Double meanRate,
    @Nullable String dataset,
    @Nullable String axes,
    @Nullable Integer firstNumber) {
  /**
   * The options of the readers.
   *
   * @param trialTable table with the trials in their file; empty: found by its name
   * @throws ConfigException if a value is invalid
   */
  ReadingOptions resolve(Optional<String> trialTable) {
    double unit = switch (timeUnit) {
      case null -> 1;
      case "s" -> 1;
      case "ms" -> 0.001;
      default -> throw new ConfigException("`time_unit` " + timeUnit + ": must be s or ms");
    };
    if (samplingRate != null && !(samplingRate > 0 && samplingRate < 1e9)) {
      throw new ConfigException("`sampling_rate` " + samplingRate + ": must be a number above 0, in Hz");
    }
    requirePositive("`source_bin`", sourceBin);
    requirePositive("`mean_rate`", meanRate);
    if (firstNumber != null && firstNumber != 0 && firstNumber != 1) {
      throw new ConfigException("`first_number` " + firstNumber + ": must be 0 or 1");
    }
    return new ReadingOptions(
        Optional.ofNullable(samplingRate), unit, Optional.ofNullable(sourceBin), Optional.ofNullable(values).map(ReadingHints::parseValues),
        Optional.ofNullable(meanRate), Optional.ofNullable(dataset), Optional.ofNullable(axes), trialTable,
        Optional.ofNullable(firstNumber));
  }

  private static Values parseValues(String text) {
    return switch (text) {
      case "counts" -> Values.COUNTS;
      case "rates" -> Values.RATES;
      case "deconvolved" -> Values.DECONVOLVED;
      default -> throw new ConfigException("`values` " + text + ": must be counts, rates or deconvolved");
    };
  }

  static void requirePositive(String option, @Nullable Double value) {
    if (value != null && !(value > 0)) {
      throw new ConfigException(option + ": must be above 0");
    }
  }
}
