package io.entrain.result.provenance;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.upgrade.EarlierFits;
import io.entrain.config.upgrade.EarlierResults;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.JsonFields;
import io.entrain.files.SafeText;
import io.entrain.files.TextFile;
import io.entrain.hdf5.Hdf5File;
import io.entrain.perturbation.BatchFolder;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.result.provenance.StoredResult.State;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.checkpoint.Checkpoint;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.output.ResultFiles;
import io.entrain.training.readout.OutputsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * Decides whether the results in a data directory describe its current network, which is the checkpoint that jobs use by default. Whatever
 * shows or uses a stored result asks this class. It knows the checkpoints that existed when it was created.
 */
public final class StoredResults {
  /** The table that stands for all files of a comparison. */
  public static final String COMPARISON = "comparison-variance.csv";

  private static final String SPIKES = SpikeFormat.SONATA.fileName();
  /** Without checkpoints, only the weights of so many last loops are known, so that a curve of any length fits into memory. */
  private static final int MAX_KNOWN_LOOPS = 10_000;

  private final Path directory;
  private final String parametersDigest;
  private final Optional<Provenance.Selection> selection;
  private final List<WeightsId> existing;
  private final WeightsId current;
  /** The arguments of the commands in messages. */
  private final String directoryWord;
  private final String recordingWord;

  private StoredResults(Path directory, String parametersDigest, Optional<Provenance> stored, String directoryWord, String recordingWord) {
    this.directory = directory;
    this.parametersDigest = parametersDigest;
    this.directoryWord = directoryWord;
    this.recordingWord = recordingWord;
    selection = stored.map(Provenance::selection);
    List<Checkpoint> checkpoints = checkpoints(directory, parametersDigest);
    existing = checkpoints.stream().map(WeightsId::of).toList();
    Optional<Integer> selected = selection.filter(fit -> fit.appliesTo(checkpoints)).map(Provenance.Selection::loop);
    current = existing.stream().filter(weights -> weights.loop() == selected.orElse(weights.loop())).findFirst()
        .orElse(WeightsId.UNTRAINED);
  }

  /** The results in a directory. Messages have commands that can be run as they are. */
  public static StoredResults in(Path directory) {
    return StoredNetwork.in(directory).results();
  }

  static StoredResults in(Path directory, String parametersDigest) {
    Optional<Provenance> stored = ProvenanceFile.stored(directory);
    String recording = stored.map(Provenance::recording)
        .map(learned -> SafeText.shellWord(EarlierFits.file(directory.resolve(learned.file())).normalize())).orElse("RECORDING");
    String path = directory.toString().isEmpty() ? "." : SafeText.shellWord(directory);
    return new StoredResults(directory, parametersDigest, stored, path, recording);
  }

  /** The results in a directory, for a page that is read elsewhere. Commands have placeholders instead of paths. */
  public static StoredResults withoutPaths(Path directory, String parametersDigest) {
    return new StoredResults(directory, parametersDigest, ProvenanceFile.stored(directory), "DIR", "RECORDING");
  }

  /**
   * A table of a cross-validation, each of whose rows names a data directory and its weights. It is current only if all rows are.
   *
   * @param command what renews it
   */
  public static StoredResult ofFits(Path study, Path file, String command) {
    AttributeTable table = AttributeCsv.read(file);
    double[] loops = table.numbers(WeightsId.LOOP);
    Path name = study.relativize(file);
    for (int row = 0; row < table.rows(); row++) {
      String fitName = table.textOr("directory", row, "");
      Path fit = study.resolve(fitName);
      WeightsId weights = new WeightsId((int) loops[row], table.textOr(WeightsId.DIGEST, row, ""));
      State state = Files.isDirectory(fit) && Refits.newest(fit).equals(fit) ? in(fit).stateOf(weights) : State.STALE;
      if (state != State.CURRENT) {
        String message = "%s describes %s in %s, which is not the current one there. To renew it, run %s."
            .formatted(SafeText.printable(name.toString()), network(weights), SafeText.printable(fitName), command);
        return new StoredResult(name, weights.loop(), state, message);
      }
    }
    return new StoredResult(name, (int) Arrays.stream(loops).max().orElse(0), State.CURRENT, "");
  }

