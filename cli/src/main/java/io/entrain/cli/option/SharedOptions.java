package io.entrain.cli.option;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.cli.output.Screen;
import io.entrain.cluster.run.RunOptions;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.request.OptionConverters;
import io.entrain.request.Request;
import io.entrain.request.Section;
import io.entrain.training.NetworkTrainer;
import io.entrain.training.TrainOptions;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that several commands have in common. */
public final class SharedOptions {
  private static final String PROGRESS = "With --output json: also print objects with the field 'progress' from time to time.";

  private SharedOptions() {}

  /**
   * The options of a run.
   *
   * @param initTasks number of tasks for which the nodes initialise the data directory if necessary; 0: it must be initialised already
   */
  public static RunOptions runOptions(Training given, int initTasks) {
    if (given.until != null && (given.loops != null || given.restore != null)) {
      throw new ConfigException(
          "--until %d: cannot be combined with --nloops or --restore, because training continues from the latest checkpoint up to this loop"
              .formatted(given.until));
    }
    return new RunOptions(trainOptions(given), initTasks, given.until != null);
  }

  private static TrainOptions trainOptions(Training given) {
    return new TrainOptions(
        given.until != null ? given.until : given.loops != null ? given.loops : 1,
        given.correlationInterval,
        given.saveBest,
        RestorePoint.ofOption(given.restore),
        given.checkpointEvery,
        given.checkpointLoops,
        TrainOptions.ValidationInterval.of(given.validateEvery, given.validateTrials),
        TrainOptions.Patience.of(given.patience, given.minLoops, given.minGain));
  }

  /** The option for the number of threads. */
  public static final class Threads {
    @Section("Hardware")
    @Option(
        names = {"-t", "--threads"},
        paramLabel = "N",
        converter = OptionConverters.Positive.class,
        description = "Number of compute threads (default: one per processor, fewer for a small network). Does not change results.")
    private @Nullable Integer threads;

    /** Null if the option is not given. */
    @Nullable
    public Integer given() {
      return threads;
    }

    /** Number of threads for independent pieces of work. */
    public int count() {
      return threads == null ? Runtime.getRuntime().availableProcessors() : threads;
    }

    /** Number of threads for simulating one network of this size in lockstep. */
    public int count(int neurons) {
      return threads == null ? NetworkTrainer.usefulThreads(neurons) : threads;
    }
  }

  /** The option for parameters besides those in {@code entrain.conf}. */
  public static final class Settings {
    private static final String SET = "--set";

    @Option(
        names = SET,
        paramLabel = "KEY=VALUE",
        description = Request.SET_HELP)
    private List<String> lines = List.of();

    public GivenSettings given() {
      return new GivenSettings(SET, lines);
    }
  }

  /** The options that say in which form a job is shown. */
  public interface ScreenChoice {
    boolean json();

    Screen screen(BaseCommand command);
  }

  /** The option for results that programs can read. */
  public static class Output {
    /** Format of standard output. */
    enum Format {
      TEXT,
      JSON
    }

    @Option(
        names = {"-o", "--output"},
        paramLabel = "FORMAT",
        defaultValue = "text",
        description = "Output format: text or json, with one object a line (default: ${DEFAULT-VALUE}).")
    private Format format;

    public boolean json() {
      return format == Format.JSON;
    }
  }

  /** The options for output of commands that take long before they print anything. */
  public static final class OutputWithProgress extends Output implements ScreenChoice {
    @Option(names = "--progress", description = PROGRESS)
    private boolean progress;

    @Override
    public Screen screen(BaseCommand command) {
      return command.screen(json()).withProgressAsJson(progress);
    }
  }

  /** The options for output of commands that also have a brief result. */
  public static final class BriefOutput implements ScreenChoice {
    @Option(
        names = {"-o", "--output"},
        paramLabel = "FORMAT",
        description = "Output format: brief, which fits on one screen and leaves the details to a log in DIR; text; or json, with one "
            + "object a line (default: brief in a terminal, otherwise text).")
    private Screen.@Nullable Form form;

    @Option(names = "--progress", description = PROGRESS)
    private boolean progress;

