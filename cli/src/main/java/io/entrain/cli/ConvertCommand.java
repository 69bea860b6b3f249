package io.entrain.cli;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.conversion.Choice;
import io.entrain.conversion.Conversion;
import io.entrain.conversion.ConversionSettings;
import io.entrain.conversion.ConversionSettings.Window;
import io.entrain.conversion.RecordingNotes;
import io.entrain.conversion.RecordingSource;
import io.entrain.conversion.StimulatedTrials;
import io.entrain.files.SafeText;
import io.entrain.metrics.SmoothingKernel;
import io.entrain.metrics.SmoothingKernel.Shape;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Timing;
import io.entrain.recording.Stimulation;
import io.entrain.session.format.ReadingOptions;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Converts a recording to targets. */
@Command(
    name = "convert",
    description = {
      "Convert recorded spikes or rates to targets.",
      "SRC: an NWB, MATLAB, HDF5, JLD2, NumPy or CSV file, or a result of Kilosort, Phy, ALF (IBL), SpikeInterface, suite2p or CaImAn."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain convert session.nwb m1.h5 --align go_cue_time --window -1s:2s --by side",
      "  entrain convert phy-folder m1.h5 --trials trials.csv --keep-units 'rate > 1'",
      "  entrain fit my-network m1.h5"
    })
final class ConvertCommand extends BaseCommand {
  private static final int MAX_SHOWN = 10;

  @Parameters(paramLabel = "SRC", description = "The recording: a file or a folder.")
  private Path source;

  @Parameters(paramLabel = "OUT", description = "File to write, such as recording.h5, for 'entrain fit'.")
  private Path target;

  @Option(names = "--dry-run", description = "Only show what would be kept and dropped, and why.")
  private boolean dryRun;

  @ArgGroup(validate = false, heading = "%nTrials and units:%n")
  private Selection selection = new Selection();

  @ArgGroup(validate = false, heading = "%nRates:%n")
  private Rates rates = new Rates();