  /** Newest first. If all checkpoints were deleted to save space, the learning curve still says which weights the training had. */
  private static List<Checkpoint> checkpoints(Path directory, String parametersDigest) {
    List<Checkpoint> saved = new CheckpointStore(directory, parametersDigest).list();
    if (!saved.isEmpty()) {
      return saved;
    }
    Deque<Checkpoint> loops = new ArrayDeque<>();
    LearningCurveFile.forEach(directory, loop -> {
      loops.addFirst(new Checkpoint(loop.loop(), TaskCorrelations.single(loop.score()), loop.digest()));
      if (loops.size() > MAX_KNOWN_LOOPS) {
        loops.removeLast();
      }
    });
    return List.copyOf(loops);
  }

  /** The state of any result that was computed from these weights. */
  public State stateOf(WeightsId weights) {
    if (weights.matches(current)) {
      return State.CURRENT;
    }
    return weights.loop() == 0 || existing.stream().anyMatch(weights::matches) ? State.OTHER_CHECKPOINT : State.STALE;
  }

  /** All results that the directory has. */
  public List<StoredResult> all() {
    Stream<StoredResult> ofNetwork = Stream.of(test(), outputs(), spikes(), comparison(), fit(), heldOutTrials()).flatMap(Optional::stream);
    return Stream.of(ofNetwork.toList(), verdicts(), scansAndScreens()).flatMap(List::stream).toList();
  }

  /** The last test. */
  public Optional<StoredResult> test() {
    return find(TestResultsFile.NAME).map(file -> simulation(file, "'entrain test " + directoryWord + "'"));
  }

  /** The outputs of the last simulated trials of a network with a readout. */
  public Optional<StoredResult> outputs() {
    return find(OutputsFile.NAME).map(file -> simulation(file, "'entrain test " + directoryWord + "'"));
  }

  /** The spikes of the last test that saved them. */
  public Optional<StoredResult> spikes() {
    return find(SPIKES).map(this::spikes);
  }

  /** The spikes of a test that was saved in any folder. */
  public StoredResult spikes(Path file) {
    return simulation(file, testWithSpikes());
  }

  /**
   * Whether a later test in the same folder has not saved its spikes. The mean currents in both files follow from the spikes of all
   * neurons, so they tell apart any two tests that differ.
   */
  public static boolean precedeLastTest(Path spikes) {
    try (Hdf5File saved = Hdf5File.open(spikes); Hdf5File test = Hdf5File.open(spikes.resolveSibling(TestResultsFile.NAME))) {
      return saved.integer("/", "trials") != test.integer("/", "trials") || !Arrays.deepEquals(currents(saved), currents(test));
    } catch (DataFileException _) {
      return false; // without a test, the spikes cannot be taken for its own
    }
  }

  private static double[][] currents(Hdf5File file) {
    return InputBalance.read(file).stream().flatMap(task -> Stream.of(task.excitation(), task.inhibition())).toArray(double[][]::new);
  }

  /** A file in HDF5 with the results or the spikes of a perturbation. */
  public StoredResult perturbation(Path file) {
    return simulation(file, perturbAgain());
  }

  /** The last comparison of a test with a recording. */
  public Optional<StoredResult> comparison() {
    String commands = selection.isPresent()
        ? fitAgain()
        : "%s, and then 'entrain compare %s %s'".formatted(testWithSpikes(), directoryWord, recordingWord);
    return find(COMPARISON).map(file -> {
      Optional<ResultInputs> inputs = ResultInputs.ofComparison(directory);
      WeightsId weights = inputs.map(ResultInputs::weights).orElseGet(this::comparedWeights);
      if (inputs.filter(this::isOfOtherRecording).isPresent()) {
        String message =
            "%s is not the score of the fit: it was computed from another file than the learned recording. To renew it, run %s.";
        return new StoredResult(Path.of(COMPARISON), weights.loop(), State.STALE, message.formatted(COMPARISON, commands));
      }
      return result(file, weights, stateOf(weights), commands);
    });
  }

