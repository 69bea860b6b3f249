package io.entrain.job;

import io.entrain.analysis.LearnedReader;
import io.entrain.config.ConfigException;
import io.entrain.files.Directories;
import io.entrain.files.HeldResults;
import io.entrain.job.export.ExportFormat;
import io.entrain.job.export.ExportedFiles;
import io.entrain.job.export.ExportedNetwork;
import io.entrain.job.export.NetworkExport;
import io.entrain.job.export.ReadoutArchive;
import io.entrain.network.SynapseTable;
import io.entrain.request.ExportRequest;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.StimulusFile;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.readout.ReadoutFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Writes a network as files for another simulator, with a Python script that runs a trial. */
public final class ExportJob {
  /** In place of a format, this asks for the file of the stimulus alone. */
  public static final String STIMULUS = "stimulus";

  /** The script is the first of the files. For {@link #STIMULUS}, the only file takes its place. */
  public record Result(Path script, List<Path> files, List<Warning> warnings) {}

  private ExportJob() {}

  public static Result run(ExportRequest request, JobContext context) {
    request.check();
    return context.run(reporter -> request.to.equalsIgnoreCase(STIMULUS) ? stimulus(request, reporter) : run(request, reporter));
  }

  private static Result stimulus(ExportRequest request, Reporter reporter) {
    if (request.restore != null || request.task != 1 || request.trial != 1) {
      throw new ConfigException("`to` stimulus: writes all conditions, and takes neither `restore`, `task` nor `trial`");
    }
    ExperimentDirectory directory = ExperimentDirectory.open(request.directory);
    Path folder = Objects.requireNonNullElse(request.into, directory.path().resolve(STIMULUS));
    Path file = folder.resolve(ExperimentFiles.STIMULUS);
    reporter.hold(List.of(HeldResults.Name.of(folder)));
    if (Files.exists(file)) {
      throw new ConfigException(file + ": exists already, and may have been edited; delete it, or give another folder with `into`");
    }
    Experiment experiment = reporter.during("reading the network", () -> Experiment.read(directory));
    Directories.create(folder);
    StimulusFile.writeValues(directory.files(), experiment.tasks().stream().map(TaskTables::stimulus).toList(), file);
    return new Result(file, List.of(file), reporter.warnings());
  }

  private static Result run(ExportRequest request, Reporter reporter) {
    ExportFormat format = ExportFormat.parse(request.to);
    ExperimentDirectory directory = ExperimentDirectory.open(request.directory);
    Checkpoints.requireUsable(request.directory, RestorePoint.ofOption(request.restore));
    directory.loaded().parameters().stream().filter(parameter -> parameter.key().equals("cell_model"))
        .forEach(model -> format.requireCells(model.value()));
    Path folder = Objects.requireNonNullElse(request.into, directory.path().resolve(format.folder()));
    reporter.outputs().advising("give another folder with `into`").require(folder, ExportedFiles.of(format), ReadoutArchive.FILES);
    InferredSigns.warning(StoredNetwork.in(directory)).ifPresent(reporter::warn);
    Experiment experiment = reporter.during("reading the network", () -> Experiment.read(directory));
    SynapseTable synapses = new LearnedReader(directory, reporter::warn)
        .restore(experiment, Checkpoints.chosenOrLatest(directory, RestorePoint.ofOption(request.restore))).synapses();
    ExportedNetwork network = ExportedNetwork.of(experiment, synapses, request.task - 1, request.trial - 1);
    reporter.hold(List.of(HeldResults.Name.of(folder)));
    List<Path> files = new ArrayList<>(
        NetworkExport
            .write(network, NeuronAttributes.read(directory.path(), RecordedUnits.of(experiment.config()).allNeurons()), format, folder));
    files.addAll(ReadoutArchive.write(ReadoutFile.read(directory.files()).map(ReadoutFile::readout), experiment.config().time(), folder));
    NetworkExport.missingParts(network, format).ifPresent(text -> reporter.warn(Warning.Kind.RUN, text));
    return new Result(files.getFirst(), files, reporter.warnings());
  }
}
