package io.entrain.recordings.session.reading;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.Trials;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * What a file does not say.
 *
 * @param samplingHz sampling rate, if spike times are numbers of samples; empty: that of the file
 * @param secondsPerUnit unit of the times of spikes and trials, s
 * @param binWidthS length of a bin, if the activity is binned; empty: that of the file
 * @param values what the bins contain; empty: what the file states
 * @param meanHz mean rate to which the activity of each unit is scaled, if its values are {@link Values#DECONVOLVED}
 * @param dataset name of the array with the activity, or of the group with one of several recordings; empty: found by its name
 * @param axes order of the axes of an array, such as {@code unit,time}; empty: what the file states
 * @param trials what is known of the trials
 * @param firstNumber whether numbers of units and trials count from 0 or from 1; empty: found by their values
 * @param ids the columns that name units, trials and sessions
 */
public record ReadingOptions(
    Optional<Double> samplingHz,
    double secondsPerUnit,
    Optional<Double> binWidthS,
    Optional<Values> values,
    Optional<Double> meanHz,
    Optional<String> dataset,
    Optional<String> axes,
    TrialOptions trials,
    Optional<Integer> firstNumber,
    Identifiers ids) {
  /** For files that say everything, with times in seconds. */
  public static final ReadingOptions DEFAULT =
      new ReadingOptions(Optional.empty(), 1, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /** What a file has if a sampling rate does not apply to it. */
  public static final String NO_SAMPLES = "times that are not numbers of samples";

  /** Options without a mean rate. */
  public ReadingOptions(
      Optional<Double> samplingHz, double secondsPerUnit, Optional<Double> binWidthS, Optional<Values> values, Optional<String> dataset,
      Optional<String> axes) {
    this(
        samplingHz, secondsPerUnit, binWidthS, values, Optional.empty(), dataset, axes, TrialOptions.NONE, Optional.empty(),
        Identifiers.NONE);
  }

  /** The length of a bin that the user gives, as such or as a rate of frames, s. */
  public Optional<Double> binLengthS() {
    return binWidthS.or(() -> samplingHz.map(hz -> 1 / hz));
  }

  /** The unit of the times of trials, s. */
  public double trialUnit() {
    return trials.secondsPerUnit().orElse(secondsPerUnit);
  }

  /** These options for spikes whose trials are in a separate table. */
  public ReadingOptions withTrials(Trials separate) {
    return with(new TrialOptions(trials.table(), trials.secondsPerUnit(), trials.clockOffset(), Optional.of(separate), trials.silence()));
  }

  private ReadingOptions with(TrialOptions other) {
    return new ReadingOptions(samplingHz, secondsPerUnit, binWidthS, values, meanHz, dataset, axes, other, firstNumber, ids);
  }

  /** These options for one of several tables of trials in a file. */
  public ReadingOptions withTrialTable(Optional<String> name) {
    return with(new TrialOptions(name, trials.secondsPerUnit(), trials.clockOffset(), trials.separate(), trials.silence()));
  }

  public ReadingOptions withBin(double lengthS) {
    return new ReadingOptions(
        samplingHz, secondsPerUnit, Optional.of(lengthS), values, meanHz, dataset, axes, trials, firstNumber, ids);
  }

  /** These options with a sampling rate, Hz. */
  public ReadingOptions withSamplingRate(double hz) {
    return new ReadingOptions(Optional.of(hz), secondsPerUnit, binWidthS, values, meanHz, dataset, axes, trials, firstNumber, ids);
  }

  /** These options with the sampling rate that a file states, unless the user gives another one. */
  public ReadingOptions withStatedRate(double hz, ReadingLog log) {
    if (samplingHz.filter(given -> given != hz).isPresent()) {
      log.contradict(SourceOption.SAMPLING_RATE, AttributeTable.cell(hz) + " Hz");
    }
    return withSamplingRate(samplingHz.orElse(hz));
  }

  /** Logs the options that contradict a format whose times are in seconds. */
  public void expectSeconds(ReadingLog log) {
    samplingHz.ifPresent(_ -> log.contradict(SourceOption.SAMPLING_RATE, NO_SAMPLES));
    if (secondsPerUnit != 1) {
      log.contradict(SourceOption.TIME_UNIT, "times in seconds");
    }
  }

  /** These options with a unit of times, s. */
  public ReadingOptions withUnit(double seconds) {
    return new ReadingOptions(samplingHz, seconds, binWidthS, values, meanHz, dataset, axes, trials, firstNumber, ids);
  }

  /** These options with the unit of times that the name of a column says, such as {@code spike_time_ms}. */
  public ReadingOptions inUnitOf(String column, ReadingLog log) {
    if (samplingHz.isPresent() && Spelling.of(column).unit().isPresent()) {
      log.contradict(SourceOption.SAMPLING_RATE, NO_SAMPLES);
    }
    return withUnit(Spelling.secondsPerUnit(column, secondsPerUnit));
  }

  public ReadingOptions withTrialUnit(double seconds) {
    return with(new TrialOptions(trials.table(), Optional.of(seconds), trials.clockOffset(), trials.separate(), trials.silence()));
  }

  public ReadingOptions withDataset(String name) {
    return new ReadingOptions(samplingHz, secondsPerUnit, binWidthS, values, meanHz, Optional.of(name), axes, trials, firstNumber, ids);
  }

  public ReadingOptions withIds(Identifiers columns) {
    return new ReadingOptions(samplingHz, secondsPerUnit, binWidthS, values, meanHz, dataset, axes, trials, firstNumber, columns);
  }

  public ReadingOptions withAxes(String order) {
    return new ReadingOptions(
        samplingHz, secondsPerUnit, binWidthS, values, meanHz, dataset, Optional.of(order), trials, firstNumber, ids);
  }

  /** These options for other values, if the user does not say what they are. */
  public ReadingOptions withValues(Values others) {
    return new ReadingOptions(
        samplingHz, secondsPerUnit, binWidthS, values.or(() -> Optional.of(others)), meanHz, dataset, axes, trials, firstNumber, ids);
  }

  /** These options with the kind of values that a file states, unless the user gives another one. */
  public ReadingOptions withStatedValues(Values stated, ReadingLog log) {
    if (values.filter(given -> given != stated).isPresent()) {
      log.contradict(SourceOption.VALUES, "values that are " + stated.name().toLowerCase(Locale.ROOT));
    }
    return withValues(stated);
  }

  /** These options for traces of calcium imaging, whose rows are cells. What the user gives has priority. */
  public ReadingOptions forTraces(Optional<Double> framesPerSecond, long frames, ReadingLog log) {
    if (axes.filter(given -> !given.startsWith("unit")).isPresent()) {
      log.contradict(SourceOption.AXES, "a row for each cell");
    }
    ReadingOptions traces = withStatedValues(Values.DECONVOLVED, log).withAxes(axes.orElse("unit,time"));
    framesPerSecond.ifPresent(hz -> binWidthS.ifPresent(givenS -> BinTimes.compareWidths(givenS, 1 / hz, frames, log)));
    return framesPerSecond.map(hz -> traces.withStatedRate(hz, log)).orElse(traces);
  }

  /** Converts spike times to seconds: from samples if there is a sampling rate, otherwise from the given unit. Modifies the array. */
  public void toSeconds(double[] times, ReadingLog log) {
    if (samplingHz.isPresent() && Arrays.stream(times).noneMatch(time -> time > samplingHz.get())
        && Arrays.stream(times).anyMatch(time -> time % 1 > 0)) {
      log.contradict(SourceOption.SAMPLING_RATE, NO_SAMPLES);
    }
    double samplesPerSecond = samplingHz.orElse(1.0);
    double factor = samplingHz.isPresent() ? 1 : secondsPerUnit;
    for (int spike = 0; spike < times.length; spike++) {
      times[spike] = times[spike] / samplesPerSecond * factor;
    }
  }

  /** Contents of bins. */
  public enum Values {
    /** Numbers of spikes. */
    COUNTS,
    /** Firing rates, Hz. */
    RATES,
    /** Activity that was computed from the fluorescence of cells. It has no unit, and differs in scale between cells. */
    DECONVOLVED
  }
}
