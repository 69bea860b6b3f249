package io.entrain.job;

import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.recordings.signal.SignalSource;
import io.entrain.request.IntracellularOptions;
import io.entrain.request.NeuronList;
import io.entrain.request.OptionConverters;
import io.entrain.request.TestRequest;
import io.entrain.result.Document;
import io.entrain.training.TestOptions;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.metrics.InputBalance;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import io.entrain.training.readout.OutputRecorder;
import io.entrain.training.readout.OutputsFile;
import io.entrain.training.readout.ReadoutTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Simulates trials without learning, and saves them in {@code test.h5}. */
public final class TestJob {
  /** Which signals the trials had. With any, the mean targets of a condition do not apply to them. */
  public enum Signals {
    NONE, LEARNED, NEW
  }

  /** What was measured, and the files that have it. {@code outputs}: empty if the network has no readout. */
  public record Result(
      TestResults results, Optional<ReadoutTrials> outputs, List<Path> files, List<Warning> warnings, Signals signals)
      implements JobEvent {

    public Document document() {
      return TestDocument.of(this);
    }
  }

  private TestJob() {}

  public static Result run(TestRequest request, JobContext context) {
    request.check();
    Checkpoints.requireUsable(request.directory, RestorePoint.ofOption(request.restore));
    return run(request, TestOptions.Sampling.INDEPENDENT, ExperimentDirectory.open(request.directory), context);
  }

  /** Runs as a step of a job that has opened the directory of the request. */
  public static Result run(TestRequest request, TestOptions.Sampling sampling, ExperimentDirectory directory, JobContext context) {
    return context.run(reporter -> run(request, sampling, RequestedTrials.of(directory, request.signals, request.task), reporter));
  }

  private static Result run(TestRequest request, TestOptions.Sampling sampling, RequestedTrials inputs, Reporter reporter) {
    ExperimentDirectory directory = inputs.directory();
    int trials = inputs.trials(request.trials, 1);
    Optional<OutputRecorder> outputs = inputs.readout().map(OutputRecorder::new);
    Backend backend = HardwareChoice.backend(reporter.context(), directory, trials);
    RestorePoint checkpoint = Checkpoints.chosen(directory, RestorePoint.ofOption(request.restore)).orElse(null);
    SpikeFormat format = SpikeFormat.parse(request.spikesFormat);
    TestOptions.SpikeOutput spikes = request.spikes == null ? null : new TestOptions.SpikeOutput(indices(request.spikes), format);
    TestOptions options = new TestOptions(
        trials, indices(request.neurons), checkpoint, reporter.context().parallelism(), spikes, request.seed, sampling,
        sampled(request.intracellular), request.meanRates, outputs.orElse(null));
    Path named = Objects.requireNonNullElse(request.saveIn, request.directory);
    OutputCheck check = checkOfFolder(request.directory, named, reporter)
        .reading(Stream.concat(SignalSource.files(request.signals).stream(), request.task.files().stream()).toList());
    check.require(named, ResultFiles.TEST, ResultFiles.TEST_FIGURES);
    List<String> names = new ArrayList<>(List.of(TestResultsFile.NAME));
    if (spikes != null) {
      check.require(named, ResultFiles.spikes(format.fileName()));
      names.add(format.fileName());
    }
    if (options.intracellular() != null) {
      check.require(named, IntracellularRecorder.FILES);
      names.add(IntracellularRecorder.NAME);
    }
    if (outputs.isPresent()) {
      check.require(named, ResultFiles.OUTPUTS);
      names.add(OutputsFile.NAME);
    }
    Path folder = named.equals(request.directory) ? directory.path() : named;
    Directories.create(folder);
    reporter.advanced("reading the network", 0, 1);
    Runnable hold = () -> reporter.holdResultsIn(folder); // only now, so that tests side by side simulate at the same time
    TestResults results = HardwareChoice.run(
        backend, hardware -> inputs.on(hardware, reporter.context()).test(options, folder, hold, reporter, reporter),
        reporter.context());
    Signals usual = results.scored().haveSignals() ? Signals.LEARNED : Signals.NONE;
    Signals signals = request.signals.isEmpty() ? usual : Signals.NEW;
    return new Result(
        results, outputs.map(OutputRecorder::trials), names.stream().map(folder::resolve).toList(), reporter.warnings(), signals);
  }

  /** The currents onto the hidden neurons, or onto the others. */
  public static InputBalance balance(TestResults results, int task, boolean hidden) {
    InputBalance all = results.balances().get(task);
    RecordedUnits units = RecordedUnits.of(results.attributes(), all.excitation().length);
    return all.ofNeurons(Indices.where(units.allNeurons(), neuron -> units.isHidden(neuron) == hidden));
  }

  /** The neurons of an option, counted from 0; null if it is not given, or if it is {@code all}. */
  private static int @Nullable [] indices(@Nullable String neurons) {
    return neurons == null || neurons.equals("all") ? null : NeuronList.parse("", neurons);
  }

  /** The potentials and currents that are to be recorded; null: none. */
  static IntracellularRecorder.@Nullable Choice sampled(IntracellularOptions options) {
    String every = options.recordEvery;
    Double everyMs = every == null ? null : (Double) (1000 * OptionConverters.Seconds.parse("`record_every`: ", every));
    if (options.record == null && everyMs != null) {
      throw new ConfigException("`record_every`: needs `record`, which chooses the neurons");
    }
    return options.record == null ? null : new IntracellularRecorder.Choice(NeuronList.parse("`record`: ", options.record), everyMs);
  }

  /** The check for the folder that gets the trials of a network. Refuses the data directory of another network. */
  static OutputCheck checkOfFolder(Path directory, Path folder, Reporter reporter) {
    boolean another;
    try {
      another = Files.exists(folder.resolve(ParameterSnapshot.FILE_NAME)) && Files.exists(folder.resolve(ConfigLoader.FILE_NAME))
          && !Files.isSameFile(folder, directory);
    } catch (IOException e) {
      throw IoFailures.reading(folder, e);
    }
    if (another) {
      throw new ConfigException("`save_in` " + folder + ": has another network, whose results are not replaced; give another folder");
    }
    return folder.equals(directory) ? reporter.outputs() : reporter.outputs().advising("give another folder with `save_in`");
  }
}
