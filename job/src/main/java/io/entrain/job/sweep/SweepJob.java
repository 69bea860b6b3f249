package io.entrain.job.sweep;

import io.entrain.config.ConfigException;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.fit.variability.RecordedVariability;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.JobTasks;
import io.entrain.job.LearnedRecording;
import io.entrain.job.OtherNodes;
import io.entrain.job.Reporter;
import io.entrain.job.SideBySide;
import io.entrain.job.SourceResolver;
import io.entrain.job.Warning;
import io.entrain.job.fit.FitDirectory;
import io.entrain.job.variant.Combination;
import io.entrain.job.variant.NetworkResult;
import io.entrain.job.variant.Sweep;
import io.entrain.job.variant.SweepFolder;
import io.entrain.job.variant.SweepListener;
import io.entrain.job.variant.SweepSteps;
import io.entrain.job.variant.SweepTable;
import io.entrain.job.variant.SweptParameter;
import io.entrain.request.InitSources;
import io.entrain.request.SweepRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredDesign;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.CopiedNetwork;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.Rewiring;
import io.entrain.training.experiment.StartingCouplingsFile;
import io.entrain.training.initialisation.InitOptions;
import io.entrain.training.initialisation.InitialCouplings;
import io.entrain.training.initialisation.WiringOptions;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Initialises, trains and tests variants of a network, which differ from it in seeds and parameters and in nothing else. */
public final class SweepJob implements SweepListener {
  /** What became of each network, and the tables that say so. */
  public record Result(Path folder, List<NetworkResult> networks, List<Path> files, List<Warning> warnings) {

    public Document document() {
      return SweepDocument.of(this);
    }
  }

  /** The sweep begins. {@code reused}: the networks that an earlier sweep has completed. */
  public record Started(Path folder, int networks, List<Combination> reused) implements JobEvent {}

  /** A network is complete, has failed, or was stopped. {@code networks}: the number in the sweep. */
  public record NetworkEnded(NetworkResult result, int networks) implements JobEvent {}

  private final Reporter reporter;
  private final int networks;
  private final long totalLoops;
  private final AtomicLong trainedLoops = new AtomicLong();

  private SweepJob(Reporter reporter, int networks, int loops) {
    this.reporter = reporter;
    this.networks = networks;
    totalLoops = (long) networks * loops;
  }

  public static Result run(SweepRequest request, JobContext context) {
    request.check();
    Rewiring.refuseResult(request.directory, "sweep");
    CopiedNetwork.refuseTask(request.directory, "sweep");
    CopiedNetwork.refuseSweep(request.directory);
    List<Combination> combinations = Combination.of(SweptParameter.ofOptions(request.set, request.seeds));
    int threads = SideBySide.networks(context, combinations.size(), () -> Sweep.sizes(request.directory, combinations));
    return context.withThreads(threads)
        .run(reporter -> new SweepJob(reporter, combinations.size(), request.loops).run(request, combinations, threads));
  }

  private Sweep plan(SweepRequest request, StoredNetwork network, List<Combination> combinations, int threads) {
    Path directory = request.directory;
    Provenance original = network.provenance();
    InitSources sources = request.sources;
    boolean ownSources = sources == null || isSame(sources, original, directory);
    Provenance provenance = (ownSources ? original : Provenance.of(sources, null, null)).variantOf(directory);
    if (!ownSources && FitMethod.of(network.config()).hasHiddenPopulation()) {
      provenance = provenance.calibrated(InitJob.plannedCalibration(network.config()));
    }
    Optional<Start> start = ownSources ? start(network) : Optional.empty();
    InitOptions options = options(network, provenance, ownSources, start);
    SweepFolder folder = SweepFolder.open(directory, provenance);
    combinations.stream().filter(folder::needsLongerLeadIn).forEach(
        each -> reporter
            .warn(each.name() + ": needs a longer lead-in than the fit has chosen, so stim_off is about 1000 ms in this network"));
    if (!FitMethod.of(network.config()).learnsMeanResponses()) {
      reporter.warn(
          Warning.Kind.NOT_COMPARED,
          "A sweep scores means over trials, so networks with signals get no score. To compare them by their bits per spike, "
              + "cross-validate with each setting.");
    }
    Optional<RecordedVariability> variability = ownSources ? RecordedVariability.read(directory) : Optional.empty();
    SweepSteps steps = new SweepStages(
        reporter.context().sharedBy(Math.min(threads, networks)), options, provenance, variability, StoredDesign.overridesOf(network),
        start.filter(Start::repeatsFallback).isPresent());
    return new Sweep(directory, folder, combinations, new Sweep.Options(request.loops, request.trials, threads, steps), this);
  }

