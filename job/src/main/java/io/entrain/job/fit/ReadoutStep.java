package io.entrain.job.fit;

import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.files.SafeText;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.decoding.DecodedTrial;
import io.entrain.fit.decoding.DecodedVariable;
import io.entrain.fit.decoding.DecodedVariable.Kind;
import io.entrain.fit.decoding.Decoder;
import io.entrain.fit.decoding.DecoderChoices;
import io.entrain.fit.decoding.DecoderTraining;
import io.entrain.fit.decoding.DecodingScore;
import io.entrain.fit.method.FitMethod;
import io.entrain.job.JobContext;
import io.entrain.job.RecordedDecoding;
import io.entrain.job.Reporter;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TrialSignals;
import io.entrain.request.FitSpec;
import io.entrain.result.Words;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.PilotRun;
import io.entrain.training.TestRunner;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.readout.OutputRecorder;
import io.entrain.training.readout.OutputsFile;
import io.entrain.training.readout.ReadoutFile;
import io.entrain.training.readout.ReadoutPlan;
import io.entrain.training.readout.WantedOutputs;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;

/** Gives a scored network its readout: fits the decoder to the recorded training trials, and scores it in held-out and simulated ones. */
final class ReadoutStep {
  /** With signals, the network gets those of at most so many recorded trials, and of so many at once. */
  private static final int MAX_TRIALS_WITH_SIGNALS = 256;

  private static final int BATCH = 32;

  /** A smaller share of unobserved counts is not mentioned. */
  private static final double MIN_UNOBSERVED_SHARE = 0.005;

  /** The scores, and the step that stores the readout and its examples. */
  record Result(DecodingScore score, Runnable store) {}

  /** Simulated trials to be scored, and the wanted outputs of all later ones. */
  private record Simulated(List<DecodedTrial> trials, WantedOutputs wanted) {}

  private final ExperimentDirectory directory;
  private final RecordingFile recording;
  private final int fold;
  private final Reporter reporter;
  private final RecordedDecoding recorded;
  private final DecoderTraining training;
  private final DecodedVariable variable;
  private final FitMethod method;

  /** {@code fold}: the held-out one, from 1; 0: none. */
  ReadoutStep(ExperimentDirectory directory, RecordingFile recording, int fold, DecoderChoices choices, Reporter reporter) {
    this.directory = directory;
    this.recording = recording;
    this.fold = fold;
    this.reporter = reporter;
    recorded = RecordedDecoding.of(recording, fold, set -> DecoderTraining.of(set, choices));
    training = recorded.training();
    variable = training.variable();
    method = FitMethod.of(directory.loaded().experiment());
  }

  /** Refuses a readout that the recording cannot have. */
  static void require(FitSpec spec, RecordingFile recording, int fold) {
    spec.decoder().ifPresent(choices -> {
      var _ = DecoderTraining.of(TrainingSet.of(recording, fold, List.of()), choices);
    });
  }

  /** Whether a complete fit has the readout that these options ask for, or has none if they ask for none. */
  static boolean isStored(Path directory, FitSpec spec) {
    List<String> options = DecodingScore.read(directory.resolve(ProvenanceFile.FIT_SUMMARY)).map(DecodingScore::options).orElse(List.of());
    return options.equals(spec.readoutFlags()) && Files.exists(directory.resolve(ExperimentFiles.READOUT)) != options.isEmpty();
  }