  private boolean isOfOtherRecording(ResultInputs inputs) {
    return selection.isPresent()
        && EarlierResults.hasLostItsScore(directory, AttributeCsv.read(directory.resolve(COMPARISON)).columns(), inputs.recordingSha256());
  }

  /** The weights of a comparison that does not name them. */
  private WeightsId comparedWeights() {
    IntSupplier tested = () -> spikes().or(this::test).map(StoredResult::checkpointLoop).orElse(current.loop());
    return new WeightsId(EarlierResults.comparedLoop(directory, tested), "");
  }

  /** The verdict and the warnings of the last fit. */
  public Optional<StoredResult> fit() {
    return find(ProvenanceFile.FIT_SUMMARY).map(file -> {
      WeightsId weights = ResultInputs.in(EarlierResults.fitSummary(JsonFields.parse(file, TextFile.read(file)))).weights();
      return result(file, weights, stateOf(weights), fitAgain());
    });
  }

  /** The single trials in which a fit with signals was scored. */
  public Optional<StoredResult> heldOutTrials() {
    return find(ResultFiles.HELD_OUT_TRIALS).map(file -> simulation(file, fitAgain()));
  }

  /** The tables with the verdicts of perturbations, in alphabetical order. */
  public List<StoredResult> verdicts() {
    Path folder = directory.resolve(PerturbationResultsFile.FOLDER);
    return Directories.names(folder).stream().filter(name -> name.endsWith(PerturbationResultsFile.VERDICTS_SUFFIX)).sorted()
        .map(folder::resolve).flatMap(file -> verdicts(file).stream()).toList();
  }

  /** The main files of the scans and of the screens. */
  public List<StoredResult> scansAndScreens() {
    return Stream.of(BatchFolder.values()).flatMap(folder -> folder.stored(directory).stream()).map(this::perturbation).toList();
  }

  private Optional<StoredResult> verdicts(Path file) {
    AttributeTable table = AttributeCsv.read(file);
    if (table.rows() == 0 || !table.has(WeightsId.LOOP)) {
      return Optional.empty();
    }
    WeightsId weights = new WeightsId((int) table.numbers(WeightsId.LOOP)[0], table.textOr(WeightsId.DIGEST, 0, ""));
    return Optional.of(result(file, weights, stateOf(weights), perturbAgain()));
  }

  private String testWithSpikes() {
    return "'entrain test " + directoryWord + " -n 100 --spikes all'";
  }

  private String fitAgain() {
    return "'entrain fit " + directoryWord + "'";
  }

  private String perturbAgain() {
    return "'entrain perturb " + directoryWord + "' with the same options";
  }

  /** Without a digest of the weights, that of the parameters shows whether the directory has another network by now. */
  private StoredResult simulation(Path path, String commands) {
    try (Hdf5File file = Hdf5File.open(path)) {
      WeightsId weights = WeightsId.read(file);
      boolean otherNetwork = weights.digest().isEmpty() && !file.header().parametersDigest().equals(parametersDigest);
      return result(path, weights, otherNetwork ? State.STALE : stateOf(weights), commands);
    }
  }

  private StoredResult result(Path file, WeightsId weights, State state, String commands) {
    Path name = file.startsWith(directory) ? directory.relativize(file) : file;
    String why = switch (state) {
      case CURRENT -> "";
      case OTHER_CHECKPOINT -> "describes %s, but the current one is %s".formatted(network(weights), network(current));
      case STALE -> "is stale: it describes %s, whose weights were replaced".formatted(network(weights));
    };
    String message = "%s %s. To renew it, run %s.".formatted(SafeText.printable(name.toString()), why, commands);
    return new StoredResult(name, weights.loop(), state, state == State.CURRENT ? "" : message);
  }

  private static String network(WeightsId weights) {
    return weights.loop() == 0 ? "the network with initial weights" : "the network of loop " + weights.loop();
  }

  private Optional<Path> find(String name) {
    return Optional.of(directory.resolve(name)).filter(Files::exists);
  }
}
