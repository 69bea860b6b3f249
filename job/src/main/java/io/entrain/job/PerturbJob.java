package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.HeldResults.Name;
import io.entrain.fit.method.FitMethod;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationNames;
import io.entrain.perturbation.PerturbationOptions;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.perturbation.PerturbationRunner;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.perturbation.Recovery;
import io.entrain.recordings.RecordedTrials;
import io.entrain.request.PerturbRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.UnitNames;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.output.OutputCheck;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.RecordedEffects;
import io.entrain.verdict.SessionEffect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Simulates pairs of trials with and without a change to neurons, synapses or inputs, and saves the effects. */
public final class PerturbJob {
  /**
   * The effect of one perturbation.
   *
   * @param verdicts for each group of neurons, the change of its rate, and what the recording determines of it
   * @param sessions the same for each session, if several are pooled
   * @param files the file with the results, the table of the verdicts, and the file with the spikes if there is one. A row of a scan may
   *     have only the files of the scan
   * @param recorded what is known of the trials that the network has learned
   * @param doubt the warning, if an effect is doubted
   * @param limits the warnings about what the network was not made for, and about its recovery
   * @param caveats the warnings that are about the network, and hold for other perturbations too
   */
  public record Effect(
      PerturbationResults results,
      List<EffectVerdict> verdicts,
      List<SessionEffect> sessions,
      List<Path> files,
      ExperimentConfig config,
      AttributeTable neurons,
      Optional<RecordedTrials> recorded,
      Optional<Warning> doubt,
      List<Warning> limits,
      List<Warning> caveats) {
    /** All warnings about this perturbation. */
    public List<Warning> warnings() {
      return Stream.concat(doubt.stream(), limits.stream()).toList();
    }

    /** Converts a time after the end of the stimulus to seconds after the event that the recorded trials are aligned to. */
    public double seconds(double afterStimulusMs) {
      return PerturbationTimes.seconds(afterStimulusMs, recorded);
    }

    /** A period in such seconds, such as {@code 0.1 to 0.4}. */
    public String period(double fromMs, double toMs) {
      return PerturbationTimes.period(fromMs, toMs, recorded);
    }

    /** The period of the perturbation. */
    public String period() {
      return period(results.fromMs(), results.toMs());
    }

    /** The perturbation as a text for people, with the ids of the units that it lists. */
    public String title() {
      return new UnitNames(neurons).perturbation(results.choice().change().text());
    }
  }

  /**
   * The effects, in the order of the request.
   *
   * @param documents that of each effect
   * @param scanFiles the files with all of them; empty for a single perturbation
   * @param document that of the scan, or of the single perturbation
   */
  public record Result(List<Effect> effects, List<Document> documents, List<Warning> warnings, List<Path> scanFiles, Document document) {}

  /**
   * The perturbations of a request, with the names of their files.
   *
   * @param singles those of them that get their own files
   */
  public record Plan(List<PerturbationChoice> choices, List<PerturbationChoice> singles) {}

  private PerturbJob() {}

  public static Result run(PerturbRequest request, JobContext context) {
    request.check();
    return run(request, request.recording == null ? null : new RecordingFile(request.recording), context);
  }

  /** Runs as a step of a job that has opened the recording, which takes the place of that of the request. */
  public static Result run(PerturbRequest request, @Nullable RecordingFile recording, JobContext context) {
    return context.run(reporter -> run(request, recording, plan(request, List.of(folderOf(request)), reporter), reporter));
  }

  /** Runs perturbations that {@link #plan} has returned. */
  public static Result run(PerturbRequest request, @Nullable RecordingFile recording, Plan plan, JobContext context) {
    return context.run(reporter -> run(request, recording, plan, reporter));
  }

  /** Names and holds the perturbations of a request, and checks that their files replace nothing else in any of these folders. */
  public static Plan plan(PerturbRequest request, List<Path> folders, Reporter reporter) {
    List<PerturbationChoice> requested = RequestedPerturbations.of(request, StoredNetwork.in(request.directory));
    List<EffectFiles> files = folders.stream().map(folder -> new EffectFiles(request, folder)).toList();
    Predicate<PerturbationChoice> isAsked = files.getFirst()::isSingle;
    List<PerturbationChoice> held = requested.stream().filter(isAsked.or(PerturbationNames.mayBeStoredIn(folders))).toList();
    reporter.hold(files.stream().flatMap(each -> each.held(held)).toList());
    List<PerturbationChoice> choices = PerturbationNames.assign(requested, folders);
    IntPredicate isSingle = row -> isAsked.test(requested.get(row))
        || (held.contains(requested.get(row)) && files.stream().anyMatch(each -> each.isStored(choices.get(row))));
    List<PerturbationChoice> singles = IntStream.range(0, choices.size()).filter(isSingle).mapToObj(choices::get).toList();
    OutputCheck check = outputCheck(request, reporter);
    files.forEach(each -> each.require(check, singles));
    return new Plan(choices, singles);
  }

  static OutputCheck outputCheck(PerturbRequest request, Reporter reporter) {
    return TestJob.checkOfFolder(request.directory, folderOf(request), reporter)
        .reading(
            Stream.of(request.perturbations, request.recording, request.drivePattern, request.task.inputs, request.task.wanted)
                .filter(Objects::nonNull).toList());
  }