  /** Locks only the folder of the sweep, because the original may train meanwhile. */
  private Result run(SweepRequest request, List<Combination> combinations, int threads) {
    StoredNetwork network = StoredNetwork.in(ExperimentDirectory.open(request.directory));
    Path folder = network.path().resolve(SweepFolder.NAME);
    reporter.outputs().require(folder, ResultFiles.SWEEP);
    return FitDirectory
        .lockedForTasks(folder, reporter, _ -> run(plan(request, network, combinations, threads), combinations, threads));
  }

  private Result run(Sweep sweep, List<Combination> combinations, int threads) {
    SweepFolder folder = sweep.folder();
    OtherNodes others = reporter.context().otherNodes();
    if (!others.haveBegunJob()) {
      reporter.report(new Started(folder.path(), networks, sweep.complete()));
    }
    trainedLoops.set(sweep.loopsDone());
    reporter.advanced(Reporter.TRAINING, trainedLoops.get(), totalLoops);
    others.distribute(new Networks(sweep, folder.path(), combinations.stream().map(Combination::name).toList(), threads));
    List<NetworkResult> results = sweep.run();
    return new Result(folder.path(), results, SweepTable.write(folder, results), reporter.warnings());
  }

  /** The networks as tasks for a cluster. */
  private record Networks(Sweep sweep, Path folder, List<String> names, int slots) implements JobTasks {
    @Override
    public long estimatedBytes(int task) {
      return sweep.estimatedBytes(task);
    }

    @Override
    public boolean isComplete(int task) {
      return sweep.isComplete(task);
    }

    @Override
    public void run(int task, int concurrency) {
      sweep.runOne(task);
    }
  }

  private static boolean isSame(InitSources sources, Provenance original, Path directory) {
    InitSources given = ProvenanceFile.relativeTo(directory, Provenance.of(sources, null, null)).sources();
    return Objects.equals(given, ProvenanceFile.relativeTo(directory, original).sources());
  }

  /** The couplings with which variants begin. {@code repeatsFallback}: they still have those that the original has given up. */
  private record Start(InitialCouplings couplings, boolean repeatsFallback) {}

  /** Those of the original as its calibration has left them, but before they were corrected for stimulations; empty if it has none. */
  private Optional<Start> start(StoredNetwork network) {
    if (!network.directory().files().keepsRecurrentWeights()) {
      return Optional.empty();
    }
    Experiment calibrated = Experiment.read(network.directory());
    Optional<Experiment> uncorrected = StartingCouplingsFile.read(network.directory().files(), calibrated);
    Optional<StoredDesign> design = StoredDesign.read(network);
    if (uncorrected.isEmpty() && calibrated.hasStimulations() && design.filter(of -> of.design().start().stimulations()).isPresent()) {
      reporter.warn(
          Warning.Kind.UNKNOWN_PROVENANCE,
          network.path() + " has not kept its couplings from before they were corrected for stimulations, so the networks of the sweep "
              + "have other targets; fit again in a new directory to compare them with the fit.");
    }
    boolean gaveUp = design.stream().flatMap(of -> of.outcomes().stream())
        .anyMatch(outcome -> outcome == CouplingOutcome.SOME_REMOVED || outcome == CouplingOutcome.ALL_REMOVED);
    return Optional.of(new Start(InitialCouplings.of(uncorrected.orElse(calibrated)), uncorrected.isPresent() && gaveUp));
  }

  private InitOptions options(StoredNetwork network, Provenance provenance, boolean ownSources, Optional<Start> start) {
    ExperimentDirectory original = network.directory();
    Path directory = original.path();
    InitSources sources = provenance.sources();
    if (sources == null) {
      throw new ConfigException(
          "%s: is missing, so it is not known what %s was initialised with; write the options of the initialisation to it, one a line"
              .formatted(directory.resolve(ExperimentFiles.OPTIONS), directory));
    }
    InitOptions options = SourceResolver.resolve(sources);
    if (start.isPresent()) {
      options = options.with(WiringOptions.of(start.get().couplings));
    }
    if (ownSources && LearnedRecording.estimatedRates(provenance).isPresent() && !NetworkReleases.hasTodaysMethod(directory)) {
      reporter.warn(
          Warning.Kind.UNKNOWN_PROVENANCE,
          directory + " was fitted by another method than the networks of the sweep, so compare these only with each other.");
    }
    return options;
  }

  @Override
  public void notice(String text) {
    reporter.warn(Warning.Kind.UNKNOWN_PROVENANCE, text);
  }

  @Override
  public void loopCompleted() {
    reporter.advanced(Reporter.TRAINING, Math.min(trainedLoops.incrementAndGet(), totalLoops), totalLoops);
  }

  @Override
  public void ended(NetworkResult result) {
    reporter.report(new NetworkEnded(result, networks));
  }

  @Override
  public boolean stopRequested() {
    return reporter.stopRequested();
  }
}
