package io.entrain.cli;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.Baseline;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.MeanOfOtherTrials;
import io.entrain.comparison.SpikeStatistics;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.StimulationEffect;
import io.entrain.comparison.VarianceShare;
import io.entrain.config.ConfigException;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.experiment.NeuronAttributes;
import io.entrain.hdf5.Hdf5File;
import io.entrain.linalg.Quantiles;
import io.entrain.metrics.InputBalance;
import io.entrain.metrics.SpikeFormat;
import io.entrain.metrics.TestResults;
import io.entrain.plot.ComparisonFigure;
import io.entrain.plot.Format;
import io.entrain.recording.Stimulation;
import io.entrain.table.ComparisonTables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the spikes of a network with a recording. */
@Command(
    name = "compare",
    description = {
      "Compare the spikes of a network with a recording.",
      "Both must have the same neurons and tasks. First run 'entrain test DIR -n 100 --spikes all'."
    },
    footer = "  entrain compare my-data recorded-spikes.h5 --bin 50")
final class CompareCommand extends BaseCommand {
  static final int BIN_MS = 50;

  @Mixin
  private SharedOptions.Figures figures;
  @Mixin
  private SharedOptions.Output output;

  @Parameters(paramLabel = "DIR", description = "Data directory with spikes.h5.")
  private Path directory;

  @Parameters(paramLabel = "RECORDING", description = "Recorded spikes, in a file like spikes.h5.")
  private Path recording;

  @Option(
      names = "--bin",
      paramLabel = "MS",
      converter = OptionConverters.Positive.class,
      defaultValue = "" + BIN_MS,
      description = "Width of the bins in which responses are compared, ms (default: ${DEFAULT-VALUE}).")
  private int binMs;

  @Option(
      names = "--fold",
      paramLabel = "K",
      converter = OptionConverters.Positive.class,
      description = "Also compare separately the recorded trials of fold K, which 'entrain init --fold K' left out.")
  private @Nullable Integer fold;

  @Option(
      names = "--perturbation",
      paramLabel = "NAME",
      description = "Compare with the trials of a perturbation, such as shift-go-300-ms: the name of its files, which "
          + "'entrain test DIR --shift ... --spikes all' prints.")
  private @Nullable String perturbation;

  @Override
  public Integer call() {
    Format format = Format.parse(figures.name());
    Screen screen = screen(output.json());
    if (perturbation != null) {
      if (fold != null) {
        throw new ConfigException("--fold: cannot be combined with --perturbation; the network has learned none of these trials");
      }
      new PerturbationComparison(directory, perturbation, recording, binMs, screen).run(format);
      return ExitCode.OK;
    }
    Report.compare(directory, recording, binMs, fold == null ? 0 : fold, format, screen);
    return ExitCode.OK;
  }

  /** Prints the comparison. Separate from the command, because {@code --help} must not load classes of the engine. */
  static final class Report {
    private Report() {}

    /** Compares the last test of a network with a recording, prints the result and draws figures. {@code fold}: 0 if none was held out. */
    static ComparisonResults compare(Path directory, Path recording, int binMs, int fold, Format format, Screen screen) {
      Path model = directory.resolve(SpikeFormat.SONATA.fileName());
      if (!Files.exists(model)) {
        throw new ConfigException(model + ": there is no such file; 'entrain test --spikes all' creates it");
      }
      ComparisonResults results =
          ProgressDisplay.during(screen, "comparing with the recording", () -> results(directory, model, recording, binMs, fold, screen));
      print(screen, results, "HELD-OUT TRIALS");
      results.shares().forEach(screen::result);
      StimulationReport.print(results.stimulations(), screen);
      new SingleTrialReport(directory, recording, fold, screen).run();
      ComparisonTables.write(results, directory).forEach(file -> screen.detail("wrote " + file));
      ComparisonFigure.write(results, directory, format).forEach(file -> screen.detail("wrote " + file));
      return results;
    }

    private static ComparisonResults results(
        Path directory, Path model, Path recording, int binMs, int fold, Screen screen) {
      SpikeTrains ofAll = SpikeTrains.read(model);
      SpikeTrains allRecorded = ComparedRecording.read(recording);
      ComparedRecording.requireFitting(directory, recording, ofAll, allRecorded, fold).ifPresent(screen::text);
      List<Stimulation> stimulations = ExperimentFiles.stimulations(directory);
      int undisturbed = ofAll.tasks() - stimulations.size();
      SpikeTrains ofModel = ofAll.select(trial -> trial.task() < undisturbed);
      SpikeTrains recorded = allRecorded.select(trial -> trial.task() < undisturbed);
      Optional<MeanOfOtherTrials> mean = MeanOfOtherTrials.of(ofModel, recorded, binMs, fold);
      Comparison comparison = Comparison.of(ofModel, recorded, binMs, fold, mean);
      AttributeTable neurons = NeuronAttributes.read(directory, ofModel.neurons());
      return new ComparisonResults(
          comparison, VarianceShare.of(ofModel, recorded, binMs, fold, NeuronAttributes.roles(neurons), mean),
          areas(ofModel, recorded, binMs, fold, neurons, mean), balance(model, ofModel.neurons()), neurons,
          StimulationEffect.of(ofAll, allRecorded, fold, stimulations), "mean of the fitted trials (PSTH)");
    }

