package io.entrain.cli.command;

import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.OptionConverters;
import io.entrain.cli.option.ReadingArguments;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ConvertOutput;
import io.entrain.cli.output.ExitCode;
import io.entrain.conversion.FoldRule;
import io.entrain.job.convert.ConvertJob;
import io.entrain.job.convert.ConvertSources;
import io.entrain.job.convert.ReadingHints;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Converts a recording to targets. */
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
public final class ConvertCommand extends BaseCommand {
  @Mixin
  private SharedOptions.OutputWithProgress output;

  @Parameters(index = "0", paramLabel = "SRC", description = "The recording: a file or a folder. Several are pooled as sessions.")
  private Path first;

  @Parameters(
      index = "1..*", paramLabel = "OUT", hideParamSyntax = true,
      description = "The last argument: the file to write, such as recording.h5, for 'entrain fit'.")
  private List<Path> others = List.of();

  @Option(
      names = "--sessions",
      paramLabel = "FILE",
      description = "In place of SRC: a table with the column source, and perhaps trials, session, attributes such as animal, "
          + "and reading options such as clock_offset.")
  private @Nullable Path sessions;

  @Option(names = "--simultaneous", description = "All sources are one session on one clock, such as two probes or a file for each unit.")
  private boolean simultaneous;

  @Option(names = "--blocks", description = "The sources of a session are consecutive blocks of the same units, or parts of one table.")
  private boolean blocks;

  @Option(names = "--impute-conditions", description = "Accept sessions that have no condition in common; missing rates are imputed.")
  private boolean imputeConditions;

  @Option(names = "--dry-run", description = "Only show what would be kept and dropped, and why.")
  private boolean dryRun;

  @ArgGroup(validate = false, heading = "%nTrials and units:%n")
  private Selection selection = new Selection();

  @ArgGroup(validate = false, heading = "%nRates:%n")
  private Rates rates = new Rates();

  @ArgGroup(validate = false, heading = "%nHow to read the files:%n")
  private ReadingArguments reading = new ReadingArguments();

  /** Options that choose trials and units. */
  static final class Selection {
    @Option(
        names = "--trials",
        paramLabel = "FILE",
        description = "Trials, for recordings without them: a table with the columns start_time and stop_time, events and conditions; or "
            + "any file that 'entrain inspect' reads. FILE.nwb:/intervals/NAME is one of several tables.")
    private @Nullable String trials;

    @Option(
        names = "--align",
        paramLabel = "EVENT",
        defaultValue = ConvertJob.DEFAULT_ALIGNMENT,
        description = "Column of the trials with the event that is time 0 (default: ${DEFAULT-VALUE}).")
    private String alignment = ConvertJob.DEFAULT_ALIGNMENT;

    @Option(
        names = "--window",
        paramLabel = "A:B",
        description = "Time window around the event, such as -1s:2s (default: from the event to the end of the shortest trial).")
    private @Nullable String window;

    @Option(
        names = "--by",
        paramLabel = "COLUMN",
        split = ",",
        description = "Columns of the trials. Trials with equal values are one condition (default: all trials).")
    private List<String> conditions = List.of();

    @Option(names = "--keep-trials", paramLabel = "EXPR", description = "Use only these trials, such as 'outcome == \"hit\"'.")
    private @Nullable String keptTrials;

    @Option(
        names = "--keep-units",
        paramLabel = "EXPR",
        description = "Use only these units, such as 'quality == \"good\" && rate > 1'; rate is the mean rate in the windows, in Hz "
            + "(default: all units that fire).")
    private @Nullable String keptUnits;

    @Option(
        names = "--stimulations",
        paramLabel = "FILE",
        description = "Trials in which units were stimulated: a CSV file with the columns name, trials (such as 'stim == \"A\"'), units "
            + "(such as 'type == \"inh\"', or ids), from and to (such as cue+500ms), and perhaps direction (excite or inhibit) and "
            + "intensity (such as 0.5 mW). Networks learn what this did to the others.")
    private @Nullable Path stimulations;

    @Option(
        names = "--folds",
        paramLabel = "F",
        converter = OptionConverters.Positive.class,
        description = "Divide the trials of each condition into F interleaved folds for cross-validation; 'entrain fit' holds one out. "
            + "1 makes none (default: " + FoldRule.DEFAULT_COUNT + ", or none if the trials are too few).")
    private @Nullable Integer folds;

    @Option(
        names = "--contiguous",
        description = "Make each fold a contiguous block of the trials of each condition, for recordings that drift.")
    private boolean contiguous;

    @Option(
        names = "--fold-column",
        paramLabel = "COLUMN",
        description = "Column of the trials with your own folds, such as a session or a block. Its sorted values become folds 1, 2, ...")
    private @Nullable String foldColumn;
  }

  /** Options for the computation of rates. */
  static final class Rates {
    @Option(
        names = "--bin",
        paramLabel = "T",
        converter = OptionConverters.Seconds.class,
        defaultValue = ConvertJob.DEFAULT_BIN_MS + "ms",
        description = "Time between two rates, which becomes learn_every (default: ${DEFAULT-VALUE}).")
    private double bin = ConvertJob.DEFAULT_BIN_MS / 1000.0;

    @Option(
        names = "--smooth",
        paramLabel = "K",
        defaultValue = ConvertJob.DEFAULT_SMOOTHING,
        description = "Kernel: gauss:SD or only SD, box:WIDTH, exp:TAU (only the past) or none (default: ${DEFAULT-VALUE}).")
    private String smooth = ConvertJob.DEFAULT_SMOOTHING;
  }

  @Override
  public Integer call() {
    if (others.isEmpty() && sessions == null) {
      throw new ParameterException(spec().commandLine(), "Missing required parameter: 'OUT'");
    }
    List<Path> paths = Stream.concat(Stream.of(first), others.stream()).toList();
    ConvertSources sources = new ConvertSources(paths.subList(0, others.size()), simultaneous, blocks, imputeConditions, sessions);
    ReadingHints hints = ReadingArguments.Hints.of(reading);
    ConvertJob.Request request = new ConvertJob.Request(
        sources, dryRun ? null : paths.getLast(), hints, selection.trials, selection.alignment, selection.window,
        selection.conditions,
        selection.keptTrials, selection.keptUnits, selection.stimulations,
        new FoldRule(selection.folds, selection.contiguous, selection.foldColumn), rates.bin, rates.smooth);
    try (ConvertOutput console = new ConvertOutput(output.screen(out(), err()))) {
      console.print(sources, ConvertJob.run(request, console.context(null)));
    }
    return ExitCode.OK;
  }
}
