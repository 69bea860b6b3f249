package io.entrain.job.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.session.Spelling;
import io.entrain.session.Trials;
import io.entrain.session.reading.Identifiers;
import io.entrain.session.reading.ReadingOptions;
import io.entrain.session.reading.ReadingOptions.Values;
import io.entrain.session.reading.Silence;
import io.entrain.session.reading.TrialOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the files of a recording do not say. What is null is found in the files.
 *
 * @param timeUnit unit of the times of spikes and trials: {@code s}, {@code ms} or {@code us}
 * @param samplingRate spike times are numbers of samples at this rate, Hz
 * @param sourceBin length of the bins of activity that is already binned, s
 * @param values what the bins contain: {@code counts}, {@code rates} or {@code deconvolved}
 * @param meanRate mean firing rate to which each deconvolved trace is scaled, Hz
 * @param dataset array with the activity, group with one of several recordings, or table of units in an NWB file
 * @param axes axes of binned activity in order, such as {@code unit,time}
 * @param firstNumber whether the numbers of units and trials count from 0 or from 1
 * @param eventTimeUnit unit of the times of trials, if it is not that of the spikes: {@code s}, {@code ms}, or a sampling rate such as
 *        {@code 30000Hz}
 * @param clockOffset time that is added to the times of the activity to put them on the clock of the trials, s
 * @param keepSilence whether long silences count as real, not as time in which units were not observed
 * @param dropSilence whether they count as such time even if they could be real
 * @param dropGaps whether only those that look like gaps do
 * @param unitId the columns that together name the unit of a spike; empty: found in the files
 * @param trialId the same for its trial
 * @param sessionId the same for its session; {@code none}: a source has only one
 */
public record ReadingHints(
    @Nullable String timeUnit,
    @Nullable Double samplingRate,
    @Nullable Double sourceBin,
    @Nullable String values,
    @Nullable Double meanRate,
    @Nullable String dataset,
    @Nullable String axes,
    @Nullable Integer firstNumber,
    @Nullable String eventTimeUnit,
    @Nullable Double clockOffset,
    boolean keepSilence,
    boolean dropSilence,
    boolean dropGaps,
    List<String> unitId,
    List<String> trialId,
    List<String> sessionId) {
  private static final Pattern SAMPLING_RATE = Pattern.compile("(\\d{1,9}(?:\\.\\d+)?) ?(k?)Hz");

  static final ReadingHints NONE =
      new ReadingHints(null, null, null, null, null, null, null, null, null, null, false, false, false, List.of(), List.of(), List.of());

  /**
   * These hints with further ones, as they are typed in a table of sessions or in an answer to a {@link Question}.
   *
   * @param options their values by their names, such as {@code time_unit}, or by their flags
   */
  ReadingHints with(Map<String, String> options) {
    ObjectNode json = Json.of(this);
    options.forEach((option, text) -> {
      String name = option.replace("--", "").replace('-', '_');
      switch (name) {
        case "sampling_rate", "mean_rate", "first_number" -> json.put(name, number(name, text));
        case "source_bin", "clock_offset" -> json.put(name, ConvertJob.seconds(name + ": ", text));
        case "keep_silence", "drop_silence", "drop_gaps" -> json.put(name, true);
        case "unit_id", "trial_id", "session_id" ->
            Stream.of(text.split(",")).map(String::strip).filter(column -> !column.isEmpty()).forEach(json.putArray(name)::add);
        default -> json.put(name, text);
      }
    });
    return Json.read(json, ReadingHints.class);
  }

  Silence silence() {
    if (Stream.of(keepSilence, dropSilence, dropGaps).filter(given -> given).count() > 1) {
      throw new ConfigException("`keep_silence`, `drop_silence`, `drop_gaps`: only one of them can be given");
    }
    return keepSilence ? Silence.KEEP : dropSilence ? Silence.DROP : dropGaps ? Silence.DROP_GAPS : Silence.UNSTATED;
  }

  private static double number(String name, String text) {
    double number = Condition.number(text.replaceFirst(" ?kHz$", "e3").replaceFirst(" ?Hz$", ""));
    if (Double.isNaN(number)) {
      throw new ConfigException(name + ": " + SafeText.quoted(text) + " must be a number");
    }
    return number;
  }

  /**
   * The options of the readers.
   *
   * @throws ConfigException if a value is invalid
   */
  ReadingOptions resolve() {
    double unit = switch (timeUnit) {
      case null -> 1;
      case "s" -> 1;
      case "ms" -> 0.001;
      case "us" -> 1e-6;
      default -> throw new ConfigException("`time_unit` " + timeUnit + ": must be s or ms, or us for microseconds");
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
        Optional.ofNullable(meanRate), Optional.ofNullable(dataset), Optional.ofNullable(axes),
        new TrialOptions(
            Optional.empty(), Optional.ofNullable(eventTimeUnit).map(ReadingHints::parseEventUnit),
            Optional.ofNullable(clockOffset), Optional.empty(), silence()),
        Optional.ofNullable(firstNumber), new Identifiers(unitId, trialId, sessionId, List.of(), Trials.START));
  }

  /** Whether the unit of the spike times is given, so that it is not questioned. */
  boolean givesUnit() {
    return timeUnit != null || samplingRate != null;
  }

  private static double parseEventUnit(String text) {
    Matcher rate = SAMPLING_RATE.matcher(text);
    if (rate.matches() && Double.parseDouble(rate.group(1)) > 0) {
      return (rate.group(2).isEmpty() ? 1 : 1e-3) / Double.parseDouble(rate.group(1));
    }
    return Spelling.unitOfTime(text).orElseThrow(
        () -> new ConfigException("`event_time_unit` " + text + ": must be s, ms, or the rate of samples, such as 30000Hz"));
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