  /** {@code loop}: the checkpoint that was scored. A network without signals must have the spikes of its test. */
  Result run(int loop, List<String> options) {
    int neurons = RecordedUnits.of(directory.loaded().experiment()).allNeurons();
    if (RecordedUnits.of(NeuronAttributes.read(directory.path(), neurons), neurons).areEmbedded()) {
      throw new ConfigException("`readout`: needs a network whose first neurons are the recorded units, but this one embeds them");
    }
    Decoder decoder = reporter.during("fitting the readout", () -> training.fitWithout(new BitSet()));
    Decoder.Scores heldOut = decoder.score(recorded.heldOutTrials());
    List<String> caveat = caveat().stream().toList();
    List<String> notes = new ArrayList<>(caveat);
    notes.addAll(variable.notes());
    notes.addAll(notesOnTrials());
    JobContext context = reporter.context();
    int trials = method.learnsMeanResponses() ? OutputRecorder.EXAMPLES : BATCH;
    return context.onHardware(directory, Math.ceilDiv(trials, directory.files().tasks()), source -> {
      TestedNetwork network = TestedNetwork.open(source, FitEvaluation.restorePoint(loop), context.parallelism(), reporter::warn);
      Simulated simulated = method.learnsMeanResponses() ? ofTest() : withSignals(network);
      ReadoutFile file = new ReadoutFile(decoder.readout(heldOut, caveat), simulated.wanted);
      OutputRecorder examples = examples(network, file);
      return new Result(DecodingScore.of(training, options, heldOut, decoder.score(simulated.trials), notes), () -> {
        OutputsFile.write(directory.path(), examples, network.experiment(), network.weightsId());
        file.write(directory.files());
      });
    });
  }

  /** The first trials of a test, which the report shows. */
  private static OutputRecorder examples(TestedNetwork network, ReadoutFile file) {
    OutputRecorder recorder = new OutputRecorder(ReadoutPlan.of(file));
    int tasks = network.experiment().tasks().size();
    List<TrialBatch.Trial> trials =
        IntStream.range(0, OutputRecorder.EXAMPLES).mapToObj(i -> new TrialBatch.Trial(i, i % tasks, 0)).toList();
    network.run(
        TrialBatch.of(TestRunner.STREAM, false, trials), (_, trial) -> trial.spikes(),
        (spikes, i) -> recorder.add(network.experiment(), i % tasks, i / tasks, spikes));
    return recorder;
  }

  private boolean followsConditions() {
    return IntStream.range(0, recording.session().undisturbedTasks()).allMatch(task -> {
      int[] rows = rowsOf(task);
      return rows.length == 0 || variable.common(rows).isPresent();
    });
  }

  /** The training trials and the held-out trials of a task that have a value. */
  private int[] rowsOf(int task) {
    IntStream heldOut =
        recorded.heldOut().entrySet().stream().filter(each -> each.getValue().spikes().task() == task).mapToInt(Map.Entry::getKey);
    return IntStream.concat(Arrays.stream(training.rowsOf(task)), heldOut).toArray();
  }

  /** What the network knows of the variable, unless it gets it in a pulse and has to keep it. */
  private Optional<String> caveat() {
    String name = SafeText.printable(variable.name());
    String told =
        "The inputs tell the network %s throughout the trial, so a readout of it does not show that the network computes or keeps it."
            .formatted(name);
    if (variable.kind() == Kind.SIGNAL || (!method.learnsMeanResponses() && signals().layout().has(variable.name()))) {
      return Optional.of(told);
    } else if (followsConditions()) {
      return Optional.of(told).filter(_ -> method.signalsCondition());
    }
    return Optional.of(
        method.learnsMeanResponses()
            ? ("The network cannot know %1$s, which varies within the conditions and is no input, so simulated trials have outputs but no "
                + "score. To get one, convert with `by` %1$s.").formatted(name)
            : ("The network knows of %1$s only what the signals and the condition of a trial tell, since it varies within the conditions "
                + "and is no input. A simulated trial counts with the value of the recorded trial whose signals it has.").formatted(name));
  }

  private List<String> notesOnTrials() {
    List<String> notes = new ArrayList<>();
    if (!recording.session().stimulations().isEmpty()) {
      notes.add("The readout is fitted and scored without the trials that have a stimulation.");
    }
    double unobserved = training.unobservedShare();
    if (unobserved >= MIN_UNOBSERVED_SHARE) {
      notes.add(
          "In " + Words.wholePercent(unobserved) + " of the recorded counts of the readout, the unit was not observed, and its mean was "
              + "used. Simulated trials have all units, which makes them easier to decode.");
    }
    return notes;
  }

