package io.entrain.job;

import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.StoredFolds;
import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.config.expression.Condition;
import io.entrain.config.loading.GivenSettings;
import io.entrain.files.Json;
import io.entrain.files.Sha256;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.rates.GivenRates;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.CurrentTable;
import io.entrain.recordings.FeedForwardSource;
import io.entrain.recordings.TableFile;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.TargetSource.Activity;
import io.entrain.recordings.TargetSource.Rows;
import io.entrain.recordings.TargetSource.Sigma;
import io.entrain.recordings.TargetSource.TimeAxis;
import io.entrain.recordings.synapse.EdgeFile;
import io.entrain.recordings.synapse.SynapseSource;
import io.entrain.request.InitSources;
import io.entrain.request.OptionGroup;
import io.entrain.result.provenance.Provenance;
import io.entrain.training.experiment.NeuronChoice;
import io.entrain.training.experiment.StimulusFile;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.initialisation.WiringOptions;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the sources of an initialisation, and converts them to the options of the engine. */
public final class SourceResolver {
  private final InitSources sources;

  private SourceResolver(InitSources sources) {
    this.sources = sources;
  }

  /**
   * Returns the options for one thread, and reads the files with synapses.
   *
   * @throws ConfigException if a value is invalid, or values contradict each other
   */
  public static InitOptions resolve(InitSources sources) {
    SourceResolver resolver = new SourceResolver(sources);
    if (sources.embed) {
      resolver.requireEmbeddable();
    }
    InitOptions options = new InitOptions(
        Objects.requireNonNullElse(sources.tasks, resolver.chosenTasks().size()), resolver.targets(), resolver.feedForwardRates(), 1,
        sources.stimulusLimit == null ? StimulusFile.MAX_STORED_BYTES : (long) sources.stimulusLimit << 30,
        new NeuronChoice(Optional.ofNullable(sources.trainOnly), Optional.ofNullable(sources.holdOutNeurons), sources.embed),
        new WiringOptions(
            SynapseSource.of("wiring", sources.wiring, sources.wiringColumns, sources.wiringAxes).map(EdgeFile::read),
            SynapseSource.of("static_wiring", sources.staticWiring, sources.staticWiringColumns, sources.staticWiringAxes)
                .map(EdgeFile::read),
            Optional.ofNullable(sources.excitatory), Optional.ofNullable(sources.connect)),
        GivenSettings.NONE);
    return sources.stimulus == null ? options : options.with(CurrentTable.read(sources.stimulus));
  }

  /** Tells sources of rates from others by their content, wherever their files are, and also if a recording was converted again. */
  static String fingerprint(InitSources sources) {
    RateTable rates = GivenRates.read(Objects.requireNonNull(new SourceResolver(sources).targets()), 1).table();
    InitSources others = OptionGroup.copy(sources);
    others.rates = List.of();
    List<String> flags = others.withFiles(Path.of(""), file -> Path.of(Provenance.Recording.of(file).sha256())).flags();
    return Sha256.fingerprint(flags + " " + rates.neurons() + " " + Sha256.fingerprint(rates.stored()));
  }

  private void requireEmbeddable() {
    refuse("`embed`", sources.rates.isEmpty(), "applies to firing rates, but `rates` names no file");
    String rule = "cannot be combined with `embed`, which chooses neurons and currents itself";
    refuse("`neuron_map`", sources.neuronMap != null, rule);
    refuse("`excitatory`", sources.excitatory != null, rule);
    refuse("`sigma`", sources.sigma != null, rule);
    refuse("`keep_external_input`", sources.keepExternalInput, rule);
  }

  /** Refuses sources that choose what a method chooses itself, a fold whose activity is also in the others, and signals to be embedded. */
  static void requireSupported(InitSources sources, FitMethod method) {
    method.requireSupportedSources(Json.of(sources).propertyStream().map(Map.Entry::getKey).toList());
    sources.targetFiles().stream().map(RecordingFile::new).filter(file -> file.sessionIfConverted().isPresent()).forEach(file -> {
      if (sources.embed && !FitMethod.learnsMeanResponsesOf(file.session())) {
        throw new ConfigException(
            file + ": has signals, but an embedding learns only the mean rates of each condition. Convert the recording without "
                + "`signals` to embed these, or learn the signals with 'entrain fit'");
      }
      StoredFolds.requireSeparate(file, sources.heldOutFold().orElse(0), true);
    });
  }

  private @Nullable FeedForwardSource feedForwardRates() {
    return sources.feedforwardRates.isEmpty()
        ? null
        : new FeedForwardSource(
            names("`feedforward_rates`", sources.feedforwardRates).stream().map(SourceResolver::tableFile).toList(),
            Optional.ofNullable(sources.timeAxis).map(SourceResolver::timeAxis),
            Optional.ofNullable(sources.rows).map(SourceResolver::rows));
  }