    /** The shares of variance in each area, in the held-out trials if there are any; empty if there are not at least two areas. */
    static List<VarianceShare> areas(
        SpikeTrains model, SpikeTrains recorded, int binMs, int fold, AttributeTable neurons, Optional<? extends Baseline> mean) {
      List<String> areas =
          IntStream.range(0, neurons.rows()).mapToObj(neuron -> neurons.textOr(TestResults.AREA, neuron, "other")).toList();
      if (areas.stream().distinct().count() < 2) {
        return List.of();
      }
      List<VarianceShare> shares = VarianceShare.of(model, recorded, binMs, fold, areas, mean);
      return (fold == 0 ? shares : shares.subList(shares.size() / 2, shares.size())).reversed();
    }

    static InputBalance balance(Path spikes, int neurons) {
      try (Hdf5File file = Hdf5File.open(spikes)) {
        return InputBalance.mean(InputBalance.read(file), neurons);
      }
    }

    /** {@code trials}: heading of the trials in which network and yardstick are compared. */
    static void print(Screen screen, ComparisonResults results, String trials) {
      Comparison comparison = results.comparison();
      InputBalance balance = results.balance();
      List<VarianceShare> shares = results.shares();
      TextTable table = new TextTable("MEDIAN", "NETWORK", "RECORDING", "DISTANCE");
      add(table, "firing rate (Hz)", comparison, SpikeStatistics::ratesHz);
      add(table, "CV of intervals", comparison, SpikeStatistics::intervalCv);
      add(table, "Fano factor", comparison, SpikeStatistics::fano);
      add(table, "correlation of counts", comparison, SpikeStatistics::countCorrelations);
      table.lines().forEach(screen::detail);
      double ceiling = median(comparison.ceiling());
      screen.detail(
          String.format(Locale.ROOT, "correlation of responses: median %.3f", median(comparison.correlation()))
              + (Double.isNaN(ceiling) ? "" : String.format(Locale.ROOT, "; at most %.3f can be expected", ceiling)));
      double bits = median(comparison.bitsPerSpike());
      if (!Double.isNaN(bits)) {
        screen.detail(String.format(Locale.ROOT, "bits per spike: median %.3f", bits));
        if (bits < 0) {
          screen.detail(
              "Below 0: most neurons are predicted worse than by their mean rate. In the explained variance, strong responses count most.");
        }
      }
      if (Quantiles.of(balance.excitation()).count() > 0) {
        screen.detail(
            String.format(
                Locale.ROOT, "mean synaptic current in the network: excitation %.3f, inhibition %.3f (medians)",
                median(balance.excitation()),
                median(balance.inhibition())));
      }
      TextTable variance = new TextTable("RECORDED TRIALS", "NEURONS", "EXPLAINABLE VARIANCE", "EXPLAINED BY THE NETWORK");
      for (VarianceShare share : shares) {
        variance.add(
            share.trials() + " (" + share.trialCount() + ")", share.neurons() + " (" + share.neuronCount() + ")",
            percent(share.explainable()), percent(share.explained()));
      }
      variance.lines().forEach(screen::detail);
      if (shares.size() > 1 && shares.getFirst().explained().value() > 1.005) {
        screen.detail("More than 100 % in fitted trials: the network has also learned some of their noise. Judge it by held-out trials.");
      }
      TextTable yardstick = new TextTable(trials, "NEURONS", "NETWORK", results.baseline().toUpperCase(Locale.ROOT));
      shares.stream().filter(share -> share.explainedByMean().isKnown()).forEach(
          share -> yardstick.add(
              String.valueOf(share.trialCount()), share.neurons() + " (" + share.neuronCount() + ")", percent(share.explained()),
              percent(share.explainedByMean())));
      if (yardstick.rows() > 0) {
        yardstick.lines().forEach(screen::line);
      }
      FitVerdict.variability(comparison).ifPresent(screen::text);
      if (shares.stream().allMatch(share -> Double.isNaN(share.explained().value()))) {
        screen.line(
            "the explained variance is not known: it needs two trials of the network and of a recorded task, with more than noise");
      }
      screen.detail("DISTANCE is 0 if a measure has the same distribution in network and recording, and 1 if they do not overlap");
    }

    private static void add(TextTable table, String name, Comparison comparison, Function<SpikeStatistics, double[]> measure) {
      double[] model = measure.apply(comparison.model());
      double[] recorded = measure.apply(comparison.recorded());
      table.add(name, text(median(model)), text(median(recorded)), text(Comparison.distance(model, recorded)));
    }

    private static String text(double value) {
      return RunText.number("%.3f", value);
    }

    private static double median(double[] values) {
      return Quantiles.of(values).median();
    }

    private static String percent(VarianceShare.Share share) {
      if (!share.isKnown()) {
        return "-";
      }
      return Double.isNaN(share.error())
          ? String.format(Locale.ROOT, "%.1f %%", 100 * share.value())
          : String.format(Locale.ROOT, "%.1f \u00b1 %.1f %%", 100 * share.value(), 100 * share.error());
    }
  }
}
