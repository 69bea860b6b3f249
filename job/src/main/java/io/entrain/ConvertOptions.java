package io.entrain;

import io.entrain.job.JobContext;
import io.entrain.request.ConvertRequest;
import io.entrain.request.InspectRequest;
import io.entrain.request.OptionGroup;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How to read a recording and cut it into trials. Begin with {@link #defaults}; the other methods change these options and return them.
 * Times are in seconds.
 */
public final class ConvertOptions {
  private final ConvertRequest request = new ConvertRequest();
  private Progress progress = Progress.NONE;

  private ConvertOptions() {}

  /** All trials are one task, from their beginning to the end of the shortest one. The files say how they are to be read. */
  public static ConvertOptions defaults() {
    return new ConvertOptions();
  }

  /** The trials, for a recording without them: a table with the columns {@code start_time} and {@code stop_time}, events and conditions. */
  public ConvertOptions trials(Path file) {
    request.trials = file.toString();
    return this;
  }

  /** The trials in one of several tables of a file, such as {@code /intervals/epochs}. */
  public ConvertOptions trials(Path file, String table) {
    request.trials = file + ":" + table;
    return this;
  }

  /** Several sources are one session on one clock, such as two probes or a file for each unit. Without this, each is a session. */
  public ConvertOptions simultaneous() {
    request.simultaneous = true;
    return this;
  }

  /** The sources of a session are consecutive blocks of the same units, which are matched by their ids. */
  public ConvertOptions blocks() {
    request.blocks = true;
    return this;
  }

  /** Accepts sessions that have no condition in common. The rates of a session in the conditions that it lacks are imputed. */
  public ConvertOptions imputeConditions() {
    request.imputeConditions = true;
    return this;
  }

  /** Replaces the target by a different recording even if a trained network has learned it. */
  public ConvertOptions replace() {
    request.replace = true;
    return this;
  }

  /** Inputs that differ between trials, each as for {@code entrain convert --signals}. */
  public ConvertOptions signals(String... sources) {
    request.signals = List.of(sources);
    return this;
  }

  /** The kinds of signals whose sources do not state them, each as for {@code entrain convert --signal-kind}, such as "beam=held". */
  public ConvertOptions signalKind(String... kinds) {
    request.signalKind = List.of(kinds);
    return this;
  }

  /** The column of the trials with the event that is time 0. */
  public ConvertOptions align(String event) {
    request.align = event;
    return this;
  }

  /** The time window around the event. */
  public ConvertOptions window(double begin, double end) {
    request.window = BigDecimal.valueOf(begin).toPlainString() + "s:" + BigDecimal.valueOf(end).toPlainString() + "s";
    return this;
  }

  /** Columns of the trials. Trials with equal values are averaged to one task. */
  public ConvertOptions by(String... columns) {
    request.by = List.of(columns);
    return this;
  }

  /** Uses only some trials, such as {@code outcome == "hit"}. */
  public ConvertOptions keepTrials(String condition) {
    request.keepTrials = condition;
    return this;
  }

  /** Uses only some units, such as {@code quality == "good" && rate > 1}. */
  public ConvertOptions keepUnits(String condition) {
    request.keepUnits = condition;
    return this;
  }

  /**
   * A CSV file that says in which trials which units were stimulated. Its columns are {@code name}, {@code trials}, {@code units},
   * {@code from} and {@code to}, and perhaps {@code direction} ({@code excite} or {@code inhibit}) and {@code intensity}.
   */
  public ConvertOptions stimulations(Path file) {
    request.stimulations = file;
    return this;
  }

  /** Divides the trials of each task into this number of interleaved folds for cross-validation; 1: none. The default is 5. */
  public ConvertOptions folds(int number) {
    request.folds = number;
    return this;
  }

  /** Makes each of the {@link #folds} a contiguous block of the trials of each task. */
  public ConvertOptions contiguous() {
    request.contiguous = true;
    return this;
  }

  /** Takes the folds from a column of the trials, in place of {@link #folds}. Its sorted values become the folds 1, 2 and so on. */
  public ConvertOptions foldColumn(String column) {
    request.foldColumn = column;
    return this;
  }

  /** The time between two rates; 20 ms by default. */
  public ConvertOptions bin(double seconds) {
    request.bin = seconds;
    return this;
  }

  /** The kernel, such as {@code gauss:50ms} (the default), {@code box:100ms}, {@code exp:50ms} or {@code none}. */
  public ConvertOptions smooth(String kernel) {
    request.smooth = kernel;
    return this;
  }

  /** The unit of the times of spikes and trials in the files: {@code s}, {@code ms} or {@code us}. */
  public ConvertOptions timeUnit(String unit) {
    request.reading.timeUnit = unit;
    return this;
  }

  /** The unit of the times of trials, if it is another one: {@code s}, {@code ms}, or the rate of samples, such as {@code 30000Hz}. */
  public ConvertOptions eventTimeUnit(String unit) {
    request.reading.eventTimeUnit = unit;
    return this;
  }

  /** A time that is added to spike times to put them on the clock of the trials. */
  public ConvertOptions clockOffset(double seconds) {
    request.reading.clockOffset = seconds;
    return this;
  }

  /** All silence is real. Silence that looks like a gap is refused without this, {@link #dropSilence} or {@link #dropGaps}. */
  public ConvertOptions keepSilence() {
    request.reading.keepSilence = true;
    return this;
  }

  /** Long silences count as gaps even if they recur or go with a condition. */
  public ConvertOptions dropSilence() {
    request.reading.dropSilence = true;
    return this;
  }

  /** Silence that looks like a gap counts as one. Silence that is short, recurs or goes with a condition is real. */
  public ConvertOptions dropGaps() {
    request.reading.dropGaps = true;
    return this;
  }

  /** Spike times are numbers of samples at this rate, or frames of calcium imaging follow each other at it. */
  public ConvertOptions samplingRate(double hz) {
    request.reading.samplingRate = hz;
    return this;
  }

  /** The length of the bins of activity that is already binned. */
  public ConvertOptions sourceBin(double seconds) {
    request.reading.sourceBin = seconds;
    return this;
  }

  /** What the bins contain: {@code counts}, {@code rates} or {@code deconvolved}. */
  public ConvertOptions values(String kind) {
    request.reading.values = kind;
    return this;
  }

  /** The mean firing rate to which each deconvolved trace is scaled. */
  public ConvertOptions meanRate(double hz) {
    request.reading.meanRate = hz;
    return this;
  }

  /** The array or the columns with the activity, the group with one of several recordings, or the table of units in an NWB file. */
  public ConvertOptions dataset(String name) {
    request.reading.dataset = name;
    return this;
  }

  /** The axes of binned activity in order, such as {@code unit,time}. */
  public ConvertOptions axes(String order) {
    request.reading.axes = order;
    return this;
  }

  /** Whether the numbers of units and trials in the files count from 0 or from 1. */
  public ConvertOptions firstNumber(int number) {
    request.reading.firstNumber = number;
    return this;
  }

  /** The columns or arrays that together name the unit of a spike, such as the tetrode and the cluster. */
  public ConvertOptions unitId(String... columns) {
    request.reading.unitId = List.of(columns);
    return this;
  }

  /** The columns or arrays that together name the trial of a spike, such as the block and the number. */
  public ConvertOptions trialId(String... columns) {
    request.reading.trialId = List.of(columns);
    return this;
  }

  /** The columns that together name a session, in the table of sessions or in a source; {@code none} if a source has only one. */
  public ConvertOptions sessionId(String... columns) {
    request.reading.sessionId = List.of(columns);
    return this;
  }

  /** Receives progress and warnings, and can cancel the job. */
  public ConvertOptions progress(Progress listener) {
    progress = listener;
    return this;
  }

  InspectRequest inspection(Path path) {
    InspectRequest inspection = new InspectRequest();
    inspection.path = path;
    inspection.reading = request.reading;
    return inspection;
  }

  ConvertRequest request(List<Path> sources, @Nullable Path table, Path target) {
    ConvertRequest located = OptionGroup.copy(request);
    located.paths = Stream.concat(sources.stream(), Stream.of(target)).toList();
    located.sessions = table;
    return located;
  }

  JobContext context() {
    return new ProgressAdapter(progress).context(0);
  }
}
