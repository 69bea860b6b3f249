package io.entrain.job;

import io.entrain.comparison.MeanRateScore;
import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ConfigException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.network.NeuronTable;
import io.entrain.result.Document;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.table.ComparisonTables;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.List;

/** Compares the spikes of the last test of a network with the recorded mean rates that it was initialised with. It needs no trials. */
public final class CompareRatesJob {
  /**
   * The comparison.
   *
   * @param loop the checkpoint that was tested
   * @param file the table of the scores
   */
  public record Result(List<MeanRateScore> scores, int loop, Path file, List<Warning> warnings) {

    public Document document() {
      return CompareDocument.of(this);
    }
  }

  private CompareRatesJob() {}

  /** {@code binMs}: the width of the bins in which responses are compared. */
  public static Result run(Path directory, int binMs, JobContext context) {
    return context.run(reporter -> {
      ExperimentDirectory opened = ExperimentDirectory.open(directory);
      StoredNetwork network = StoredNetwork.in(opened);
      CompareJob.requireMeanResponses(network);
      List<NeuronTable> rates = opened.files().readRates();
      if (rates.isEmpty()) {
        throw new ConfigException(directory + ": the network has learned no recorded rates; name a recording to compare it with");
      }
      reporter.holdResultsIn(directory);
      reporter.outputs().require(directory, ResultFiles.MEAN_RATES);
      Path spikes = CompareJob.spikesOfTest(network, opened.path(), reporter);
      SpikeTrains model = reporter.during("comparing with the recording", () -> SpikeTrains.read(spikes));
      List<MeanRateScore> scores = MeanRateScore.of(
          model, rates, opened.loaded().experiment().time().learnEveryMs(), binMs,
          NeuronAttributes.roles(NeuronAttributes.read(directory, model.neurons())));
      try (Hdf5File file = Hdf5File.open(spikes)) {
        int loop = WeightsId.read(file).loop();
        return new Result(scores, loop, ComparisonTables.write(scores, loop, directory), reporter.warnings());
      }
    });
  }
}