  /** What a call holds to have the files of a perturbation to itself. */
  static Name heldName(Path folder, String perturbation) {
    return Name.of(folder.resolve(PerturbationResultsFile.FOLDER).resolve(PerturbationNames.stem(perturbation)));
  }

  static Path folderOf(PerturbRequest request) {
    return Objects.requireNonNullElse(request.saveIn, request.directory);
  }

  /** The number of pairs of each condition. A single input is given twice, for the standard errors. */
  static int trials(PerturbRequest request, RequestedTrials inputs) {
    int trials = inputs.trials(request.trials, PerturbRequest.DEFAULT_TRIALS);
    return request.trials == null ? Math.max(2, trials) : trials;
  }

  /** The hardware for this number of trials of each condition. */
  static Backend backend(ExperimentDirectory directory, long trials, Reporter reporter) {
    return HardwareChoice.backend(reporter.context(), directory, Math.clamp(trials, 0, Integer.MAX_VALUE));
  }

  static PerturbationOptions options(PerturbRequest request, int trials, ExperimentDirectory directory, Reporter reporter) {
    return new PerturbationOptions(
        trials, request.controls, Checkpoints.chosen(directory, RestorePoint.ofOption(request.restore)).orElse(null),
        reporter.context().parallelism(), request.spikes == null ? null : SpikeFormat.parse(request.spikesFormat), request.seed,
        request.saveIn, TestJob.sampled(request.intracellular));
  }

  private static Result run(PerturbRequest request, @Nullable RecordingFile recording, Plan plan, Reporter reporter) {
    Path path = request.directory;
    RequestedTrials inputs = RequestedTrials.of(ExperimentDirectory.open(path), request.signals, request.task);
    ExperimentDirectory directory = inputs.directory();
    int trials = trials(request, inputs);
    ExperimentConfig config = directory.loaded().experiment();
    Backend backend = backend(directory, trials * (2 + plan.choices.size() * (1L + request.controls)), reporter);
    Optional<RecordedTrials> recorded = RecordedTrials.in(path.resolve(ExperimentFiles.RATES));
    StoredNetwork network = StoredNetwork.in(directory);
    PerturbationOptions usual = options(request, trials, directory, reporter);
    PerturbationOptions options =
        inputs.readout().map(readout -> usual.with(readout, new DecoderRefits(readout.readout(), network, recording))).orElse(usual);
    EffectFiles files = new EffectFiles(request, folderOf(request));
    AttributeTable neurons = NeuronAttributes.read(path, RecordedUnits.of(config).allNeurons());
    return HardwareChoice.run(backend, hardware -> {
      List<Effect> effects = new ArrayList<>();
      List<Document> documents = new ArrayList<>();
      PerturbationRunner runner = new PerturbationRunner(inputs.on(hardware, reporter.context()), options, reporter);
      EffectReview review = new EffectReview(network, runner.network(), recording, reporter);
      runner.run(plan.choices, (tested, writeTrials) -> {
        RecordedEffects judged = review.judge(tested);
        PerturbationResults results = judged.results();
        boolean isSingle = plan.singles.contains(results.choice());
        boolean pooled = !judged.sessions().isEmpty();
        effects.add(
            new Effect(
                results, judged.verdicts(), judged.sessions(), isSingle ? files.ofSingle(results.choice(), pooled) : files.ofScan(pooled),
                config, neurons, recorded, EffectReview.warning(results.title(recorded), judged.verdicts()),
                new PerturbationLimits(path, config).warnings(results, recorded), caveats(results, network, neurons)));
        documents.add(PerturbDocument.of(effects.getLast()));
        if (isSingle) {
          files.writeSingle(effects.getLast(), documents.getLast(), writeTrials, review.recordingSha256());
        }
      });
      return complete(effects, documents, files, review.recordingSha256(), reporter);
    }, reporter.context());
  }

  private static Result complete(
      List<Effect> effects, List<Document> documents, EffectFiles files, String recordingSha256, Reporter reporter) {
    effects.stream().flatMap(effect -> effect.caveats().stream()).distinct().forEach(reporter::warn);
    effects.stream().flatMap(effect -> effect.warnings().stream()).distinct().forEach(reporter::warn);
    if (files.scan().isEmpty()) {
      return new Result(effects, documents, reporter.warnings(), List.of(), documents.getFirst());
    }
    reporter.advanced("storing the scan", 0, 1);
    Document document = PerturbDocument.ofScan(files.scan().orElseThrow(), effects, reporter.warnings());
    return new Result(effects, documents, reporter.warnings(), files.writeScan(effects, documents, document, recordingSha256), document);
  }

  private static List<Warning> caveats(PerturbationResults results, StoredNetwork network, AttributeTable neurons) {
    List<Warning> caveats = new ArrayList<>();
    if (results.recovery().absence().equals(Optional.of(Recovery.Absence.RESTORED_BY_INPUTS))) {
      boolean lasting = FitMethod.of(network.config()).signalsCondition();
      caveats.add(
          new Warning(
              Warning.Kind.BUILT_IN_RECOVERY,
              "The inputs restore the condition after the perturbation, so a recovery would show no memory, and none is given."
                  + (lasting ? " To ask for one, fit with `inputs` pulses." : "")));
    }
    if (InferredSigns.areUsedBy(results.choice().change().condition(), neurons)) {
      InferredSigns.warning(network).ifPresent(caveats::add);
    }
    return caveats;
  }
}
