package io.entrain.session.format;

import io.entrain.session.Meaning;
import io.entrain.session.Spelling;
import io.entrain.session.Trials;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What a file does not say.
 *
 * @param samplingHz sampling rate, if spike times are numbers of samples; empty: that of the file
 * @param secondsPerUnit unit of the times of spikes and trials, s
 * @param binWidthS length of a bin, if the activity is binned; empty: that of the file
 * @param values what the bins contain; empty: found by their name and values
 * @param meanHz mean rate to which the activity of each unit is scaled, if its values are {@link Values#DECONVOLVED}
 * @param dataset name of the array with the activity, or of the group with one of several recordings; empty: found by its name
 * @param axes order of the axes of binned activity, as letters; empty: trials, time, units
 * @param trials what is known of the trials
 * @param firstNumber whether numbers of units and trials count from 0 or from 1; empty: found by their values
 * @param unitId the columns that together name the unit of a spike; empty: found by their names and values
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
    List<String> unitId) {
  /** For files that say everything, with times in seconds. */
  public static final ReadingOptions DEFAULT =
      new ReadingOptions(Optional.empty(), 1, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /** Options without a mean rate. */
  public ReadingOptions(
      Optional<Double> samplingHz, double secondsPerUnit, Optional<Double> binWidthS, Optional<Values> values, Optional<String> dataset,
      Optional<String> axes) {
    this(samplingHz, secondsPerUnit, binWidthS, values, Optional.empty(), dataset, axes, TrialOptions.NONE, Optional.empty(), List.of());
  }

  /** The unit of the times of trials, s. */
  double trialUnit() {
    return trials.secondsPerUnit().orElse(secondsPerUnit);
  }

  /** These options for spikes whose trials are in a separate table. */
  public ReadingOptions withNumbersOf(Trials separate) {
    List<Double> numbers = Meaning.TRIAL.in(separate.table().columns())
        .map(column -> Arrays.stream(separate.table().numbers(column)).boxed().toList()).orElse(List.of());
    TrialOptions numbered = new TrialOptions(trials.table(), trials.secondsPerUnit(), trials.clockOffsetS(), numbers);
    return new ReadingOptions(samplingHz, secondsPerUnit, binWidthS, values, meanHz, dataset, axes, numbered, firstNumber, unitId);
  }

  ReadingOptions withBin(double lengthS) {
    return new ReadingOptions(
        samplingHz, secondsPerUnit, Optional.of(lengthS), values, meanHz, dataset, axes, trials, firstNumber, unitId);
  }

  /** These options with a sampling rate, Hz. */
  ReadingOptions withSamplingRate(double hz) {
    return new ReadingOptions(Optional.of(hz), secondsPerUnit, binWidthS, values, meanHz, dataset, axes, trials, firstNumber, unitId);
  }

  /** These options with a unit of times, s. */
  ReadingOptions withUnit(double seconds) {
    return new ReadingOptions(samplingHz, seconds, binWidthS, values, meanHz, dataset, axes, trials, firstNumber, unitId);
  }

  /** These options with the unit of times that the name of a column says, such as {@code spike_time_ms}. */
  ReadingOptions inUnitOf(String column) {
    return withUnit(Spelling.secondsPerUnit(column, secondsPerUnit));
  }

  ReadingOptions withTrialUnit(double seconds) {
    TrialOptions other = new TrialOptions(trials.table(), Optional.of(seconds), trials.clockOffsetS(), trials.numbers());
    return new ReadingOptions(samplingHz, secondsPerUnit, binWidthS, values, meanHz, dataset, axes, other, firstNumber, unitId);
  }

  ReadingOptions withDataset(String name) {
    return new ReadingOptions(samplingHz, secondsPerUnit, binWidthS, values, meanHz, Optional.of(name), axes, trials, firstNumber, unitId);
  }

  ReadingOptions withUnitId(List<String> columns) {
    return new ReadingOptions(samplingHz, secondsPerUnit, binWidthS, values, meanHz, dataset, axes, trials, firstNumber, columns);
  }

  ReadingOptions withAxes(String order) {
    return new ReadingOptions(
        samplingHz, secondsPerUnit, binWidthS, values, meanHz, dataset, Optional.of(order), trials, firstNumber, unitId);
  }

  /** These options for other values, if the user does not say what they are. */
  ReadingOptions withValues(Values others) {
    return new ReadingOptions(
        samplingHz, secondsPerUnit, binWidthS, values.or(() -> Optional.of(others)), meanHz, dataset, axes, trials, firstNumber, unitId);
  }

  /** These options for traces of calcium imaging, whose rows are cells. What the user gives has priority. */
  ReadingOptions forTraces(Optional<Double> framesPerSecond) {
    ReadingOptions traces = withValues(Values.DECONVOLVED).withAxes(axes.orElse("unit,time"));
    return samplingHz.isPresent() || framesPerSecond.isEmpty() ? traces : traces.withSamplingRate(framesPerSecond.get());
  }

  /** Converts spike times to seconds: from samples if there is a sampling rate, otherwise from the given unit. Modifies the array. */
  void toSeconds(double[] times) {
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
