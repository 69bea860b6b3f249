package io.entrain.training.experiment;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.files.AtomicFile;
import io.entrain.files.AtomicFileSet;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.hdf5.NumericDataset;
import io.entrain.input.SparseRates;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.Stimulation;
import io.entrain.training.metrics.ScoredTasks;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The files that {@code init} writes to a data directory and later commands read. They are HDF5 files, named as in TrainSpikingNet. Each
 * contains the digest of the parameters that it was computed with, and cannot be used with other parameters.
 *
 * <p>The manual lists the datasets that users read. The other files have these, for N neurons:
 *
 * <p>{@code wpPenalty.h5}: {@code wpPenaltyIndex} and {@code wpPenaltyValues} are rows with the columns and values of the upper triangle of
 * each penalty. The attribute {@code feedforward_factor} multiplies {@code penlamFF}. {@code wpUncorrected.h5} has the same datasets, and
 * {@code wpWeightIn}.
 *
 * <p>{@code X_trial.h5}: {@code loadings} (N, 8), {@code private} and {@code group} (N). Neurons of a group share their factors. Without
 * the attributes {@code tau_ms} and {@code constant_share}, the currents are constant within a trial. {@code recorded-variability.h5}:
 * {@code loadings} (N, 8), and {@code mean}, {@code variance}, {@code session} and {@code fano} (N).
 *
 * <p>{@code transfer.h5}: {@code current} and {@code rate} (N, points), in Hz and filled up with NaN, and the attribute {@code
 * dead_time_ms}.
 *
 * <p>{@code stimulation.h5} and {@code signals.h5} have the groups of a converted recording, but {@code signals/trial} has the conditions.
 * The latter also has the targets {@code utarg}, unless a teacher has given the weights, and the {@code code} of the input neurons.
 *
 * <p>{@code readout.h5}: {@code description} has the name, channels and rule of choice as JSON, and {@code times} those of the outputs, in
 * ms after {@code stim_off}. A task has {@code readout_weights} (N, channels) for spike traces in 1/ms, which decay with the attribute
 * {@code tau_ms}, and {@code constants} (channels). A decoder has {@code readout_weights} (sets, units, channels) for spike counts, {@code
 * constants} (times, channels), and {@code windows}, each with the index of a time and of a set, and its beginning and end in ms. {@code
 * wanted} (trials, times, channels) and {@code wanted_task} describe the stored trials, and {@code held_out} (rows, 3) has the scores of a
 * decoder, their errors, and chance.
 *
 * <p>{@code given-NAME.h5} has an array as {@code table}, or synapses as {@code from}, {@code to} and {@code weight}. With {@code shape},
 * these are the elements of a matrix of this size.
 */
public final class ExperimentFiles {
  static final String STATIC_INDEX = "w0Index.h5";
  static final String STATIC_WEIGHTS = "w0Weights.h5";
  static final String PLASTIC_INDEX = "wpIndexIn.h5";
  static final String PLASTIC_WEIGHTS = "wpWeightIn.h5";
  public static final String CHANGE_PENALTY = "wpPenalty.h5";
  public static final String STIMULUS = "X_stim.h5";
  public static final String TARGETS = "utarg.h5";
  public static final String RATES = "rates.h5";
  static final String TRANSFER = "transfer.h5";
  static final String FEED_FORWARD_RATES = "rateX.h5";
  static final String STIMULATIONS = ScoredTasks.STIMULATIONS_FILE;
  static final String SIGNALS = ScoredTasks.SIGNALS_FILE;
  public static final String READOUT = "readout.h5";
  public static final String TRIAL_CURRENTS = "X_trial.h5";
  public static final String RECORDED_VARIABILITY = "recorded-variability.h5";
  static final String INITIAL = "init.h5";
  static final String PARAMETERS = ParameterSnapshot.FILE_NAME;

  /** The options of the command that has initialised the directory. */
  public static final String OPTIONS = "init-options.txt";

  /** What the directory was made from, and how. */
  public static final String PROVENANCE = "provenance.json";

  /** The score of a network that has learned a task, and the trials and losses behind it. */
  public static final String TASK = "task.json";
  public static final String TASK_TRIALS = "task.h5";

