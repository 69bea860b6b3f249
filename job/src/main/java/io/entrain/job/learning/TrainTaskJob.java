package io.entrain.job.learning;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.AtomicFile;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.Directories;
import io.entrain.files.Json;
import io.entrain.files.RunLock;
import io.entrain.fit.teacher.SquaredError;
import io.entrain.fit.teacher.StepSeries;
import io.entrain.fit.teacher.Teacher;
import io.entrain.fit.teacher.TeacherDesign;
import io.entrain.input.TaskInputs;
import io.entrain.input.TransferFunction;
import io.entrain.job.JobContext;
import io.entrain.job.NewParameterFile;
import io.entrain.job.Reporter;
import io.entrain.job.Warning;
import io.entrain.job.learning.TaskNetwork.Scored;
import io.entrain.recordings.TrialArray;
import io.entrain.request.TrainTaskRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.LocalExperiment;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalInputs;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.experiment.TaskTrials;
import io.entrain.training.experiment.TransferFunctions;
import io.entrain.training.initialisation.InitialPass;
import io.entrain.training.output.ResultFiles;
import io.entrain.training.readout.OutputsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;

/**
 * Trains a teacher on a task, scores the spiking network with its weights, and stores both together, all or nothing. Only the parameter
 * file is written before, so that a job that begins again has the same seed.
 */
public final class TrainTaskJob {
  /** The column of the neurons with the unit of the teacher that each belongs to, from 1. */
  private static final String GROUP = "group";
  private static final String LOCK = "run.lock";

  /** A seed that is drawn stays the same in a table of floating-point numbers. */
  private static final int SEED_BITS = 53;

  /**
   * The numbers of a training, as {@value ExperimentFiles#TASK} has them beside the document.
   *
   * @param heldOutTrials 0: the scores are those of training trials
   * @param control the score of a network that was trained without synapses among its neurons
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Summary(TaskSettings settings, int trainingTrials, int heldOutTrials, TaskScore network, TaskScore control) {}

  /** The outcome of a training. */
  public record Result(Summary summary, List<Warning> warnings, Document document) {
    /** The fields of the summary, the warnings and the document. */
    public ObjectNode json() {
      ObjectNode json = Json.of(this);
      return Json.of(summary).setAll(json.<ObjectNode>without("summary"));
    }
  }

  private final Path directory;
  private final TaskData data;
  private final Reporter reporter;

  private TrainTaskJob(Path directory, TaskData data, Reporter reporter) {
    this.directory = directory;
    this.data = data;
    this.reporter = reporter;
  }

  public static Result run(TrainTaskRequest request, JobContext context) {
    request.check();
    Path inputs = Objects.requireNonNull(request.inputs);
    Path outputs = Objects.requireNonNull(request.outputs);
    return context.run(reporter -> {
      reporter.advanced("reading the task", 0, 1);
      TaskData data = TaskData.of(request, TrialArray.read(TaskTrials.INPUTS, inputs), TrialArray.read(TaskData.OUTPUTS, outputs));
      return new TrainTaskJob(request.directory, data, reporter).run(request, List.of(inputs, outputs));
    });
  }

  /** The same for arrays in memory, in place of the files of the request. */
  public static Result run(TrainTaskRequest request, TrialArray inputs, TrialArray outputs, JobContext context) {
    request.checkWithoutFiles();
    return context
        .run(reporter -> new TrainTaskJob(request.directory, TaskData.of(request, inputs, outputs), reporter).run(request, List.of()));
  }

  /** {@code arrays}: the files that were read. */
  private Result run(TrainTaskRequest request, List<Path> arrays) {
    Path parameters = directory.resolve(ConfigLoader.FILE_NAME);
    reporter.outputs().reading(arrays).advising("give another directory")
        .require(directory, ResultFiles.INITIALISATION, ResultFiles.OUTPUTS, ResultFiles.TASK);
    if (!Files.exists(parameters) && Files.isDirectory(directory)
        && !NewParameterFile.hasOnly(directory, NewParameterFile.filesOfNewJob(arrays).or(file -> file.endsWith(LOCK)))) {
      throw new ConfigException(directory + ": contains other files; give a new directory");
    }
    Directories.create(directory);
    try (RunLock _ = RunLock.forCommand(directory, reporter::warn)) {
      Optional<ExperimentDirectory> earlier = earlier();
      long seed = Optional.ofNullable(request.seed).or(() -> earlier.map(opened -> opened.loaded().experiment().seed()))
          .orElseGet(() -> new SecureRandom().nextLong(1L << SEED_BITS));
      TaskSettings settings = TaskSettings.of(request, data, seed);
      if (earlier.isPresent() && earlier.get().files().complete()) {
        return stored(earlier.get(), settings);
      }
      SignalCode code = TaskTrials.code(data.inputs(), data.inputNames(), settings.step());
      AtomicFile.writeText(parameters, TaskNetwork.parameters(settings, code));
      try {
        ExperimentDirectory opened = ExperimentDirectory.openForInitialisation(directory);
        return reporter.context().onHardware(opened, data.scored().length, hardware -> train(hardware, settings, code));
      } catch (ConfigException e) {
        Directories.remove(parameters); // the next attempt draws another seed
        throw e;
      }
    }
  }