  @ArgGroup(validate = false, heading = "%nWhat the files do not say:%n")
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
        defaultValue = "start_time",
        description = "Column of the trials with the event that is time 0 (default: ${DEFAULT-VALUE}).")
    private String alignment = "start_time";

    @Option(
        names = "--window",
        paramLabel = "A:B",
        description = "Time window around the event, such as -1s:2s (default: from the event to the end of the shortest trial).")
    private @Nullable String window;

    @Option(
        names = "--by",
        paramLabel = "COLUMN",
        split = ",",
        description = "Columns of the trials. Trials with equal values are averaged to one task (default: all trials are one task).")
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
            + "(such as 'type == \"inh\"', or ids), from and to (such as cue+500ms). Networks learn what this did to the others.")
    private @Nullable Path stimulations;

    @Option(
        names = "--folds",
        paramLabel = "F",
        converter = OptionConverters.Positive.class,
        defaultValue = "1",
        description = "Divide the trials of each task into F parts for cross-validation; 'entrain init --fold' chooses one.")
    private int folds = 1;
  }

  /** Options for the computation of rates. */
  static final class Rates {
    @Option(
        names = "--bin",
        paramLabel = "T",
        converter = OptionConverters.Seconds.class,
        defaultValue = "20ms",
        description = "Time between two rates, which becomes learn_every (default: ${DEFAULT-VALUE}).")
    private double bin = 0.02;

    @Option(
        names = "--smooth",
        paramLabel = "K",
        defaultValue = "gauss:50ms",
        description = "Kernel: gauss:SD or only SD, box:WIDTH, exp:TAU (only the past) or none (default: ${DEFAULT-VALUE}).")
    private String smooth = "gauss:50ms";
  }

  @Override
  public Integer call() {
    new Job(this, screen()).run();
    return ExitCode.OK;
  }

  /** Converts with the given options. Separate from the command, because {@code --help} must not load classes of the engine. */
  private record Job(ConvertCommand given, Screen screen) {
    void run() {
      ConversionSettings settings = settings();
      String trials = given.selection.trials == null ? "" : given.selection.trials;
      int colon = new File(trials).exists() ? -1 : trials.lastIndexOf(":/");
      boolean named = colon > 1; // not that of C:/data
      Optional<Path> trialFile = Optional.of(named ? trials.substring(0, colon) : trials).filter(name -> !name.isEmpty()).map(Path::of);
      Optional<String> table = named ? Optional.of(trials.substring(colon + 1)) : Optional.empty();
      ReadingOptions options = ReadingArguments.Parser.options(given.reading, table);
      RecordingSource recording;
      Conversion conversion;
      try (ProgressDisplay progress = new ProgressDisplay(screen)) {
        recording = RecordingSource.read(given.source, trialFile, options, given.reading.hasTimeUnit(), progress);
        conversion = recording.convert(EntrainCommand.Version.signature(), settings, progress);
      }
      screen.line(recording.format() + " " + given.source);
      show(conversion);
      recording.notes().forEach(note -> screen.line("note: " + note));
      conversion.notes().forEach(note -> screen.line("note: " + note));
      showPartlyObserved(conversion.result().neurons());
      if (given.dryRun) {
        screen.line("nothing was written, because of --dry-run");
        return;
      }
      ProgressDisplay.during(screen, "writing", () -> {
        conversion.result().write(given.target);
        return RecordingNotes.of(conversion.result(), given.target);
      }).forEach(note -> screen.line("note: " + note));
      String fit = Screen.program() + " fit my-network " + SafeText.shellWord(given.target);
      screen.line("wrote " + given.target + "; to train a network on it: " + fit);
    }

    private ConversionSettings settings() {
      requirePositive("--bin", given.rates.bin);
      Selection selection = given.selection;
      return new ConversionSettings(
          selection.alignment, Optional.ofNullable(selection.window).map(Job::window), given.rates.bin, kernel(given.rates.smooth),
          Optional.ofNullable(selection.keptUnits), Optional.ofNullable(selection.keptTrials), selection.conditions, selection.folds,
          selection.stimulations == null ? List.of() : StimulatedTrials.read(selection.stimulations));
    }

    private static void requirePositive(String option, double value) {
      if (!(value > 0)) {
        throw new ConfigException(option + ": must be above 0");
      }
    }

    private static Window window(String text) {
      String[] ends = text.split(":", -1);
      if (ends.length != 2) {
        throw new ConfigException("--window " + text + ": must be beginning and end, such as -1s:2s");
      }
      return new Window(seconds("--window", ends[0]), seconds("--window", ends[1]));
    }

    private static SmoothingKernel kernel(String text) {
      if (text.equals("none")) {
        return SmoothingKernel.NONE;
      }
      String[] parts = (text.matches("[0-9.].*") ? "gauss:" + text : text).split(":", -1);
      for (Shape shape : Shape.values()) {
        if (parts.length == 2 && parts[0].equals(shape.name().toLowerCase(Locale.ROOT))) {
          double width = seconds("--smooth", parts[1]);
          requirePositive("--smooth " + text, width);
          return new SmoothingKernel(shape, width);
        }
      }
      throw new ConfigException("--smooth " + text + ": must be none, or gauss, box or exp with a time, such as gauss:50ms");
    }

    private static double seconds(String option, String text) {
      try {
        return new OptionConverters.Seconds().convert(text);
      } catch (TypeConversionException e) {
        throw new ConfigException(option + ": " + e.getMessage(), e);
      }
    }

    private void show(Conversion conversion) {
      show("units", conversion.unitChoice(), unit -> SafeText.printable(conversion.units().text("id", unit)));
      show("trials", conversion.trialChoice(), trial -> Integer.toString(trial + 1));
      ConvertedRecording result = conversion.result();
      TextTable table = new TextTable("task #", "trials", "mean rate (Hz)", "condition");
      for (int task = 0; task < result.rates().size(); task++) {
        double sum = 0;
        for (float rate : result.rates().get(task)) {
          sum += rate;
        }
        table.add(
            Integer.toString(task + 1), Integer.toString(conversion.trialsOfTask()[task]),
            String.format(Locale.ROOT, "%.2f", sum / result.rates().get(task).length), shown(result.tasks().get(task)));
      }
      table.lines().forEach(screen::line);
      Timing timing = result.timing();
      Stimulation.describe(result.stimulations(), timing.startS()).stream().map(SafeText::printable).forEach(screen::line);
      double endS = timing.startS() + timing.rows() * timing.binWidthS();
      screen.line(
          timing.rows() + " rows of " + rounded(1000 * timing.binWidthS()) + " ms, from " + rounded(timing.startS()) + " s to "
              + rounded(endS)
              + " s");
    }

    private void showPartlyObserved(AttributeTable neurons) {
      long partly = neurons.has("observed") ? Arrays.stream(neurons.numbers("observed")).filter(share -> share < 1).count() : 0;
      if (partly > 0) {
        screen.line(
            "note: " + partly + " units were not observed all the time; their rates are means over the trials in which they were, "
                + "but 'entrain compare' takes them as silent in the others; --keep-units 'observed == 1' leaves them out");
      }
    }

    private static String shown(String task) {
      return task.isEmpty() ? "" : SafeText.printable(task);
    }

    private static String rounded(double number) {
      return AttributeTable.cell(Math.rint(number * 1e6) / 1e6);
    }

    private void show(String what, Choice choice, IntFunction<String> name) {
      screen.line(what + ": " + choice.kept().length + " of " + choice.count() + " are used");
      for (Map.Entry<String, List<Integer>> reason : choice.dropped().entrySet()) {
        List<Integer> dropped = reason.getValue();
        screen.line("  " + dropped.size() + " dropped, " + reason.getKey() + ": " + SafeText.list(dropped, MAX_SHOWN, name::apply));
      }
    }
  }
}