  /** All files that an initialisation can consist of. Some are optional. */
  static final Set<String> ALL =
      Set.of(
          STATIC_INDEX, STATIC_WEIGHTS, PLASTIC_INDEX, PLASTIC_WEIGHTS, CHANGE_PENALTY, STIMULUS, TARGETS, RATES, FEED_FORWARD_RATES,
          STIMULATIONS, TRIAL_CURRENTS, RECORDED_VARIABILITY, TRANSFER, SIGNALS, READOUT, INITIAL, PARAMETERS,
          StartingCouplingsFile.NAME, NeuronAttributes.FILE, ColumnOrigins.FILE, GivenSettings.FILE_NAME, OPTIONS,
          TASK, TASK_TRIALS, PROVENANCE);

  /** Dataset with the group of each neuron, and its attribute. */
  static final String GROUP = "wpIndexIn/group";

  private static final String COVARIANCES = "covariances";
  static final String DRAWN_TASKS = "drawn_tasks";

  /** Dataset with the numbers of the excitatory neurons, from 0. Absent if they are the first ones. */
  private static final String EXCITATORY = "excitatory";

  private final Path directory;
  private final ExperimentConfig config;
  final FileHeader header;

  ExperimentFiles(Path directory, ExperimentConfig config) {
    this.directory = directory;
    this.config = config;
    this.header = FileHeader.current(config.digest());
  }

  public ExperimentConfig config() {
    return config;
  }

  public void writeNeurons(AttributeTable neurons, TargetPlan plan) {
    NeuronAttributes.write(directory, neurons);
    NeuronAttributes.noteWrittenColumns(directory, plan);
  }

  /** Where a file of the initialisation is, or is to be written. */
  public Path path(String name) {
    return directory.resolve(name);
  }

  /** Whether the directory is initialised. First completes an initialisation that was interrupted while its files were moved into place. */
  public boolean complete() {
    AtomicFileSet.finish(directory, ParameterSnapshot.FILE_SET);
    return Files.exists(path(PARAMETERS));
  }

  /**
   * Replaces the initialisation. The old files remain valid until all new files are written, and if writing fails. Until then, both take up
   * disk space. Only one process at a time may call this. If the directory was already initialised, it gets a new identity, because it then
   * contains another experiment. Otherwise it keeps its identity: runs may have been submitted for it.
   *
   * @param warnings receives where the results of an {@linkplain EarlierNetwork earlier network} have gone
   * @param writing writes all new files to the location that it receives
   */
  public <T> T replace(Consumer<String> warnings, Function<ExperimentFiles, T> writing) {
    boolean again = complete();
    OutputCheck.PLAIN.require(directory, ResultFiles.INITIALISATION);
    try (AtomicFileSet files = AtomicFileSet.begin(directory, ParameterSnapshot.FILE_SET, ALL)) {
      T result = writing.apply(new ExperimentFiles(files.folder(), config));
      EarlierNetwork.setAside(directory, files.folder(), warnings);
      if (again) {
        ExperimentIdentity.create(files.folder());
      } else {
        ExperimentIdentity.readOrCreate(directory);
      }
      files.publish();
      return result;
    }
  }

  /** Writes the parameters, and the settings that were given besides {@code entrain.conf}. The directory then counts as initialised. */
  public void writeParameters(LoadedConfig loaded) {
    if (!loaded.given().isEmpty()) {
      AtomicFile.writeText(path(GivenSettings.FILE_NAME), loaded.given());
    }
    AtomicFile.writeText(path(PARAMETERS), ParameterSnapshot.of(loaded.parameters()).json());
  }

  /** Writes the static synapses, by presynaptic neuron. */
  public void writeStatic(SynapseTable table) {
    staticSynapses().write(table, header);
  }

  /**
   * Writes the plastic synapses with their initial weights, by postsynaptic neuron. Lists of inputs are compressed if they repeat.
   *
   * @param shared empty if no neurons have the same plastic inputs
   */
  public void writePlastic(SynapseTable table, Optional<SharedInputs> shared) {
    plasticSynapses()
        .write(
            table,
            header,
            writer -> shared
                .ifPresent(inputs -> writer.compressed().ints(GROUP, inputs.groups()).attribute(GROUP, COVARIANCES, inputs.covariances())));
  }

