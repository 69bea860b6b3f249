package io.entrain;

import io.entrain.conversion.FoldRule;
import io.entrain.job.JobContext;
import io.entrain.job.convert.ConvertJob;
import io.entrain.job.convert.ConvertSources;
import io.entrain.job.convert.ReadingHints;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to read a recording and cut it into trials. Begin with {@link #defaults}; the other methods change these options and return them.
 * Times are in seconds.
 */
public final class ConvertOptions {
  private @Nullable String trials;
  private String align = ConvertJob.DEFAULT_ALIGNMENT;
  private @Nullable String window;
  private List<String> by = List.of();
  private @Nullable String keepTrials;
  private @Nullable String keepUnits;
  private @Nullable Path stimulations;
  private @Nullable Integer folds;
  private boolean contiguous;
  private boolean simultaneous;
  private boolean blocks;
  private boolean imputeConditions;
  private @Nullable String foldColumn;
  private double bin = ConvertJob.DEFAULT_BIN_MS / 1000.0;
  private String smooth = ConvertJob.DEFAULT_SMOOTHING;
  private @Nullable String timeUnit;
  private @Nullable Double samplingRate;
  private @Nullable Double sourceBin;
  private @Nullable String values;
  private @Nullable Double meanRate;
  private @Nullable String dataset;
  private @Nullable String axes;
  private @Nullable Integer firstNumber;
  private @Nullable String eventTimeUnit;
  private @Nullable Double clockOffset;
  private boolean keepSilence;
  private boolean dropSilence;
  private boolean dropGaps;
  private List<String> unitId = List.of();
  private List<String> trialId = List.of();
  private List<String> sessionId = List.of();
  private Progress progress = Progress.NONE;

  private ConvertOptions() {}

  /** All trials are one task, from their beginning to the end of the shortest one. The files say how they are to be read. */
  public static ConvertOptions defaults() {
    return new ConvertOptions();
  }

  /** The trials, for a recording without them: a table with the columns {@code start_time} and {@code stop_time}, events and conditions. */
  public ConvertOptions trials(Path file) {
    trials = file.toString();
    return this;
  }

  /** The trials in one of several tables of a file, such as {@code /intervals/epochs}. */
  public ConvertOptions trials(Path file, String table) {
    trials = file + ":" + table;
    return this;
  }

  /** Several sources are one session on one clock, such as two probes or a file for each unit. Without this, each is a session. */
  public ConvertOptions simultaneous() {
    simultaneous = true;
    return this;
  }

  /** The sources of a session are consecutive blocks of the same units, which are matched by their ids. */
  public ConvertOptions blocks() {
    blocks = true;
    return this;
  }

  /** Accepts sessions that have no condition in common. The rates of a session in the conditions that it lacks are imputed. */
  public ConvertOptions imputeConditions() {
    imputeConditions = true;
    return this;
  }

  /** The column of the trials with the event that is time 0. */
  public ConvertOptions align(String event) {
    align = event;
    return this;
  }

  /** The time window around the event. */
  public ConvertOptions window(double begin, double end) {
    window = BigDecimal.valueOf(begin).toPlainString() + "s:" + BigDecimal.valueOf(end).toPlainString() + "s";
    return this;
  }

  /** Columns of the trials. Trials with equal values are averaged to one task. */
  public ConvertOptions by(String... columns) {
    by = List.of(columns);
    return this;
  }

  /** Uses only some trials, such as {@code outcome == "hit"}. */
  public ConvertOptions keepTrials(String condition) {
    keepTrials = condition;
    return this;
  }

  /** Uses only some units, such as {@code quality == "good" && rate > 1}. */
  public ConvertOptions keepUnits(String condition) {
    keepUnits = condition;
    return this;
  }

  /**
   * A CSV file that says in which trials which units were stimulated. Its columns are {@code name}, {@code trials}, {@code units},
   * {@code from} and {@code to}, and perhaps {@code direction} ({@code excite} or {@code inhibit}) and {@code intensity}.
   */
  public ConvertOptions stimulations(Path file) {
    stimulations = file;
    return this;
  }

  /** Divides the trials of each task into this number of interleaved folds for cross-validation; 1: none. The default is 5. */
  public ConvertOptions folds(int number) {
    folds = number;
    return this;
  }

  /** Makes each of the {@link #folds} a contiguous block of the trials of each task. */
  public ConvertOptions contiguous() {
    contiguous = true;
    return this;
  }

  /** Takes the folds from a column of the trials, in place of {@link #folds}. Its sorted values become the folds 1, 2 and so on. */
  public ConvertOptions foldColumn(String column) {
    foldColumn = column;
    return this;
  }

  /** The time between two rates; 20 ms by default. */
  public ConvertOptions bin(double seconds) {
    bin = seconds;
    return this;
  }

  /** The kernel, such as {@code gauss:50ms} (the default), {@code box:100ms}, {@code exp:50ms} or {@code none}. */
  public ConvertOptions smooth(String kernel) {
    smooth = kernel;
    return this;
  }

  /** The unit of the times of spikes and trials in the files: {@code s}, {@code ms} or {@code us}. */
  public ConvertOptions timeUnit(String unit) {
    timeUnit = unit;
    return this;
  }

  /** The unit of the times of trials, if it is another one: {@code s}, {@code ms}, or the rate of samples, such as {@code 30000Hz}. */
  public ConvertOptions eventTimeUnit(String unit) {
    eventTimeUnit = unit;
    return this;
  }

  /** A time that is added to spike times to put them on the clock of the trials. */
  public ConvertOptions clockOffset(double seconds) {
    clockOffset = seconds;
    return this;
  }

  /** All silence is real. Silence that looks like a gap is refused without this, {@link #dropSilence} or {@link #dropGaps}. */
  public ConvertOptions keepSilence() {
    keepSilence = true;
    return this;
  }

  /** Long silences count as gaps even if they recur or go with a condition. */
  public ConvertOptions dropSilence() {
    dropSilence = true;
    return this;
  }

  /** Silence that looks like a gap counts as one. Silence that is short, recurs or goes with a condition is real. */
  public ConvertOptions dropGaps() {
    dropGaps = true;
    return this;
  }

  /** Spike times are numbers of samples at this rate, or frames of calcium imaging follow each other at it. */
  public ConvertOptions samplingRate(double hz) {
    samplingRate = hz;
    return this;
  }

  /** The length of the bins of activity that is already binned. */
  public ConvertOptions sourceBin(double seconds) {
    sourceBin = seconds;
    return this;
  }

  /** What the bins contain: {@code counts}, {@code rates} or {@code deconvolved}. */
  public ConvertOptions values(String kind) {
    values = kind;
    return this;
  }

  /** The mean firing rate to which each deconvolved trace is scaled. */
  public ConvertOptions meanRate(double hz) {
    meanRate = hz;
    return this;
  }

  /** The array or the columns with the activity, the group with one of several recordings, or the table of units in an NWB file. */
  public ConvertOptions dataset(String name) {
    dataset = name;
    return this;
  }

  /** The axes of binned activity in order, such as {@code unit,time}. */
  public ConvertOptions axes(String order) {
    axes = order;
    return this;
  }

  /** Whether the numbers of units and trials in the files count from 0 or from 1. */
  public ConvertOptions firstNumber(int number) {
    firstNumber = number;
    return this;
  }

  /** The columns or arrays that together name the unit of a spike, such as the tetrode and the cluster. */
  public ConvertOptions unitId(String... columns) {
    unitId = List.of(columns);
    return this;
  }

  /** The columns or arrays that together name the trial of a spike, such as the block and the number. */
  public ConvertOptions trialId(String... columns) {
    trialId = List.of(columns);
    return this;
  }

  /** The columns that together name a session, in the table of sessions or in a source; {@code none} if a source has only one. */
  public ConvertOptions sessionId(String... columns) {
    sessionId = List.of(columns);
    return this;
  }

  /** Receives progress and warnings, and can cancel the job. */
  public ConvertOptions progress(Progress listener) {
    progress = listener;
    return this;
  }

  ReadingHints hints() {
    return new ReadingHints(
        timeUnit, samplingRate, sourceBin, values, meanRate, dataset, axes, firstNumber, eventTimeUnit, clockOffset, keepSilence,
        dropSilence, dropGaps, unitId, trialId, sessionId);
  }

  ConvertJob.Request request(List<Path> sources, @Nullable Path table, Path target) {
    return new ConvertJob.Request(
        new ConvertSources(sources, simultaneous, blocks, imputeConditions, table),
        target, hints(), trials, align, window, by, keepTrials, keepUnits, stimulations,
        new FoldRule(folds, contiguous, foldColumn),
        bin, smooth);
  }

  JobContext context() {
    return new ProgressAdapter(progress).context(0);
  }
}
