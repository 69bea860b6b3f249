package io.entrain.cluster.run;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.files.PortablePaths;
import io.entrain.files.SafeText;
import io.entrain.fit.FitSpec;
import io.entrain.provenance.InitSources;
import io.entrain.sweep.SweptParameter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Work that the cluster does in a data directory, as the command of the same name would. Values are written as on the command line, and
 * null stands for the default of the command. Files are named by their paths below the root. A job can be repeated with the same result,
 * which is how it recovers from the loss of its node.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Job.Init.class, name = "init"),
  @JsonSubTypes.Type(value = Job.Sweep.class, name = "sweep"),
  @JsonSubTypes.Type(value = Job.Fit.class, name = "fit"),
  @JsonSubTypes.Type(value = Job.CrossValidate.class, name = "cross-validate"),
  @JsonSubTypes.Type(value = Job.Test.class, name = "test"),
  @JsonSubTypes.Type(value = Job.Perturb.class, name = "perturb")
})
public sealed interface Job {
  /** Name of the command. */
  String command();

  /** Format of figures: pdf, svg or png. */
  @Nullable
  String format();

  /** The same job with other names for the files that it reads. */
  Job withFiles(UnaryOperator<String> rename);

  /** Whether the job creates its data directory if there is none. */
  default boolean createsDirectory() {
    return false;
  }

  /** Whether the job consists of independent networks, which the nodes take as tasks. */
  default boolean hasTasks() {
    return this instanceof Sweep || this instanceof CrossValidate;
  }

  /** The parameters that the job sets besides those in the files of its directory. Each element must be valid on its own. */
  default List<GivenSettings> settings() {
    return List.of(GivenSettings.NONE);
  }

  /**
   * {@code entrain init}.
   *
   * @param sources the options that say where targets, inputs and wiring come from, such as {@code --rates=rates.h5}
   * @param set parameters, each as a line of {@code entrain.conf}
   * @param binS time between two rows of tables with rates, s
   */
  record Init(List<String> sources, List<String> set, @Nullable String inputs, @Nullable Double binS) implements Job {
    /** @throws ConfigException if a source is not such an option */
    public Init {
      sources = sources == null ? List.of() : List.copyOf(sources);
      set = set == null ? List.of() : List.copyOf(set);
      try {
        InitSources _ = InitSources.ofLines(sources);
      } catch (IllegalArgumentException e) {
        throw new ConfigException("settings.job.sources: must be options of 'entrain init', such as --rates=FILE", e);
      }
    }

    @Override
    public String command() {
      return "init";
    }

    /** It draws no figures. */
    @Override
    public @Nullable String format() {
      return null;
    }

    @Override
    public Init withFiles(UnaryOperator<String> rename) {
      InitSources renamed = InitSources.ofLines(sources).withFiles(Path.of(""), file -> Path.of(rename.apply(PortablePaths.text(file))));
      return new Init(renamed.toLines(), set, inputs, binS);
    }

    @Override
    public boolean createsDirectory() {
      return true;
    }

    @Override
    public List<GivenSettings> settings() {
      return List.of(new GivenSettings("set", set));
    }
  }

  /**
   * {@code entrain sweep}.
   *
   * @param set for each parameter, its name and its values, such as {@code K = 50, 100}
   */
  record Sweep(List<String> set, @Nullable Integer seeds, @Nullable Integer loops, @Nullable Integer trials, @Nullable String format)
      implements Job {
    private static final int MAX_NETWORKS = 10_000;

    /** @throws ConfigException if a value is invalid, or there are too many networks */
    public Sweep {
      set = set == null ? List.of() : List.copyOf(set);
      requireAtLeast(1, "seeds", seeds);
      requireAtLeast(1, "loops", loops);
      requireAtLeast(2, "trials", trials);
      double networks = SweptParameter.ofOptions(set, null).stream().mapToDouble(parameter -> parameter.settings().size())
          .reduce(Objects.requireNonNullElse(seeds, 1), (product, values) -> product * values);
      if (networks > MAX_NETWORKS) {
        throw new ConfigException("settings.job: the sweep has %.0f networks: must have at most %d".formatted(networks, MAX_NETWORKS));
      }
    }

    @Override
    public String command() {
      return "sweep";
    }

    @Override
    public Sweep withFiles(UnaryOperator<String> rename) {
      return this;
    }

    @Override
    public List<GivenSettings> settings() {
      return Stream.concat(
          Stream.of(GivenSettings.NONE), SweptParameter.ofOptions(set, null).stream()
              .flatMap(parameter -> parameter.settings().stream()).map(setting -> new GivenSettings("set", List.of(setting.line()))))
          .toList();
    }
  }

