package io.entrain.cli.option;

import io.entrain.cli.output.Screen;
import io.entrain.cluster.run.RunOptions;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.request.OptionConverters;
import io.entrain.request.Request;
import io.entrain.request.Section;
import io.entrain.request.TrainingChoices;
import io.entrain.training.NetworkTrainer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that several commands have in common. */
public final class SharedOptions {
  private static final String PROGRESS = "With --output json: also print objects with the field 'progress' from time to time.";

  private SharedOptions() {}

  /**
   * The options of a run. This is no method of {@link Training}, because picocli loads the return types of all methods for the help.
   *
   * @param initTasks number of tasks for which the nodes initialise the data directory if necessary; 0: it must be initialised already
   */
  public static RunOptions runOptions(Training given, int initTasks) {
    if (given.until != null && (given.loops != null || given.restore != null)) {
      throw new ConfigException(
          "--until %d: cannot be combined with --nloops or --restore, because training continues from the latest checkpoint up to this loop"
              .formatted(given.until));
    }
    int loops = given.until != null ? given.until : Objects.requireNonNullElse(given.loops, 1);
    return new RunOptions(RunOptions.training(given, loops), initTasks, given.until != null);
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

  /** The options of {@code train} and {@code submit}. In the control API, {@code total} takes the place of {@code --until}. */
  public static final class Training extends TrainingChoices {
    @Section(Section.MAIN)
    @Option(
        names = "--until",
        paramLabel = "L",
        converter = OptionConverters.Positive.class,
        description = "Train up to loop L, from the latest checkpoint if there is one. The same command starts and continues a training, "
            + "and does nothing when it is complete.")
    private @Nullable Integer until;
  }
}
