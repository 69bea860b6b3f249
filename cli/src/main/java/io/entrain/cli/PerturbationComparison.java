package io.entrain.cli;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.LearnedRates;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.VarianceShare;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.ValueText;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.experiment.NeuronAttributes;
import io.entrain.metrics.RecordedTrials;
import io.entrain.metrics.SpikeFormat;
import io.entrain.perturbation.ExpectedRates;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.plot.ComparisonFigure;
import io.entrain.plot.Format;
import io.entrain.table.ComparisonTables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Compares the trials of a perturbation with recorded ones, from the time on at which these differ from the learned trials.
 *
 * @param name name of the files of the perturbation, without extension
 * @param recording converted recording of trials with the same perturbation
 */
record PerturbationComparison(Path directory, String name, Path recording, int binMs, Screen screen) {
  /** Prints the comparison, and draws and writes it to the folder of the perturbation. */
  void run(Format format) {
    PerturbationChoice choice = PerturbationResultsFile.choice(directory, name);
    Path folder = PerturbationResultsFile.folder(directory, choice);
    Path spikes = folder.resolve(SpikeFormat.SONATA.fileName());
    if (!Files.exists(spikes)) {
      throw new ConfigException(spikes + ": there is no such file; test the perturbation again with --spikes all");
    }
    ExpectedRates expected = ExpectedRates.of(ExperimentDirectory.open(directory), choice);
    ComparisonResults results =
        ProgressDisplay.during(screen, "comparing with the recording", () -> compare(spikes, expected, choice.change()));
    screen.line(choice + ": compared " + since(expected.fromMs()));
    CompareCommand.Report.print(screen, results, "RECORDED TRIALS");
    results.shares().forEach(screen::result);
    ComparisonTables.write(results, folder).forEach(file -> screen.line("wrote " + file));
    ComparisonFigure.write(results, folder, format).forEach(file -> screen.line("wrote " + file));
  }

  private String since(double fromMs) {
    return RecordedTrials.in(directory.resolve(ExperimentFiles.RATES))
        .map(trials -> "from " + ValueText.plain(Math.rint(fromMs + trials.startMs()) / 1000) + " s after " + trials.event() + " on")
        .orElse("from " + ValueText.plain(fromMs) + " ms on");
  }

  private ComparisonResults compare(Path spikes, ExpectedRates expected, PerturbationChoice.Change change) {
    boolean between = change instanceof InputChange.Mix; // the same inputs in all tasks
    SpikeTrains ofTasks = SpikeTrains.read(spikes);
    SpikeTrains model = (between ? ofTasks.withTasks(_ -> 0) : ofTasks).from(expected.fromMs());
    SpikeTrains recorded =
        ComparedRecording.ofPerturbation(directory, recording, ofTasks, ComparedRecording.read(recording), between).from(expected.fromMs());
    Optional<LearnedRates> learned = expected.tasks().isEmpty()
        ? Optional.empty()
        : Optional.of(LearnedRates.of(expected.tasks(), expected.rowMs(), expected.fromMs(), model, recorded, binMs));
    AttributeTable neurons = NeuronAttributes.read(directory, model.neurons());
    return new ComparisonResults(
        Comparison.of(model, recorded, binMs, 0, learned),
        VarianceShare.of(model, recorded, binMs, 0, NeuronAttributes.roles(neurons), learned),
        CompareCommand.Report.areas(model, recorded, binMs, 0, neurons, learned), CompareCommand.Report.balance(spikes, model.neurons()),
        neurons, List.of(), change instanceof InputChange ? "learned responses, changed alike" : "learned responses");
  }
}
