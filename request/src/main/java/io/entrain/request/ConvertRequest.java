package io.entrain.request;

import io.entrain.config.ConfigException;
import io.entrain.recordings.conversion.FoldRule;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Cuts recordings into trials, and writes their spikes and mean rates to a file that networks can learn. */
@Command(
    name = "convert",
    customSynopsis = {"entrain convert [OPTIONS] SRC... OUT", "       entrain convert [OPTIONS] --sessions FILE OUT"},
    description = {
      "Align spikes to trials, and group the trials by condition.",
      "SRC: an NWB, MATLAB, HDF5, JLD2, NumPy, CSV, xlsx or Parquet file, or a result of Kilosort, Phy, ALF (IBL), "
          + "SpikeInterface, suite2p or CaImAn."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain convert session.nwb m1.h5 --align go_cue_time --window -1s:2s --by side",
      "  entrain convert phy-folder m1.h5 --trials trials.csv --keep-units \"rate > 1\"",
      "  entrain convert day1.nwb day2.nwb day3.nwb m1.h5 --by side",
      "  entrain fit my-network m1.h5"
    })
public final class ConvertRequest extends Request {
  @Parameters(
      arity = "1..*", paramLabel = "SRC... OUT", hideParamSyntax = true,
      description = {
        "The recording: a file or a folder. Several are pooled as sessions.",
        "The last argument is the file to write, such as recording.h5, for 'entrain fit'."
      })
  public List<Path> paths = List.of();

  @Option(names = "--dry-run", description = "Only show what would be kept and dropped, and why.")
  public boolean dryRun;

  @Option(names = "--replace", description = "Replace OUT by a different recording even if a trained network has learned it.")
  public boolean replace;

  @Section("Trials and units")
  @Option(
      names = "--align",
      paramLabel = "EVENT",
      description = "Column of the trials with the event that is time 0 (default: ${DEFAULT-VALUE}).")
  public String align = "start_time";

  @Option(
      names = "--window",
      paramLabel = "A:B",
      description = "Time window around the event, such as -1s:2s (default: from the event to the end of the shortest trial).")
  public @Nullable String window;

  @Option(
      names = "--by",
      paramLabel = "COLUMN",
      split = ",",
      description = "Columns of the trials. Trials with equal values are one condition (default: all trials).")
  public List<String> by = List.of();

  @Option(
      names = "--trials",
      paramLabel = "FILE",
      description = "Trials, for recordings without them: a table with the columns start_time and stop_time, events and conditions; or "
          + "any file that 'entrain inspect' reads. FILE.nwb:/intervals/NAME is one of several tables.")
  public @Nullable String trials;

  @Option(names = "--keep-trials", paramLabel = "EXPR", description = "Use only these trials, such as 'outcome == \"hit\"'.")
  public @Nullable String keepTrials;

  @Option(
      names = "--keep-units",
      paramLabel = "EXPR",
      description = "Use only these units, such as 'quality == \"good\" && rate > 1'; rate is the mean rate in the windows, in Hz "
          + "(default: all units that fire).")
  public @Nullable String keepUnits;

  @Option(
      names = "--stimulations",
      paramLabel = "FILE",
      description = "Trials in which units were stimulated: a CSV file with the columns name, trials (such as 'stim == \"A\"'), units "
          + "(such as 'type == \"inh\"', or ids), from and to (such as cue+500ms), and perhaps direction (excite or inhibit) and "
          + "intensity (such as 0.5 mW). Networks learn what this did to the others.")
  public @Nullable Path stimulations;

  @Option(
      names = "--signals",
      paramLabel = "[NAME=]SRC",
      description = "An input that differs between trials, such as a movement or clicks, which 'entrain fit' learns: a column of the "
          + "trials, an array of the recording, FILE, or FILE:ARRAY. Repeat it for each signal.")
  public List<String> signals = List.of();

  @Option(
      names = "--signal-kind",
      paramLabel = "NAME=KIND",
      description = "What the rows of a signal are: smooth, held (until the next row), radians or degrees (of an angle), intervals, or "
          + "events (default: as its file states, or smooth if the rows are regular samples). Can be repeated.")
  public List<String> signalKind = List.of();

  @Section("Folds")
  @Option(
      names = "--folds",
      paramLabel = "F",
      converter = OptionConverters.Positive.class,
      description = "Divide the trials of each condition into F interleaved folds for cross-validation; 'entrain fit' holds one out. "
          + "1 makes none (default: " + FoldRule.DEFAULT_COUNT + ", or none if the trials are too few).")
  public @Nullable Integer folds;

  @Option(
      names = "--contiguous",
      description = "Make each fold a contiguous block of the trials of each condition, for recordings that drift.")
  public boolean contiguous;

  @Option(
      names = "--fold-column",
      paramLabel = "COLUMN",
      description = "Column of the trials with your own folds, such as a session or a block. Its sorted values become folds 1, 2, ...")
  public @Nullable String foldColumn;

  @Section("Rates")
  @Option(
      names = "--bin",
      paramLabel = "T",
      converter = OptionConverters.Seconds.class,
      description = "Time between two rates, which becomes learn_every (default: ${DEFAULT-VALUE}s).")
  public double bin = 0.02;

  @Option(
      names = "--smooth",
      paramLabel = "K",
      description = "Kernel: gauss:SD or only SD, box:WIDTH, exp:TAU (only the past) or none (default: ${DEFAULT-VALUE}).")
  public String smooth = "gauss:50ms";

  @Section("Several sources")
  @Option(
      names = "--sessions",
      paramLabel = "FILE",
      description = "In place of SRC: a table with the column source, and perhaps trials, session, attributes such as animal, "
          + "and reading options such as clock_offset.")
  public @Nullable Path sessions;

  @Option(names = "--simultaneous", description = "All sources are one session on one clock, such as two probes or a file for each unit.")
  public boolean simultaneous;

  @Option(names = "--blocks", description = "The sources of a session are consecutive blocks of the same units, or parts of one table.")
  public boolean blocks;

  @Option(names = "--impute-conditions", description = "Accept sessions that have no condition in common; missing rates are imputed.")
  public boolean imputeConditions;

  @Mixin
  public ReadingArguments reading = new ReadingArguments();

  /** The files or folders to read; none if a table lists them. */
  public List<Path> sources() {
    return paths.subList(0, paths.size() - 1);
  }

  /** The file to write; null: none. */
  public @Nullable Path target() {
    return dryRun ? null : paths.getLast();
  }

  @Override
  void checkTogether() {
    int sources = sources().size();
    if (sources == 0 && sessions == null) {
      throw new ConfigException("OUT is missing: give the recording, and then the file to write");
    } else if (sources > 0 && sessions != null) {
      throw new ConfigException("give either the recordings or a table of them with `sessions`, and then the file to write");
    } else if (simultaneous && blocks) {
      throw new ConfigException("`simultaneous`, `blocks`: only one of them can be given");
    } else if (blocks && sources == 1) {
      throw new ConfigException("`blocks`: needs several sources; for the blocks in one table, name only the unit with `unit_id`");
    } else if (simultaneous && sessions != null) {
      throw new ConfigException("`simultaneous`: cannot be combined with `sessions`; in that table, give such sources the same session");
    } else if (!signals.isEmpty() && (stimulations != null || blocks)) {
      throw new ConfigException("`signals`: cannot be combined with `stimulations` or `blocks`");
    } else if (!(bin > 0)) {
      throw new ConfigException("`bin`: must be above 0");
    }
  }
}
