package io.entrain.request;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What the files of a recording do not say. What is not given is found in the files. Times are in seconds. */
public final class ReadingArguments extends OptionGroup {
  @Section("How to read the files")
  @Option(names = "--time-unit", paramLabel = "U", description = "Unit of the times of spikes and trials: s, ms or us (default: s).")
  public @Nullable String timeUnit;

  @Option(
      names = "--event-time-unit",
      paramLabel = "U",
      description = "Unit of the times of trials, if it is another one: s, ms, or the rate of samples, such as 30000Hz.")
  public @Nullable String eventTimeUnit;

  @Option(
      names = "--clock-offset",
      paramLabel = "T",
      converter = OptionConverters.Seconds.class,
      description = "Time that is added to spike times to put them on the clock of the trials, such as -1.5s.")
  public @Nullable Double clockOffset;

  @Option(names = "--keep-silence", description = "All silence is real, even if it looks like a gap in the recording.")
  public boolean keepSilence;

  @Option(names = "--drop-silence", description = "Long silences count as gaps even if they recur or go with a condition.")
  public boolean dropSilence;

  @Option(names = "--drop-gaps", description = "Long silences count as gaps unless they recur or go with a condition.")
  public boolean dropGaps;

  @Option(
      names = "--sampling-rate", paramLabel = "HZ",
      description = "Spike times are numbers of samples at this rate. For calcium imaging: the frame rate.")
  public @Nullable Double samplingRate;

  @Option(
      names = "--source-bin",
      paramLabel = "T",
      converter = OptionConverters.Seconds.class,
      description = "Length of the bins of activity that is already binned.")
  public @Nullable Double sourceBin;

  @Option(
      names = "--values", paramLabel = "V",
      description = "What the bins contain: counts, rates (in Hz) or deconvolved (traces computed from calcium imaging).")
  public @Nullable String values;

  @Option(
      names = "--mean-rate",
      paramLabel = "HZ",
      description = "Mean firing rate of a cell, to which each deconvolved trace is scaled, because these traces have no unit.")
  public @Nullable Double meanRate;

  @Option(
      names = "--dataset", paramLabel = "NAME",
      description = "Array with the activity, group with one of several recordings, or table of units in an NWB file. Of a table: its "
          + "sheet, or the columns with the activity, such as count or Neuron* (default: found by name).")
  public @Nullable String dataset;

  @Option(
      names = "--axes",
      paramLabel = "A",
      description = "Axes of an array in order, such as trial,time,unit or unit,time; trial,time for one unit. Of a cell array of spike "
          + "times: unit,trial, trial,unit, or unit,unit for channels and their units.")
  public @Nullable String axes;

  @Option(
      names = "--first-number",
      paramLabel = "0|1",
      description = "Whether the numbers of units and trials count from 0 or from 1 (default: found by their values).")
  public @Nullable Integer firstNumber;

  @Option(
      names = "--unit-id",
      paramLabel = "COLUMNS",
      hideParamSyntax = true,
      split = ",",
      description = "Columns or arrays that together name the unit of a spike or bin, such as tetrode,cluster, or none for a "
          + "single neuron (default: found in the file).")
  public List<String> unitId = List.of();

  @Option(
      names = "--trial-id",
      paramLabel = "COLUMNS",
      hideParamSyntax = true,
      split = ",",
      description = "Columns or arrays that together name the trial of a spike or bin, such as block,trial (default: found in the file).")
  public List<String> trialId = List.of();

  @Option(
      names = "--session-id",
      paramLabel = "COLUMNS",
      hideParamSyntax = true,
      split = ",",
      description = "Columns that together name a session, such as animal,day; or none (default: session, or found in the data).")
  public List<String> sessionId = List.of();
}
