package io.entrain.job;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.metrics.TestResults;
import io.entrain.metrics.TestResultsFile;
import io.entrain.output.OutputCheck;
import io.entrain.output.ResultFiles;
import io.entrain.simulation.Backend;
import io.entrain.training.TestOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Simulates trials without learning, and saves them in {@code test.h5}. */
public final class TestJob {
  public static final int DEFAULT_TRIALS = 1;

  /**
   * What to test.
   *
   * @param trials number of trials of each task
   * @param neurons those whose currents and spikes are recorded, from 0; null: the first {@code example_neurons}, and those that
   *     figures show
   * @param checkpoint null: the one that a fit has selected, or else the newest, or else the untrained network
   * @param spikes spikes that are written to a separate file; null: none
   * @param seed chooses other random numbers for the trials; null: the usual ones of the network
   * @param folder gets the files; usually the data directory
   */
  public record Request(
      Path directory, int trials, int @Nullable [] neurons, @Nullable RestorePoint checkpoint, TestOptions.@Nullable SpikeOutput spikes,
      @Nullable Long seed, Path folder, TestOptions.Sampling sampling) {
    /** A test with the usual random numbers. */
    public Request(
        Path directory, int trials, int @Nullable [] neurons, @Nullable RestorePoint checkpoint, TestOptions.@Nullable SpikeOutput spikes) {
      this(directory, trials, neurons, checkpoint, spikes, null, directory, TestOptions.Sampling.INDEPENDENT);
    }

    public Request with(TestOptions.Sampling other) {
      return new Request(directory, trials, neurons, checkpoint, spikes, seed, folder, other);
    }
  }

  /** What was measured, and the files that have it. */
  public record Result(TestResults results, List<Path> files, List<Warning> warnings) implements JobEvent {}

  private TestJob() {}

  public static Result run(Request request, JobContext context) {
    Checkpoints.requireUsable(request.directory(), request.checkpoint());
    return run(request, ExperimentDirectory.open(request.directory()), context);
  }

  /** Runs as a step of a job that has opened the directory of the request. */
  public static Result run(Request request, ExperimentDirectory directory, JobContext context) {
    return context.run(reporter -> run(request, directory, reporter));
  }

  private static Result run(Request request, ExperimentDirectory directory, Reporter reporter) {
    Backend backend = HardwareChoice.backend(reporter.context(), directory, request.trials());
    RestorePoint checkpoint = Checkpoints.chosen(directory, request.checkpoint()).orElse(null);
    TestOptions.SpikeOutput spikes = request.spikes();
    TestOptions options =
        new TestOptions(
            request.trials(), request.neurons(), checkpoint, reporter.context().parallelism(), spikes, request.seed(), request.sampling());
    Path folder = request.folder().equals(request.directory()) ? directory.path() : request.folder();
    requireOwnFiles(request, reporter);
    Directories.create(folder);
    reporter.advanced("reading the network", 0, 1);
    TestResults results =
        HardwareChoice.run(
            backend, hardware -> reporter.context().experiment(directory, hardware).test(options, folder, reporter, reporter),
            reporter.context());
    List<String> names = spikes == null ? List.of(TestResultsFile.NAME) : List.of(TestResultsFile.NAME, spikes.format().fileName());
    return new Result(results, names.stream().map(folder::resolve).toList(), reporter.warnings());
  }

  private static void requireOwnFiles(Request request, Reporter reporter) {
    OutputCheck check = checkOfFolder(request.directory(), request.folder(), reporter);
    check.require(request.folder(), ResultFiles.TEST, ResultFiles.TEST_FIGURES);
    if (request.spikes() != null) {
      check.require(request.folder(), ResultFiles.spikes(request.spikes().format().fileName()));
    }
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
