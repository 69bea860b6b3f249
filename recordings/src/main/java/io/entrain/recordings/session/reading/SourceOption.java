package io.entrain.recordings.session.reading;

import io.entrain.attributes.CalciumImaging;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The reading options that can differ between the sources of a study. */
public enum SourceOption {
  TIME_UNIT, EVENT_TIME_UNIT, CLOCK_OFFSET, SAMPLING_RATE, SOURCE_BIN, VALUES, MEAN_RATE, DATASET, AXES, FIRST_NUMBER, UNIT_ID, TRIAL_ID;

  /** Its column in a table of sessions. */
  public String column() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Its name in messages. */
  public String flag() {
    return "--" + column().replace('_', '-');
  }

  /** Returns the {@code target} with the value that this option has in {@code source}. */
  public ReadingOptions copy(ReadingOptions source, ReadingOptions target) {
    Function<SourceOption, ReadingOptions> of = option -> option == this ? source : target;
    TrialOptions trials = new TrialOptions(
        target.trials().table(), of.apply(EVENT_TIME_UNIT).trials().secondsPerUnit(), of.apply(CLOCK_OFFSET).trials().clockOffset(),
        target.trials().separate(), target.trials().silence());
    return new ReadingOptions(
        of.apply(SAMPLING_RATE).samplingHz(), of.apply(TIME_UNIT).secondsPerUnit(), of.apply(SOURCE_BIN).binWidthS(),
        of.apply(VALUES).values(), of.apply(MEAN_RATE).meanHz(), of.apply(DATASET).dataset(), of.apply(AXES).axes(), trials,
        of.apply(FIRST_NUMBER).firstNumber(),
        target.ids().withUnit(of.apply(UNIT_ID).ids().unit()).withTrial(of.apply(TRIAL_ID).ids().trial()));
  }

  /** Returns the options without this one. */
  public ReadingOptions removeFrom(ReadingOptions options) {
    return copy(ReadingOptions.DEFAULT, options);
  }

  /** The options that are given, and that only binned activity has. */
  public static List<SourceOption> ofBins(ReadingOptions options) {
    return Stream.of(VALUES, MEAN_RATE, SOURCE_BIN).filter(option -> !option.removeFrom(options).equals(options)).toList();
  }

  /** Notes the options that were given although they do not apply to a recording. */
  public static void noteUnused(Recording recording, ReadingOptions options, ReadingLog log) {
    Map<SourceOption, String> unused = new EnumMap<>(SourceOption.class);
    if (recording instanceof SpikeRecording) {
      Stream.of(SOURCE_BIN, VALUES).forEach(option -> unused.put(option, "the file has spike times, and no bins"));
    }
    if (!recording.units().has(CalciumImaging.ASSUMED_RATE)) {
      unused.put(MEAN_RATE, "only deconvolved traces are scaled");
    }
    if (!log.hasLabelledSpikes()) {
      Stream.of(UNIT_ID, TRIAL_ID).forEach(option -> unused.put(option, "the file is not read as columns with a value for each spike"));
    }
    unused.keySet().removeIf(option -> option.removeFrom(options).equals(options));
    unused.forEach((option, reason) -> log.note(option.flag() + " has no effect: " + reason));
  }
}
