package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.HeldResults.Name;
import io.entrain.files.Json;
import io.entrain.perturbation.BatchFolder;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationNames;
import io.entrain.perturbation.PerturbationOptions;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.perturbation.ScreenFile;
import io.entrain.perturbation.ScreenResults;
import io.entrain.perturbation.ScreenRunner;
import io.entrain.recordings.RecordedTrials;
import io.entrain.request.PerturbRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.ChoosableNeurons;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.metrics.RecordedUnits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Silences or drives each of some neurons by itself, and saves the matrix of their effects on all units. */
public final class ScreenJob {
  /**
   * The effects.
   *
   * @param periodS the beginning and the end of the perturbations, in seconds after the event that the recorded trials are aligned to
   */
  public record Result(ScreenResults screen, double[] periodS, Path file, List<Warning> warnings, Document document) {}

  private ScreenJob() {}

  /** {@code request}: it has the option {@code each}. */
  public static Result run(PerturbRequest request, JobContext context) {
    request.check();
    return context.run(reporter -> run(request, reporter));
  }

  /** What a call holds to have the files of a screen to itself. */
  static Name heldName(Path folder, String screen) {
    return Name.of(BatchFolder.SCREENS.in(folder).resolve(PerturbationNames.stem(screen)));
  }

  private static Result run(PerturbRequest request, Reporter reporter) {
    Path path = request.directory;
    Path folder = PerturbJob.folderOf(request);
    PerturbationChoice requested = RequestedPerturbations.of(request, StoredNetwork.in(path)).getFirst();
    reporter.hold(List.of(heldName(folder, requested.fileName())));
    PerturbationChoice choice = ScreenFile.named(folder, requested);
    PerturbJob.outputCheck(request, reporter).require(BatchFolder.SCREENS.in(folder), BatchFolder.SCREENS.files(choice.fileName()));

    RequestedTrials inputs = RequestedTrials.of(ExperimentDirectory.open(path), request.signals, request.task);
    ExperimentDirectory directory = inputs.directory();
    // A trial for each held-out input and each neuron would take too long.
    int trials = request.task.inputs == null
        ? Objects.requireNonNullElse(request.trials, PerturbRequest.DEFAULT_TRIALS)
        : PerturbJob.trials(request, inputs);
    StoredNetwork network = StoredNetwork.in(directory);
    AttributeTable neurons = NeuronAttributes.read(path, RecordedUnits.of(network.config()).allNeurons());
    int screened =
        new ChoosableNeurons(neurons, network.config().population()).matching(choice.change().option(), choice.change().condition())
            .cardinality();
    Backend backend = PerturbJob.backend(directory, trials * (1L + screened), reporter);
    PerturbationOptions options = PerturbJob.options(request, trials, directory, reporter);
    ScreenResults screen = HardwareChoice.run(
        backend, hardware -> ScreenRunner.run(inputs.on(hardware, reporter.context()), choice, options, reporter),
        reporter.context());

    if (InferredSigns.areUsedBy(choice.change().condition(), neurons)) {
      InferredSigns.warning(network).ifPresent(reporter::warn);
    }
    ScreenDocument.zeroByConstruction(screen).ifPresent(reporter::warn);
    Optional<RecordedTrials> recorded = RecordedTrials.in(path.resolve(ExperimentFiles.RATES));
    ScreenDocument words = new ScreenDocument(screen, neurons, recorded);
    Document document = words.document(Identifiability.learnedRecording(path), reporter.warnings());
    inputs.readout().ifPresent(_ -> document.note("A screen measures only rates. For the effects on the outputs, scan the neurons."));
    double[] periodS = {PerturbationTimes.seconds(screen.fromMs(), recorded), PerturbationTimes.seconds(screen.toMs(), recorded)};
    List<Warning> lasting = reporter.warnings().stream().filter(warning -> warning.kind() != Warning.Kind.RUN).toList();
    Path file = ScreenFile.write(
        folder, screen, periodS, Json.of(Map.of("warnings", lasting)), new BatchFolder.Summary(List.of(words.title()), Json.of(document)));
    return new Result(screen, periodS, file, reporter.warnings(), document);
  }
}