  /** A job that fits networks to a recording, and may create its directory. In JSON, the options of the fits are fields of the job. */
  sealed interface OfRecording extends Job {
    String recording();

    FitSpec spec();

    @Override
    default boolean createsDirectory() {
      return true;
    }

    @Override
    default List<GivenSettings> settings() {
      return List.of(new GivenSettings("set", spec().set()));
    }
  }

  /** {@code entrain fit}. */
  record Fit(String recording, @JsonUnwrapped FitSpec spec, @Nullable String format) implements OfRecording {
    /**
     * @throws ConfigException if the recording is missing
     */
    public Fit {
      requireRecording(recording);
    }

    /** A fit with the default options. */
    public static Fit of(String recording) {
      return new Fit(recording, FitSpec.DEFAULT, null);
    }

    @Override
    public String command() {
      return "fit";
    }

    @Override
    public Fit withFiles(UnaryOperator<String> rename) {
      return new Fit(rename.apply(recording), spec, format);
    }
  }

  /** {@code entrain cross-validate}. */
  record CrossValidate(String recording, @JsonUnwrapped FitSpec spec, @Nullable Integer seeds) implements OfRecording {
    /**
     * @throws ConfigException if the recording is missing, or a number is out of range
     */
    public CrossValidate {
      requireRecording(recording);
      requireAtLeast(1, "seeds", seeds);
    }

    @Override
    public String command() {
      return "cross-validate";
    }

    /** It draws no figures. */
    @Override
    public @Nullable String format() {
      return null;
    }

    @Override
    public CrossValidate withFiles(UnaryOperator<String> rename) {
      return new CrossValidate(rename.apply(recording), spec, seeds);
    }
  }

  /** {@code entrain test} without a perturbation. */
  record Test(
      @Nullable Integer trials,
      @Nullable String neurons,
      @Nullable String restore,
      @Nullable String spikes,
      @Nullable String spikesFormat,
      boolean noPlot,
      @Nullable String format) implements Job {

    /**
     * @throws ConfigException if a number is out of range
     */
    public Test {
      requireAtLeast(1, "trials", trials);
    }

    @Override
    public String command() {
      return "test";
    }

    @Override
    public Test withFiles(UnaryOperator<String> rename) {
      return this;
    }
  }

  /**
   * {@code entrain perturb}.
   *
   * @param change one option with its value, such as {@code silence} with {@code 10%}; empty if there is a file of {@code perturbations}
   * @param spikes {@code all} keeps the spikes of the perturbed trials; null: none are kept
   */
  record Perturb(
      Map<String, String> change,
      @Nullable String perturbations,
      @Nullable String from,
      @Nullable String to,
      @Nullable Integer trials,
      int controls,
      @Nullable String restore,
      @Nullable String recording,
      boolean noPlot,
      @Nullable String format,
      @Nullable String spikes) implements Job {

    /**
     * @throws ConfigException if there is not exactly one change or file, or a number is out of range
     */
    public Perturb {
      change = Objects.requireNonNullElse(change, Map.of());
      if (change.size() + (perturbations == null ? 0 : 1) != 1 || change.values().stream().anyMatch(Objects::isNull)) {
        throw new ConfigException("settings.job: must have either one change, such as {\"silence\": \"10%\"}, or perturbations");
      }
      change = Map.copyOf(change);
      requireAtLeast(1, "trials", trials);
      requireAtLeast(0, "controls", controls);
      if (spikes != null && !spikes.equals("all")) {
        throw new ConfigException("settings.job.spikes = " + SafeText.quoted(spikes) + ": must be all, or absent");
      }
    }

    @Override
    public String command() {
      return "perturb";
    }

    /** The same job with the recording that its network has learned. */
    public Perturb withRecording(String file) {
      return new Perturb(change, perturbations, from, to, trials, controls, restore, file, noPlot, format, spikes);
    }

    @Override
    public Perturb withFiles(UnaryOperator<String> rename) {
      return new Perturb(
          change, perturbations == null ? null : rename.apply(perturbations), from, to, trials, controls, restore,
          recording == null ? null : rename.apply(recording), noPlot, format, spikes);
    }
  }

  private static void requireRecording(@Nullable String recording) {
    if (recording == null) {
      throw new ConfigException("settings.job.recording: is missing");
    }
  }

  private static void requireAtLeast(int min, String field, @Nullable Integer value) {
    ConfigException.requireAtLeast(min, "settings.job." + field, Objects.requireNonNullElse(value, min));
  }
}