  /**
   * What users should know about the stored data: how many covariances P there are if neurons share inputs, and whether the stimulus is not
   * stored. Empty if the directory is not initialised, or if its parameters have changed since.
   */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    covariances().ifPresent(notes::add);
    StimulusFile.note(this).ifPresent(notes::add);
    return notes;
  }

  private Optional<String> covariances() {
    if (!Files.exists(path(PLASTIC_INDEX))) {
      return Optional.empty();
    }
    try (Hdf5File file = Hdf5File.open(path(PLASTIC_INDEX))) {
      boolean known = file.header().parametersDigest().equals(config.digest()) && file.exists(GROUP);
      return known ? Optional.of(file.textAttribute(GROUP, COVARIANCES)).filter(text -> !text.isEmpty()) : Optional.empty();
    }
  }

  /** The size of the network according to the file of its plastic synapses, without reading them; empty if there is no such file. */
  public Optional<NetworkSize> storedSize() {
    if (!Files.exists(path(PLASTIC_INDEX))) {
      return Optional.empty();
    }
    try (Hdf5File file = open(path(PLASTIC_INDEX), config.digest())) {
      int[] offsets = file.ints("wpIndexIn/offsets");
      int[] inputs = IntStream.range(1, offsets.length).map(row -> offsets[row] - offsets[row - 1]).filter(count -> count > 0).toArray();
      long lists = file.exists(GROUP) ? Arrays.stream(file.ints(GROUP)).filter(group -> group >= 0).distinct().count() : inputs.length;
      return Optional.of(new NetworkSize(config, (int) Math.ceil(Arrays.stream(inputs).average().orElse(0)), (int) lists, true));
    }
  }

  /** The number of tasks whose targets are stored or drawn; 1 if the directory is not initialised. */
  public int tasks() {
    if (!Files.exists(path(TARGETS))) {
      return Files.exists(path(INITIAL)) ? Math.max(1, drawnTasks()) : 1;
    }
    try (Hdf5File file = open(path(TARGETS), config.digest())) {
      return (int) file.shape("utarg")[0];
    }
  }

  /** Reads the static synapses onto a range of neurons, by presynaptic neuron. */
  SynapseTable readStatic(NeuronRange range) {
    return staticSynapses().onto(range, config.digest());
  }

  /** Reads the plastic synapses onto a range of neurons, by postsynaptic neuron. */
  SynapseTable readPlastic(NeuronRange range) {
    return plasticSynapses().rows(range, config.digest());
  }

  /** Whether the network keeps its initial recurrent weights while it learns: couplings, or only weights from stimulated neurons. */
  public boolean keepsRecurrentWeights() {
    return Files.exists(path(CHANGE_PENALTY));
  }

  /** Writes the penalty on changes of the plastic weights between neurons of the network. */
  public void writeChangePenalty(ChangePenalty penalty) {
    ChangePenaltyFile.add(new Hdf5Writer(header).compressed(), penalty).write(path(CHANGE_PENALTY));
  }

  /** Reads the penalty on changes of the plastic weights; null if there is none. */
  @Nullable
  ChangePenalty readChangePenalty() {
    if (!keepsRecurrentWeights()) {
      return null;
    }
    try (Hdf5File file = open(path(CHANGE_PENALTY), config.digest())) {
      return ChangePenaltyFile.read(file, config.population().neurons());
    }
  }

  /** Writes which neurons were stimulated in the recorded trials. */
  public void writeStimulations(List<Stimulation> stimulations) {
    Hdf5Writer writer = new Hdf5Writer(header);
    Stimulation.add(writer, stimulations, config.population().neurons());
    writer.write(path(STIMULATIONS));
  }

  /** Reads which neurons were stimulated; empty if there are none. */
  List<Stimulation> readStimulations(int tasks) {
    if (!Files.exists(path(STIMULATIONS))) {
      return List.of();
    }
    try (Hdf5File file = open(path(STIMULATIONS), config.digest())) {
      return Stimulation.read(file, tasks, config.population().neurons());
    }
  }

  /** Which neurons were stimulated in the trials that the network of a data directory has learned or predicts; empty if there are none. */
  public static List<Stimulation> stimulations(Path directory) {
    return Files.exists(directory.resolve(STIMULATIONS)) ? Stimulation.read(directory.resolve(STIMULATIONS)) : List.of();
  }

  /** Leaves out what belongs to tasks in which the network is not trained. {@code ofTasks}: one for each task. */
  public <T> List<T> ofTrainedTasks(List<T> ofTasks) {
    boolean coupled = keepsRecurrentWeights();
    Set<Integer> others = stimulations(directory).stream().filter(each -> !Experiment.isTrained(each, coupled)).map(Stimulation::task)
        .collect(Collectors.toSet());
    return IntStream.range(0, ofTasks.size()).filter(task -> !others.contains(task)).mapToObj(ofTasks::get).toList();
  }

  /** Writes the rates of the feed-forward neurons, with {@code feedForwardRows} rows: a table for each task, or one for all. */
  public void writeFeedForwardRates(List<SparseRates> rates) {
    InputRatesFile.add(new Hdf5Writer(header), rates).write(path(FEED_FORWARD_RATES));
  }

  /** Reads the rates of the feed-forward neurons: a table for each task, or one for all. If there are no such neurons, it is empty. */
  List<SparseRates> readFeedForwardRates() {
    int neurons = config.population().feedForward();
    if (neurons == 0) {
      return List.of(SparseRates.NONE);
    }
    try (Hdf5File file = open(path(FEED_FORWARD_RATES), config.digest())) {
      return InputRatesFile.read(tables(file, InputRatesFile.DATASET, config.time().feedForwardRows(), neurons), config.numerics().state());
    }
  }

  private SynapseFiles staticSynapses() {
    return synapses(STATIC_INDEX, STATIC_WEIGHTS, 0);
  }

  private SynapseFiles plasticSynapses() {
    return synapses(PLASTIC_INDEX, PLASTIC_WEIGHTS, config.population().feedForward());
  }

  private SynapseFiles synapses(String index, String weights, int feedForward) {
    int neurons = config.population().neurons();
    return new SynapseFiles(path(index), path(weights), neurons, neurons + feedForward, config.numerics().state());
  }

  /** Writes the targets: one table per task, with a row for each time and a column for each neuron. */
  public void writeTargets(List<NeuronTable> tables) {
    writeTables(TARGETS, "utarg", tables, "", _ -> {});
  }

  /**
   * Writes the recorded rates that figures show, in Hz.
   *
   * @param trials what is known of the recorded trials
   */
  public void writeRates(List<NeuronTable> rates, Optional<RecordedTrials> trials) {
    writeTables(RATES, "rates", rates, "Hz", writer -> trials.ifPresent(recorded -> recorded.addTo(writer)));
  }

  /** The recorded rates in Hz, with a row for each update of the weights; empty if none were recorded. */
  public List<NeuronTable> readRates() {
    NeuronRange all = new NeuronRange(0, config.population().neurons());
    return Files.exists(path(RATES)) ? readRows(RATES, "rates", config.time().targetRows(), all) : List.of();
  }

  /** What is known of the recorded trials; empty if no rates were recorded, or if nothing is known. */
  public Optional<RecordedTrials> recordedTrials() {
    if (!Files.exists(path(RATES))) {
      return Optional.empty();
    }
    try (Hdf5File file = open(path(RATES), config.digest())) {
      return RecordedTrials.read(file);
    }
  }

  /** {@code more}: adds other datasets to the file. */
  private void writeTables(String name, String dataset, List<NeuronTable> tables, String unit, Consumer<Hdf5Writer> more) {
    int rows = tables.getFirst().rows().length;
    long[] shape = {tables.size(), rows, tables.getFirst().neurons().size()};
    Hdf5Writer writer =
        new Hdf5Writer(header).compressed()
            .blocks(
                dataset, ElementType.of(config.numerics().state()), shape, tables.size() * rows,
                i -> tables.get(i / rows).rows()[i % rows].array());
    if (!unit.isEmpty()) {
      writer.unit(dataset, unit);
    }
    more.accept(writer);
    writer.write(path(name));
  }

  /**
   * Reads the tables that {@link #writeTables} wrote, but only the columns of a range of neurons.
   *
   * @param rows expected number of rows per task
   */
  List<NeuronTable> readRows(String name, String dataset, int rows, NeuronRange range) {
    int neurons = config.population().neurons();
    try (Hdf5File file = open(path(name), config.digest())) {
      NumericDataset table = tables(file, dataset, rows, neurons);
      List<NeuronTable> tables = new ArrayList<>();
      for (int task = 0; task < table.shape()[0]; task++) {
        RealArray[] values = new RealArray[rows];
        for (int row = 0; row < rows; row++) {
          values[row] = RealArray.allocate(config.numerics().state(), range.size());
          RealDatasets.read(table, ((long) task * rows + row) * neurons + range.from(), values[row], range.size());
        }
        tables.add(new NeuronTable(range, values));
      }
      return tables;
    }
  }

  /** Opens a dataset that must have a table of this size for each task. */
  private static NumericDataset tables(Hdf5File file, String dataset, int rows, int neurons) {
    NumericDataset tables = file.dataset(dataset);
    long[] shape = tables.shape();
    if (shape.length != 3 || shape[0] < 1 || shape[1] != rows || shape[2] != neurons) {
      throw new DataFileException(
          file.path(), "dataset " + dataset + " has the shape " + Arrays.toString(shape),
          "must be conditions x " + rows + " x " + neurons + "; run init again");
    }
    return tables;
  }

  /**
   * Writes the measurements of the initial pass.
   *
   * @param drawnTasks 0 if synapses, stimulus and targets are in files; otherwise they are generated when needed, for this number of tasks
   */
  public void writeInitial(InitialActivity activity, int drawnTasks) {
    initial(activity, drawnTasks).write(path(INITIAL));
  }

  /** The same for a network in which the excitatory neurons need not be the first ones. */
  public void writeInitial(InitialActivity activity, PopulationConfig population) {
    Hdf5Writer writer = initial(activity, 0);
    if (!population.isOrdered()) {
      writer.ints(EXCITATORY, population.excitatoryNeurons().stream().toArray());
    }
    writer.write(path(INITIAL));
  }

  /** The parameters of the experiment, with the excitatory neurons that the user has chosen. */
  ExperimentConfig withPopulations() {
    try (Hdf5File file = open(path(INITIAL), config.digest())) {
      if (!file.exists(EXCITATORY)) {
        return config;
      }
      BitSet excitatory = new BitSet();
      Arrays.stream(file.ints(EXCITATORY)).filter(neuron -> neuron >= 0).forEach(excitatory::set);
      if (excitatory.cardinality() != config.population().excitatory() || excitatory.length() > config.population().neurons()) {
        throw new DataFileException(
            path(INITIAL), "dataset " + EXCITATORY, "must have " + config.population().excitatory() + " different neurons; run init again");
      }
      return config.with(config.population().with(excitatory));
    }
  }

  private Hdf5Writer initial(InitialActivity activity, int drawnTasks) {
    return new Hdf5Writer(header)
        .ints("ns0", activity.spikeCounts())
        .doubles("uavg", activity.meanCurrent())
        .attribute("/", "ustd", activity.currentSpread())
        .attribute("/", "rate_exc_hz", activity.excitatoryRateHz())
        .attribute("/", "rate_inh_hz", activity.inhibitoryRateHz())
        .attribute("/", DRAWN_TASKS, drawnTasks);
  }

  /** Reads {@code drawnTasks} of {@link #writeInitial}. It is 0 if the file does not contain it. */
  int drawnTasks() {
    try (Hdf5File file = open(path(INITIAL), config.digest())) {
      return drawnTasks(file);
    }
  }

  static int drawnTasks(Hdf5File file) {
    long tasks = file.hasAttribute("/", DRAWN_TASKS) ? file.integer("/", DRAWN_TASKS) : 0;
    if (tasks < 0 || tasks > Integer.MAX_VALUE) {
      throw new DataFileException(
          file.path(), "attribute " + DRAWN_TASKS + " is " + tasks, "must be a number of conditions; run init again");
    }
    return (int) tasks;
  }

  public InitialActivity readInitial() {
    try (Hdf5File file = open(path(INITIAL), config.digest())) {
      int neurons = config.population().neurons();
      for (String dataset : List.of("ns0", "uavg")) {
        if (!Arrays.equals(file.shape(dataset), new long[] {neurons})) {
          throw new DataFileException(
              path(INITIAL), "dataset " + dataset, "must have one number for each of the " + neurons + " neurons; run init again");
        }
      }
      return new InitialActivity(
          file.ints("ns0"), file.doubles("uavg"), file.number("/", "ustd"), file.number("/", "rate_exc_hz"),
          file.number("/", "rate_inh_hz"));
    }
  }

  /** Opens a file and checks that it was computed with these parameters. */
  public static Hdf5File open(Path path, String parametersDigest) {
    Hdf5File file = Hdf5File.open(path);
    String found = file.header().parametersDigest();
    if (!found.equals(parametersDigest)) {
      file.close();
      throw new DataFileException(path, "parameters digest " + found, "must be " + parametersDigest + "; run init again");
    }
    return file;
  }
}
