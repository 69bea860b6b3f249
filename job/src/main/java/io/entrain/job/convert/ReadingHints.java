package io.entrain.job.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import io.entrain.recordings.session.reading.Silence;
import io.entrain.recordings.session.reading.TrialOptions;
import io.entrain.request.OptionConverters;
import io.entrain.request.ReadingArguments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks what the files of a recording do not say, and converts it to the options of the readers. */
record ReadingHints(ReadingArguments given) {
  private static final Pattern SAMPLING_RATE = Pattern.compile("(\\d{1,9}(?:\\.\\d+)?) ?(k?)Hz");

  static final ReadingHints NONE = new ReadingHints(new ReadingArguments());

  /**
   * These hints with further ones, as they are typed in a table of sessions or in an answer to a {@link Question}.
   *
   * @param options their values by their names, such as {@code time_unit}, or by their flags
   */
  ReadingHints with(Map<String, String> options) {
    ObjectNode json = Json.of(given);
    options.forEach((option, text) -> {
      String name = option.replace("--", "").replace('-', '_');
      switch (name) {
        case "sampling_rate", "mean_rate", "first_number" -> json.put(name, number(name, text));
        case "source_bin", "clock_offset" -> json.put(name, OptionConverters.Seconds.parse(name + ": ", text));
        case "keep_silence", "drop_silence", "drop_gaps" -> json.put(name, true);
        case "unit_id", "trial_id", "session_id" ->
            Stream.of(text.split(",")).map(String::strip).filter(column -> !column.isEmpty()).forEach(json.putArray(name)::add);
        default -> json.put(name, text);
      }
    });
    return new ReadingHints(Json.read(json, ReadingArguments.class));
  }

  Silence silence() {
    if (Stream.of(given.keepSilence, given.dropSilence, given.dropGaps).filter(chosen -> chosen).count() > 1) {
      throw new ConfigException("`keep_silence`, `drop_silence`, `drop_gaps`: only one of them can be given");
    }
    return given.keepSilence ? Silence.KEEP : given.dropSilence ? Silence.DROP : given.dropGaps ? Silence.DROP_GAPS : Silence.UNSTATED;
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
    double unit = switch (given.timeUnit) {
      case null -> 1;
      case "s" -> 1;
      case "ms" -> 0.001;
      case "us" -> 1e-6;
      default -> throw new ConfigException("`time_unit` " + given.timeUnit + ": must be s or ms, or us for microseconds");
    };
    if (given.samplingRate != null && !(given.samplingRate > 0 && given.samplingRate < 1e9)) {
      throw new ConfigException("`sampling_rate` " + given.samplingRate + ": must be a number above 0, in Hz");
    }
    requirePositive("`source_bin`", given.sourceBin);
    requirePositive("`mean_rate`", given.meanRate);
    if (given.firstNumber != null && given.firstNumber != 0 && given.firstNumber != 1) {
      throw new ConfigException("`first_number` " + given.firstNumber + ": must be 0 or 1");
    }
    return new ReadingOptions(
        Optional.ofNullable(given.samplingRate), unit, Optional.ofNullable(given.sourceBin),
        Optional.ofNullable(given.values).map(ReadingHints::parseValues),
        Optional.ofNullable(given.meanRate), Optional.ofNullable(given.dataset), Optional.ofNullable(given.axes),
        new TrialOptions(
            Optional.empty(), Optional.ofNullable(given.eventTimeUnit).map(ReadingHints::parseEventUnit),
            Optional.ofNullable(given.clockOffset), Optional.empty(), silence()),
        Optional.ofNullable(given.firstNumber), new Identifiers(given.unitId, given.trialId, given.sessionId, List.of(), Trials.START));
  }

  /** Whether the unit of the spike times is given, so that it is not questioned. */
  boolean givesUnit() {
    return given.timeUnit != null || given.samplingRate != null;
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