  /** Each condition counts as often as it has recorded trials. One with a stimulation has the value of the same condition without it. */
  private Simulated ofTest() {
    if (!followsConditions()) {
      return new Simulated(List.of(), WantedOutputs.NONE);
    }
    List<int[]> rows = IntStream.range(0, recording.session().undisturbedTasks()).mapToObj(this::rowsOf).toList();
    List<Optional<float[][]>> values = rows.stream().map(variable::common).toList();
    List<DecodedTrial> trials =
        SpikeTrains.read(directory.path().resolve(SpikeFormat.SONATA.fileName())).firstTasks(rows.size()).trials().stream()
            .flatMap(
                trial -> values.get(trial.task()).map(value -> new DecodedTrial(trial, 0, value, rows.get(trial.task()).length)).stream())
            .toList();
    List<List<float[][]>> wanted = values.stream().map(value -> List.<float[][]>of(value.orElseGet(variable::unknown))).toList();
    return new Simulated(trials, new WantedOutputs(Stimulation.completed(wanted, recording.session().stimulations())));
  }

  private TrialSignals signals() {
    return TrainingSet.of(recording, fold, List.of()).signals();
  }

  /** The network gets the signals of the held-out trials, so that both scores have the same wanted outputs. */
  private Simulated withSignals(TestedNetwork network) {
    int[] all = fold == 0 ? training.rows() : recorded.heldOut().keySet().stream().mapToInt(row -> row).toArray();
    int[] rows = Vectors.select(all, Vectors.evenlySpaced(all.length, MAX_TRIALS_WITH_SIGNALS));
    TrialSignals signals = signals();
    List<DecodedTrial> trials = new ArrayList<>();
    for (int first = 0; first < rows.length; first += BATCH) {
      reporter.advanced("trials of the readout", first, rows.length);
      trials.addAll(simulate(network, Arrays.copyOfRange(rows, first, Math.min(rows.length, first + BATCH)), signals));
    }
    List<TaskTables> tasks = network.experiment().tasks();
    return new Simulated(
        trials, new WantedOutputs(IntStream.range(0, tasks.size()).mapToObj(task -> ofStored(task, tasks.get(task), signals)).toList()));
  }

  private List<DecodedTrial> simulate(TestedNetwork network, int[] rows, TrialSignals signals) {
    TestedNetwork shown = network.withTasks(Parallel.map(rows.length, i -> {
      TaskTables means = network.experiment().tasks().get((int) recording.session().trials().number(ConvertedRecording.TASK, rows[i]) - 1);
      return means.signals().orElseThrow().inTrial(means, signals.of(rows[i]).values());
    }));
    List<PilotRun.Spikes> spikes =
        PilotRun.simulate(shown, TrialBatch.of("readout " + rows[0], false, 1, rows.length), "", (_, _, _) -> {});
    return SpikeTrains.of(spikes, network.experiment().config()).trials().stream()
        .map(trial -> new DecodedTrial(trial, 0, variable.wanted().apply(rows[trial.task()]).orElseThrow(), 1)).toList();
  }

  /** The network keeps the signals of some training trials, by which they are found again. Trials with equal signals are taken in turn. */
  private List<float[][]> ofStored(int task, TaskTables tables, TrialSignals signals) {
    Map<FloatBuffer, Queue<Integer>> rows = new HashMap<>();
    for (int row : training.rowsOf(task)) {
      rows.computeIfAbsent(FloatBuffer.wrap(signals.of(row).values()), _ -> new ArrayDeque<>()).add(row);
    }
    return tables.signals().orElseThrow().signals().stream()
        .map(
            stored -> Optional.ofNullable(rows.get(FloatBuffer.wrap(stored))).map(Queue::poll).flatMap(variable.wanted()::apply)
                .orElseGet(variable::unknown))
        .toList();
  }
}
