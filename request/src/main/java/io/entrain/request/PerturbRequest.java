package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.entrain.config.ConfigException;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the effect of a perturbation in a network, and says what the recording determines of it. */
@Command(
    name = "perturb",
    description = {
      "Silence or drive neurons, or cut synapses, and measure the effect.",
      "If DIR is that of a cross-validation, each of its fits is perturbed."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain perturb my-network --silence \"area == 'ALM'\" --from 0.2s --to 0.6s",
      "  entrain perturb my-network --drive \"type == 'inh': 0.2\" --from go-100ms --to go",
      "  entrain perturb my-network --silence \"area == 'ALM'\" --each"
    })
public final class PerturbRequest extends Submittable {
  public static final int DEFAULT_TRIALS = 20;

  @Mixin
  public Change change = new Change();

  /** What is changed. Only one of the options can be given. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static final class Change extends OptionGroup {
    @Section(Section.MAIN)
    @Option(
        names = "--silence",
        paramLabel = "EXPR",
        description = "Show the effect of silencing neurons, such as \"area == 'ALM'\", \"neuron <= 100\" or 10%%. Columns are those of "
            + "neurons.csv, and neuron, excitatory, feedforward.")
    public @Nullable String silence;

    @Option(
        names = "--drive",
        paramLabel = "EXPR:CURRENT",
        description = "Show the effect of a current into neurons, such as \"area == 'ALM': 0.2\"; the threshold is 1.")
    public @Nullable String drive;

    @Option(
        names = "--cut",
        paramLabel = "EXPR",
        description = "Show the effect of switching synapses off, such as \"from.area == 'TH' && to.area == 'ALM'\".")
    public @Nullable String cut;

    @Section("Other events and conditions")
    @Option(
        names = "--shift",
        paramLabel = "EVENT:TIME",
        description = "Show the effect of an event that comes later or earlier than in the training trials, such as \"go: 300ms\" or "
            + "\"go: -200ms\".")
    public @Nullable String shift;

    @Option(
        names = "--strength",
        paramLabel = "EVENT:SHARE",
        description = "Show the effect of a weaker event, such as \"cue: 50%%\", or of leaving it out: \"cue: 0%%\".")
    public @Nullable String strength;

    @Option(
        names = "--mix",
        paramLabel = "CONDITION:SHARE,...",
        description = "Show what the network does in a condition between those it has learned, such as \"left: 75%%, right: 25%%\".")
    public @Nullable String mix;

    /** The values of the options that are given, by their names. */
    public Map<String, String> given() {
      return Json.of(this).propertyStream().collect(Collectors.toMap(Map.Entry::getKey, option -> option.getValue().asText()));
    }
  }

  @Section(Section.MAIN)
  @Option(
      names = "--each",
      description = "Silence or drive each of the chosen neurons by itself, and give the matrix of their effects on all units.")
  public boolean each;

  @Option(
      names = "--recording",
      paramLabel = "FILE",
      description = "The converted recording that the network has learned, if it was moved. The ranges need it.")
  public @Nullable Path recording;

  @Option(
      names = {"-r", "--restore"},
      paramLabel = "R",
      converter = OptionConverters.Checkpoint.class,
      description = "Checkpoint to perturb: loop R, 'best' or 'latest' (default: " + DEFAULT_CHECKPOINT + ").")
  public @Nullable String restore;

  @Section(Section.MAIN)
  @Option(
      names = "--from",
      paramLabel = "T",
      description = "Begin to silence or drive at this time, with a unit: 0.2s after the event that the recorded trials are aligned to, or "
          + "go-100ms. Without recorded trials, 0 is the end of the stimulus (default: with the trial).")
  public @Nullable String from;

  @Option(names = "--to", paramLabel = "T", description = "End it at this time (default: with the trial).")
  public @Nullable String to;

  @Option(
      names = "--drive-pattern",
      paramLabel = "FILE",
      description = "Multiply the current of --drive by an array (NumPy, HDF5, CSV) with a column for each driven neuron, or one for "
          + "all. Its rows divide the time from --from (default: the beginning of the learned window) to --to evenly.")
  public @Nullable Path drivePattern;

  @Section("Trials and controls")
  @Option(
      names = {"-n", "--ntrials"},
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Number of pairs of trials of each condition (default: " + DEFAULT_TRIALS
          + "; for a task, one for each of its inputs, unless --each takes the held-out ones).")
  public @Nullable Integer trials;

  @Option(
      names = "--controls",
      paramLabel = "N",
      converter = OptionConverters.NotNegative.class,
      description = "Do the same to N random sets of other neurons, of the same size and mean rate (default: ${DEFAULT-VALUE}).")
  public int controls;

  @Option(
      names = "--perturbations",
      paramLabel = "FILE",
      description = "Test several of these, one for each row of a CSV file with the columns name, silence, drive, cut, from, to, "
          + "shift, strength, mix.")
  public @Nullable Path perturbations;

  @Option(names = "--seed", paramLabel = "N", description = "With --save-in: simulate other trials, with this seed for their noise.")
  public @Nullable Long seed;

  @JsonIgnore
  @Option(names = "--signals", paramLabel = "NAME=FILE", description = SIGNALS_HELP)
  public List<String> signals = List.of();

  @Mixin
  @JsonUnwrapped
  public TaskOptions task = new TaskOptions();

  @Section("Files")
  @Option(names = "--spikes", paramLabel = "all", description = "Keep the spikes of all neurons in the perturbed trials.")
  public @Nullable String spikes;

  @Option(
      names = "--spikes-format", paramLabel = "F",
      description = "Format of their file: sonata (HDF5), npz (NumPy) or nwb (default: ${DEFAULT-VALUE}).")
  public String spikesFormat = TestRequest.DEFAULT_SPIKES_FORMAT;

  @Mixin
  @JsonUnwrapped
  public IntracellularOptions intracellular = new IntracellularOptions();

  @JsonIgnore
  @Option(names = "--save-in", paramLabel = "FOLDER", description = "Write the results there, without figures, and keep those of DIR.")
  public @Nullable Path saveIn;

  @Option(names = "--no-plot", description = "Draw no figure, and write no tables of single neurons.")
  public boolean noPlot;

  @Option(names = "--format", paramLabel = "F", description = FORMAT_HELP)
  public String format = DEFAULT_FORMAT;

  @Override
  public @Nullable String figureFormat() {
    return noPlot || saveIn != null ? null : format;
  }

  @Override
  void checkTogether() {
    task.check(signals);
    requireFolder(signals, saveIn);
    int changes = change.given().size() + (perturbations == null ? 0 : 1);
    String options = RequestOption.of(Change.class).stream().map(option -> "`" + option.name() + "`").collect(Collectors.joining(", "));
    if (changes == 0) {
      throw new ConfigException("a perturbation is missing: give " + options + " or `perturbations`");
    } else if (changes > 1) {
      throw new ConfigException(options + ", `perturbations`: only one can be given; the file can contain several");
    } else if (perturbations != null && (from != null || to != null)) {
      throw new ConfigException("`from`, `to`: the file of `perturbations` has columns for them");
    } else if (spikes != null && !spikes.equals("all")) {
      throw new ConfigException(
          "`spikes` " + SafeText.printable(spikes) + ": must be all, because the results of a perturbation contain all neurons");
    } else if (seed != null && saveIn == null) {
      throw new ConfigException("`seed` " + seed + ": needs `save_in`, because all stored perturbations have the same trials");
    }
    if (each) {
      checkScreen();
    }
  }

  private void checkScreen() {
    if (change.silence == null && change.drive == null) {
      throw new ConfigException("`each`: needs `silence` or `drive`, whose neurons take turns");
    } else if (controls > 0) {
      throw new ConfigException("`controls`: cannot be combined with `each`; the other neurons of a screen are the controls of each one");
    } else if (spikes != null || intracellular.record != null) {
      throw new ConfigException(
          "`spikes`, `record`: cannot be combined with `each`, which keeps no trials; perturb a single neuron for them");
    } else if (recording != null) {
      throw new ConfigException("`recording`: cannot be combined with `each`, because a screen gives no ranges in the brain");
    } else if (task.wanted != null || task.choiceWindow != null) {
      throw new ConfigException("`wanted`, `choice_window`: cannot be combined with `each`, which measures only rates; use a scan");
    }
  }
}
