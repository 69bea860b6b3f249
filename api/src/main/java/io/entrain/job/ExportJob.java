package io.entrain.job;

import io.entrain.analysis.LearnedReader;
import io.entrain.checkpoint.RestorePoint;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.experiment.NeuronAttributes;
import io.entrain.export.ExportFormat;
import io.entrain.export.ExportedFiles;
import io.entrain.export.ExportedNetwork;
import io.entrain.export.NetworkExport;
import io.entrain.metrics.RecordedUnits;
import io.entrain.network.SynapseTable;
import io.entrain.provenance.StoredNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes a network as files for another simulator, with a Python script that runs a trial. */
public final class ExportJob {
  /**
   * What to export.
   *
   * @param task the task whose stimulus the network receives, from 0
   * @param trial the test trial with the same initial potentials and feed-forward spikes, from 0
   * @param checkpoint as in {@link TestJob.Request}
   * @param folder null: a folder in the data directory with the name of the format
   */
  public record Request(
      Path directory, ExportFormat format, int task, int trial, @Nullable RestorePoint checkpoint, @Nullable Path folder) {}

  /** The script is the first of the files. */
  public record Result(Path script, List<Path> files, List<Warning> warnings) {}

  private ExportJob() {}

  public static Result run(Request request, JobContext context) {
    return context.run(reporter -> run(request, reporter));
  }

  private static Result run(Request request, Reporter reporter) {
    ExperimentDirectory directory = ExperimentDirectory.open(request.directory());
    Checkpoints.requireUsable(request.directory(), request.checkpoint());
    directory.loaded().parameters().stream().filter(parameter -> parameter.key().equals("cell_model"))
        .forEach(model -> request.format().requireCells(model.value()));
    Path folder = Objects.requireNonNullElse(request.folder(), directory.path().resolve(request.format().folder()));
    reporter.outputs().advising("give another folder with `into`").require(folder, ExportedFiles.of(request.format()));
    InferredSigns.warning(StoredNetwork.in(directory)).ifPresent(reporter::warn);
    Experiment experiment = reporter.during("reading the network", () -> Experiment.read(directory));
    SynapseTable synapses = new LearnedReader(directory, reporter::warn)
        .restore(experiment, Checkpoints.chosenOrLatest(directory, request.checkpoint())).synapses(experiment);
    ExportedNetwork network = ExportedNetwork.of(experiment, synapses, request.task(), request.trial());
    List<Path> files = NetworkExport.write(
        network, NeuronAttributes.read(directory.path(), RecordedUnits.of(experiment.config()).allNeurons()), request.format(), folder);
    NetworkExport.missingParts(network, request.format()).ifPresent(text -> reporter.warn(Warning.Kind.RUN, text));
    return new Result(files.getFirst(), files, reporter.warnings());
  }
}