    @Override
    public boolean json() {
      return form == Screen.Form.JSON;
    }

    @Override
    public Screen screen(BaseCommand command) {
      return command.screen(form).withProgressAsJson(progress);
    }
  }

  /** The option for the format of figures. It is a string, so that {@code --help} does not load the plotting classes. */
  public static final class Figures {
    @Option(
        names = "--format",
        paramLabel = "F",
        defaultValue = Request.DEFAULT_FORMAT,
        description = Request.FORMAT_HELP)
    private String name;

    public String name() {
      return name;
    }
  }

  /** Training options that {@code train} and {@code submit} have in common. */
  public static final class Training {
    @Section(Section.MAIN)
    @Option(
        names = {"-n", "--nloops"},
        paramLabel = "N",
        converter = OptionConverters.Positive.class,
        description = "Number of loops to train (default: 1).")
    private @Nullable Integer loops;

    @Option(
        names = "--until",
        paramLabel = "L",
        converter = OptionConverters.Positive.class,
        description = "Train up to loop L, from the latest checkpoint if there is one. The same command starts and continues a training, "
            + "and does nothing when it is complete.")
    private @Nullable Integer until;

    @Section("What is measured and shown")
    @Option(
        names = {"-c", "--correlation-interval"},
        paramLabel = "C",
        converter = OptionConverters.Positive.class,
        defaultValue = "1",
        description = "Measure the correlation in every C-th loop of each condition (default: ${DEFAULT-VALUE}).")
    private int correlationInterval;

    @Section("Checkpoints")
    @Option(
        names = {"-s", "--save-best"},
        description = "Also keep the checkpoint with the highest correlation (with several conditions: their mean). With "
            + "--validate-every, the explained variance in validation trials counts.")
    private boolean saveBest;

    @Option(
        names = {"-r", "--restore"},
        paramLabel = "R",
        converter = OptionConverters.Checkpoint.class,
        description = "Continue from the checkpoint of loop R, 'best' or 'latest' (default: start with the initial weights).")
    private @Nullable String restore;

    @Option(
        names = "--checkpoint-every",
        paramLabel = "T",
        defaultValue = TrainOptions.CHECKPOINT_MINUTES + "m",
        converter = OptionConverters.Time.class,
        description = "Time between checkpoints, such as 30s, 5m, 2h (default: ${DEFAULT-VALUE}).")
    private Duration checkpointEvery;

    @Option(
        names = "--checkpoint-loops",
        paramLabel = "C",
        converter = OptionConverters.NotNegative.class,
        defaultValue = "0",
        description = "Also save a checkpoint every C loops (default: only by time).")
    private int checkpointLoops;

    @Section("What is measured and shown")
    @Option(
        names = "--validate-every",
        paramLabel = "C",
        converter = OptionConverters.NotNegative.class,
        defaultValue = "0",
        description = "After every C-th loop, simulate with frozen weights and compare with the targets (default: never). Does not "
            + "change what is learned.")
    private int validateEvery;

    @Option(
        names = "--validate-trials",
        paramLabel = "M",
        converter = OptionConverters.Positive.class,
        defaultValue = "" + TrainOptions.VALIDATION_TRIALS,
        description = "Number of these trials, for each condition (default: ${DEFAULT-VALUE}).")
    private int validateTrials;

    @Section("Early stopping")
    @Option(
        names = "--patience",
        paramLabel = "N",
        converter = OptionConverters.NotNegative.class,
        defaultValue = "0",
        description = "End training when the network has not become better for N loops (default: train all loops), by the measure with "
            + "which --save-best chooses.")
    private int patience;

    @Option(
        names = "--min-loops",
        paramLabel = "L",
        converter = OptionConverters.NotNegative.class,
        defaultValue = "0",
        description = "With --patience: do not end before loop L.")
    private int minLoops;

    @Option(
        names = "--min-gain",
        paramLabel = "G",
        defaultValue = "0",
        description = "With --patience: the network has become better only if the measure has grown by more than G, such as 0.005 "
            + "(default: any gain counts).")
    private double minGain;
  }
}
