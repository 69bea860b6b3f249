package io.entrain.request;

import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** What a user asks a job for. The annotation {@link Command} of a subclass has its name and its help. */
public abstract sealed class Request extends OptionGroup
    permits AnalyseRequest, CompareRequest, ConvertRequest, ExportRequest, ImportRequest, InspectRequest, ReportRequest, ResultsRequest,
    RewireRequest, Submittable {
  static final String DEFAULT_CHECKPOINT = "the one that 'fit' has selected, unless the network was trained since; otherwise the latest";
  static final String SIGNALS_HELP = "With --save-in: give all trials this signal in place of the recorded one. Its times count from the "
      + "event that trials are aligned to. Can be repeated.";

  public static final String DEFAULT_FORMAT = "pdf";
  public static final String FORMAT_HELP = "Format of figures: pdf, svg or png (default: ${DEFAULT-VALUE}).";
  public static final String SET_HELP = "Set a parameter, as a last line of entrain.conf would do it: --set \"K = 100\". Can be repeated.";
  public static final String INTERRUPTED_HELP = "130:interrupted; the last complete checkpoint is kept";
  public static final String ENDED_EARLY_HELP = "143:ended by SIGTERM before training started";

  /** The requests that extend a sealed class, with their defaults. */
  public static <T extends Request> List<T> all(Class<T> kind) {
    List<T> requests = new ArrayList<>();
    for (Class<?> type : kind.getPermittedSubclasses()) {
      Class<? extends T> subclass = type.asSubclass(kind);
      requests.addAll(type.isSealed() ? all(subclass) : List.of(create(subclass)));
    }
    return requests;
  }

  /** A request with its defaults. */
  public static <T extends Request> T create(Class<T> type) {
    return RequestOption.create(type);
  }

  /** The name of the command. */
  public final String command() {
    return getClass().getAnnotation(Command.class).name();
  }

  /** The directory that this request makes. Commands and submitted jobs take turns for it, so that the later one finds it complete. */
  public final Optional<Path> directoryToMake() {
    return Optional.ofNullable(switch (this) {
      case SweepRequest sweep -> sweep.directory.resolve(SweepRequest.FOLDER);
      case Submittable job when job.createsDirectory() -> job.directory;
      case RewireRequest rewire -> rewire.directory;
      case ImportRequest imported -> imported.directory;
      default -> null;
    });
  }

  /** The format of the figures that are to be drawn; null: none. */
  public @Nullable String figureFormat() {
    return null;
  }

  /**
   * Refuses what is wrong whatever the files contain.
   *
   * @throws ConfigException if a value is missing or invalid, or if values contradict each other
   */
  public final void check() {
    RequestOption.of(getClass()).forEach(option -> option.check(this));
    checkTogether();
  }

  /** The rules that the declarations of single options do not have. */
  void checkTogether() {}

  /** Stored results are always those of the recorded signals. */
  static void requireFolder(List<String> signals, @Nullable Path saveIn) {
    if (!signals.isEmpty() && saveIn == null) {
      throw new ConfigException("`signals`: needs `save_in`, because the stored results of a network are those of its recorded signals");
    }
  }
}