  /** The directory, if an earlier training of a task has begun in it. */
  private Optional<ExperimentDirectory> earlier() {
    if (!Files.exists(directory.resolve(ConfigLoader.FILE_NAME))) {
      return Optional.empty();
    }
    ExperimentDirectory opened = ExperimentDirectory.local(directory, ConfigLoader.inspect(directory));
    if (!TaskInputs.areInputsOf(opened.loaded().experiment())) {
      throw new ConfigException(directory + ": has the parameters of another network, but a task chooses its own; give a new directory");
    }
    return Optional.of(opened);
  }

  private Result stored(ExperimentDirectory opened, TaskSettings wanted) {
    Experiment.requireInitialised(opened);
    Summary summary = ChecksummedJson.read(directory.resolve(ExperimentFiles.TASK)).map(json -> Json.read(json.node(), Summary.class))
        .orElseThrow(() -> new ConfigException(directory + ": has a network that this command has not made; give a new directory"));
    List<String> differences = summary.settings.differences(wanted);
    if (!differences.isEmpty()) {
      throw new ConfigException(
          "%s: has a trained network that differs in %s, and is not replaced; give a new directory"
              .formatted(directory, String.join(", ", differences)));
    }
    return result(summary, TaskRecord.read(opened.files()));
  }

  /** The control runs beside the network if there is a thread to spare, because a teacher cannot keep many threads busy. */
  private Result train(LocalExperiment hardware, TaskSettings settings, SignalCode code) {
    ExperimentDirectory opened = hardware.directory();
    ExperimentConfig config = hardware.config();
    int[] training = data.training();
    int stepMs = settings.step();
    StepSeries inputHz = inputRates(new SignalInputs(code, 0, config.time()), data.inputs().select(training).trials(), stepMs);
    SquaredError loss = new SquaredError(new StepSeries(data.wanted().channels(), stepMs, data.wanted().select(training).trials()));
    TransferFunction cell = TransferFunctions.withWhiteNoise(config, opened.plugins())[0];
    TaskTables tables = TaskTrials.tables(config, code, data.inputs().select(data.scored()));
    BiFunction<TeacherDesign, ProgressListener, Scored> learn =
        (design, progress) -> TaskNetwork.of(opened, tables, data, design, Teacher.train(design, cell, inputHz, loss, progress))
            .score(hardware, reporter.context().parallelism(), progress);
    AtomicReference<Scored> done = new AtomicReference<>();
    reporter.advanced(Teacher.PHASE, 0, settings.batches());
    Scored control = Parallel
        .beside(() -> done.set(learn.apply(settings.design(), reporter)), () -> learn.apply(settings.control(), (phase, count, total) -> {
          if (done.get() != null || reporter.cancelRequested()) {
            reporter.advanced(phase + " without recurrence", count, total);
          }
        }));
    Scored scored = Objects.requireNonNull(done.get());
    TaskRecord record =
        new TaskRecord(data.scored(), scored.outputs(), scored.network().weights().losses(), control.network().weights().losses());
    Result result = result(new Summary(settings, training.length, data.heldOut().length, scored.score(), control.score()), record);
    reporter.advanced("writing the network", 0, 1);
    write(opened, scored, record, result);
    return result;
  }

  private static StepSeries inputRates(SignalInputs neurons, List<float[]> inputs, int stepMs) {
    int count = neurons.code().size();
    return new StepSeries(count, stepMs, Parallel.map(inputs, trial -> {
      double[][] rows = neurons.ratesHz(TaskTrials.signals(neurons.code().layout(), trial), 0);
      float[] ratesHz = new float[rows.length * count];
      for (int at = 0; at < ratesHz.length; at++) {
        ratesHz[at] = (float) rows[at / count][at % count];
      }
      return ratesHz;
    }));
  }

  private Result result(Summary summary, TaskRecord record) {
    TaskDocument.failure(summary).ifPresent(message -> reporter.warn(Warning.Kind.UNSOLVED_TASK, message));
    return new Result(summary, reporter.warnings(), TaskDocument.of(summary, data, record, reporter.warnings()));
  }

  private void write(ExperimentDirectory opened, Scored scored, TaskRecord record, Result result) {
    TaskNetwork network = scored.network();
    Experiment experiment = network.experiment();
    int neurons = network.weights().neurons();
    List<Warning> lasting = result.warnings.stream().filter(warning -> warning.kind() != Warning.Kind.RUN).toList();
    opened.files().replace(reporter::warn, files -> {
      TaskTrials.write(files, experiment);
      network.readout().write(files);
      OutputsFile.write(files.path(""), scored.recorder(), experiment, WeightsId.UNTRAINED);
      NeuronAttributes
          .write(files.path(""), AttributeTable.ofRows(neurons).with(GROUP, Vectors.of(neurons, i -> network.weights().unit(i) + 1)));
      files.writeInitial(InitialPass.run(experiment.config(), experiment.model().constants(), null, 1), experiment.config().population());
      record.write(files);
      AtomicFile
          .writeText(files.path(ExperimentFiles.TASK), ChecksummedJson.render(new Result(result.summary, lasting, result.document).json()));
      ProvenanceFile.writer(Provenance.of(null, null, null), directory).accept(files);
      files.writeParameters(opened.loaded());
      return files;
    });
  }
}
