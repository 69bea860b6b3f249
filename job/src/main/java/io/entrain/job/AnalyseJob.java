package io.entrain.job;

import io.entrain.analysis.Agreement;
import io.entrain.analysis.NetworkAnalyser;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.perturbation.ChangedRates;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.recordings.RecordedTrials;
import io.entrain.request.AnalyseRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.provenance.StoredResults;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TestedNetwork;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures what trained networks have learned and how they work, and how far they agree. Writes no files. */
public final class AnalyseJob {
  /**
   * The analysis of one network, which is reported as soon as it is known.
   *
   * @param recorded what is known of the trials that it has learned
   * @param warnings those about this network
   * @param copied whether its weights are those of a teacher
   */
  public record Network(Path directory, NetworkAnalysis analysis, Optional<RecordedTrials> recorded, List<Warning> warnings, boolean copied)
      implements JobEvent {

    public Document document() {
      return AnalyseDocument.of(this);
    }
  }

  /** The networks in the order of the request, and the agreement of each pair. */
  public record Result(List<Network> networks, List<Agreement> agreement, List<Warning> warnings) {

    /** The agreement; empty if there is only one network. */
    public Optional<Document> document() {
      return networks.size() < 2 ? Optional.empty() : Optional.of(AnalyseDocument.ofAgreement(this));
    }
  }

  private AnalyseJob() {}

  public static Result run(AnalyseRequest request, JobContext context) {
    request.check();
    return context.run(reporter -> run(request, reporter));
  }

  private static Result run(AnalyseRequest request, Reporter reporter) {
    request.directories.forEach(path -> reporter.outputs().require(path, ResultFiles.ANALYSIS));
    if (request.directories.size() > 1) {
      reporter.outputs().require(request.directories.getFirst(), ResultFiles.AGREEMENT);
    }
    request.directories.forEach(path -> Checkpoints.requireUsable(path, RestorePoint.ofOption(request.restore)));
    List<Network> networks = new ArrayList<>();
    for (Path path : request.directories) {
      ExperimentDirectory directory = ExperimentDirectory.open(path);
      NetworkAnalysis analysis = analyse(directory, request, reporter);
      Optional<RecordedTrials> recorded = RecordedTrials.in(path.resolve(ExperimentFiles.RATES));
      StoredNetwork stored = StoredNetwork.in(directory);
      List<Warning> warnings =
          Stream.concat(Identifiability.warning(stored, analysis.loop()).stream(), InferredSigns.warning(stored).stream()).toList();
      warnings.forEach(reporter::warn);
      networks.add(new Network(path, analysis, recorded, warnings, stored.config().dynamics().learning().rule().hasCopiedWeights()));
      reporter.holdResultsIn(request.directories.toArray(Path[]::new)); // the listener writes the tables
      reporter.report(networks.getLast());
    }
    List<Agreement> agreement = networks.size() < 2
        ? List.of()
        : Agreement.of(networks.stream().map(Network::analysis).toList(), networks.stream().map(AnalyseJob::changedRates).toList());
    return new Result(networks, agreement, reporter.warnings());
  }

  private static NetworkAnalysis analyse(ExperimentDirectory directory, AnalyseRequest request, Reporter reporter) {
    RestorePoint chosen = Checkpoints.chosenOrLatest(directory, RestorePoint.ofOption(request.restore));
    RestorePoint wanted = chosen instanceof RestorePoint.Latest && Checkpoints.store(directory).highestLoop().isEmpty() ? null : chosen;
    JobContext context = reporter.context();
    return HardwareChoice.run(HardwareChoice.backend(context, directory, request.trials), backend -> {
      TestedNetwork network = TestedNetwork
          .open(new LocalExperiment(directory, backend), wanted, context.parallelism(), wanted == null ? _ -> {} : reporter::warn);
      return new NetworkAnalyser(directory, network, reporter).analyse(request.trials, request.groups);
    }, context);
  }

  /** The effects of the stored perturbations of the weights that were analysed. */
  private static Map<String, ChangedRates> changedRates(Network network) {
    StoredResults results = StoredResults.in(network.directory());
    RecordedUnits units = RecordedUnits.of(StoredNetwork.in(network.directory()).config());
    return PerturbationResultsFile.changedRates(network.directory(), units, file -> {
      StoredResult result = results.perturbation(file);
      return result.state() != StoredResult.State.STALE && result.checkpointLoop() == network.analysis().loop();
    });
  }
}