  /** A file, optionally with a dataset. The colon in {@code C:/data/rates.h5} belongs to the file. */
  private static TableFile tableFile(String text) {
    if (new File(text).exists() || !DatasetReference.isMeantBy(text.substring(Math.min(2, text.length())))) {
      return new TableFile(Path.of(text), Optional.empty());
    }
    DatasetReference reference = DatasetReference.parse(text);
    return new TableFile(reference.file(), Optional.of(reference.dataset()));
  }

  private @Nullable TargetSource targets() {
    boolean currents = !sources.targets.isEmpty();
    boolean rates = !sources.rates.isEmpty();
    if (currents && rates) {
      throw new ConfigException("`targets` and `rates`: only one of them can be given");
    }
    if (!currents && !rates) {
      requireNothingElse();
      return null;
    }
    if (currents) {
      requireNothingForRates();
    }
    refuse("`fold`", sources.fold != null && sources.dataset != null, "cannot be combined with `dataset`");
    return new TargetSource(
        rates ? new Activity.Rates(sigma(sources.sigma), !sources.keepExternalInput) : new Activity.Currents(),
        (rates ? names("`rates`", sources.rates) : names("`targets`", sources.targets)).stream().map(Path::of).toList(),
        Optional.ofNullable(sources.fold).map(ConvertedRecording::fold).or(() -> Optional.ofNullable(sources.dataset)),
        Optional.ofNullable(sources.timeAxis).map(SourceResolver::timeAxis),
        Optional.ofNullable(sources.rows).map(SourceResolver::rows),
        Optional.ofNullable(sources.neuronMap).map(DatasetReference::parse),
        chosenTasks());
  }

  /** The tasks to learn, from 0; empty: all. Without files, only their number counts. */
  private List<Integer> chosenTasks() {
    String text = sources.itasks;
    if (text == null) {
      return List.of();
    }
    List<String> numbers = List.of(text.split(",", -1));
    refuse(
        "`itasks` " + text, !numbers.stream().allMatch(number -> number.matches("[1-9]\\d{0,8}")),
        "must be conditions counted from 1, such as 3,1");
    refuse(
        "`itasks`", !sources.feedforwardRates.isEmpty(),
        "cannot be combined with `feedforward_rates`; give a file for each condition instead");
    refuse(
        "`itasks`", sources.targetFiles().stream().anyMatch(file -> ConvertedRecording.session(file).isPresent()),
        "does not apply to a converted recording; choose its conditions when you convert it, with `keep_trials`");
    return numbers.stream().map(number -> Integer.parseInt(number) - 1).toList();
  }

  private static List<String> names(String option, List<String> given) {
    List<String> names = InitSources.split(given, Path.of(""));
    refuse(option, names.isEmpty() || names.contains(""), "needs the name of a file");
    return names;
  }

  private void requireNothingElse() {
    String rule = "applies to target files, but neither `targets` nor `rates` names one";
    refuse("`dataset`", sources.dataset != null, rule);
    if (sources.feedforwardRates.isEmpty()) {
      refuse("`time_axis`", sources.timeAxis != null, rule);
      refuse("`rows`", sources.rows != null, rule);
    }
    refuse("`neuron_map`", sources.neuronMap != null, rule);
    refuse("`fold`", sources.fold != null, rule);
    refuse("`train_only`", sources.trainOnly != null, rule);
    refuse("`hold_out_neurons`", sources.holdOutNeurons != null, rule);
    refuse("`sigma`", sources.sigma != null, rule);
    refuse("`keep_external_input`", sources.keepExternalInput, rule);
  }

  private void requireNothingForRates() {
    String rule = "applies to firing rates, but `targets` names files of currents; use `rates` for rates";
    refuse("`sigma`", sources.sigma != null, rule);
    refuse("`keep_external_input`", sources.keepExternalInput, rule);
  }

  private static void refuse(String option, boolean given, String rule) {
    if (given) {
      throw new ConfigException(option + ": " + rule);
    }
  }

  private static TimeAxis timeAxis(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "first" -> TimeAxis.FIRST;
      case "last" -> TimeAxis.LAST;
      default -> throw new ConfigException("`time_axis` " + text + ": must be first or last");
    };
  }

  private static Rows rows(String text) {
    if (text.matches("\\d{1,9}:\\d{1,9}")) {
      String[] ends = text.split(":");
      int first = Integer.parseInt(ends[0]);
      int last = Integer.parseInt(ends[1]);
      if (first <= last) {
        return new Rows(first, last);
      }
    }
    throw new ConfigException("`rows` " + text + ": must be first and last row, counted from 0, such as 0:99");
  }

  private static Sigma sigma(@Nullable String text) {
    if (text == null) {
      return new Sigma.Measured();
    }
    if (DatasetReference.isMeantBy(text)) {
      return new Sigma.PerColumn(DatasetReference.parse(text));
    }
    double value = Condition.number(text);
    if (!(value >= 0 && Double.isFinite(value))) {
      throw new ConfigException("`sigma` " + text + ": must be a number of at least 0, or a dataset such as file.h5:/sigma");
    }
    return new Sigma.Given(value);
  }
}
