package io.entrain.job;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.HeldResults.Name;
import io.entrain.files.Json;
import io.entrain.files.TextFile;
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
import io.entrain.result.table.VerdictTable;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronAttributes;
import io.entrain.training.experiment.UnitNames;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.RecordedEffects;
import io.entrain.verdict.SessionEffect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Simulates pairs of trials with and without a change to neurons, synapses or inputs, and saves the effects. */
public final class PerturbJob {
  /**
   * The effect of one perturbation, which is reported as soon as it is known.
   *
   * @param verdicts for each group of neurons, the change of its rate, and what the recording determines of it
   * @param sessions the same for each session, if several are pooled
   * @param files the file with the results, the table of the verdicts, and the file with the spikes if there is one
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
      List<Warning> caveats) implements JobEvent {
    public Document document() {
      return PerturbDocument.of(this);
    }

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

  /** The effects, in the order of the request. */
  public record Result(List<Effect> effects, List<Warning> warnings) {

    public Document document() {
      return effects.size() == 1 ? effects.getFirst().document() : PerturbDocument.of(effects, warnings);
    }
  }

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
  public static Result run(
      PerturbRequest request, @Nullable RecordingFile recording, List<PerturbationChoice> choices, JobContext context) {
    return context.run(reporter -> run(request, recording, choices, reporter));
  }

  /** Names and holds the perturbations of a request, and checks that their files replace nothing else in any of these folders. */
  public static List<PerturbationChoice> plan(PerturbRequest request, List<Path> folders, Reporter reporter) {
    List<PerturbationChoice> requested = RequestedPerturbations.of(request, StoredNetwork.in(request.directory));
    reporter.hold(
        folders.stream().flatMap(
            folder -> Stream.concat(
                requested.stream().map(choice -> heldName(folder, choice.fileName())),
                Stream.ofNullable(request.perturbations).map(table -> Name.of(PerturbationResultsFile.scanFile(folder, table)))))
            .toList());
    List<PerturbationChoice> choices = PerturbationNames.assign(requested, folders);
    OutputCheck check = TestJob.checkOfFolder(request.directory, folderOf(request), reporter)
        .reading(Stream.of(request.perturbations, request.recording, request.drivePattern).filter(Objects::nonNull).toList());
    for (Path folder : folders) {
      for (PerturbationChoice choice : choices) {
        check.require(folder.resolve(PerturbationResultsFile.FOLDER), ResultFiles.perturbation(choice.fileName()));
        if (request.intracellular.record != null) {
          check.require(PerturbationResultsFile.folder(folder, choice), IntracellularRecorder.FILES);
        }
        if (request.spikes != null) {
          check.require(
              PerturbationResultsFile.folder(folder, choice), ResultFiles.spikes(SpikeFormat.parse(request.spikesFormat).fileName()));
        }
      }
      if (request.perturbations != null) {
        check.require(
            PerturbationResultsFile.scanFile(folder, request.perturbations), file -> PerturbationResultsFile.isScan(file, choices));
      }
    }
    return choices;
  }

  /** What a call holds to have the files of a perturbation to itself. */
  public static Name heldName(Path folder, String perturbation) {
    return Name.of(folder.resolve(PerturbationResultsFile.FOLDER).resolve(PerturbationNames.stem(perturbation)));
  }

  private static Path folderOf(PerturbRequest request) {
    return Objects.requireNonNullElse(request.saveIn, request.directory);
  }

  private static Result run(
      PerturbRequest request, @Nullable RecordingFile recording, List<PerturbationChoice> choices, Reporter reporter) {
    Path path = request.directory;
    ExperimentDirectory directory = NewSignals.in(ExperimentDirectory.open(path), request.signals);
    ExperimentConfig config = directory.loaded().experiment();
    Backend backend = HardwareChoice.backend(reporter.context(), directory, request.trials);
    Optional<RecordedTrials> recorded = RecordedTrials.in(path.resolve(ExperimentFiles.RATES));
    SpikeFormat spikes = request.spikes == null ? null : SpikeFormat.parse(request.spikesFormat);
    PerturbationOptions options = new PerturbationOptions(
        request.trials, request.controls, Checkpoints.chosen(directory, RestorePoint.ofOption(request.restore)).orElse(null),
        reporter.context().parallelism(),
        spikes, request.seed, request.saveIn, TestJob.sampled(request.intracellular));
    Path folder = folderOf(request);
    AttributeTable neurons = NeuronAttributes.read(path, RecordedUnits.of(config).allNeurons());
    StoredNetwork network = StoredNetwork.in(directory);
    List<Effect> effects = HardwareChoice.run(backend, hardware -> {
      List<Effect> measured = new ArrayList<>();
      PerturbationRunner runner = new PerturbationRunner(reporter.context().experiment(directory, hardware), options, reporter);
      EffectReview review = new EffectReview(network, runner.network(), recording, reporter);
      runner.run(choices, (tested, writeTrials) -> {
        RecordedEffects judged = review.judge(tested);
        PerturbationResults results = judged.results();
        List<EffectVerdict> verdicts = judged.verdicts();
        List<Path> files = new ArrayList<>();
        if (request.perturbations != null) { // an interrupted scan must not pass for the complete one of an earlier call
          Directories.remove(PerturbationResultsFile.scanFile(folder, request.perturbations));
        }
        files.add(PerturbationResultsFile.write(folder, results));
        writeTrials.run();
        files.add(replaceVerdicts(judged, files.getFirst(), folder, recorded, review));
        if (spikes != null) {
          files.add(PerturbationResultsFile.folder(folder, results.choice()).resolve(spikes.fileName()));
        }
        if (options.intracellular() != null) {
          files.add(PerturbationResultsFile.folder(folder, results.choice()).resolve(IntracellularRecorder.NAME));
        }
        List<SessionEffect> sessions = judged.sessions();
        if (!sessions.isEmpty()) {
          files.add(VerdictTable.writeSessions(results, sessions, folder));
        }
        List<Warning> limits = new PerturbationLimits(path, config).warnings(results, recorded);
        List<Warning> caveats = caveats(results, network, neurons);
        Effect effect = new Effect(
            results, verdicts, sessions, files, config, neurons, recorded, EffectReview.warning(results.title(recorded), verdicts), limits,
            caveats);
        saveReview(effect, folder);
        measured.add(effect);
        reporter.report(effect);
      });
      return measured;
    }, reporter.context());
    if (request.perturbations != null) {
      PerturbationResultsFile.writeScan(folder, request.perturbations, choices);
    }
    effects.stream().flatMap(effect -> effect.caveats().stream()).distinct().forEach(reporter::warn);
    effects.stream().flatMap(effect -> effect.warnings().stream()).distinct().forEach(reporter::warn);
    return new Result(effects, reporter.warnings());
  }

  /** The same numbers can get other verdicts, as for edited areas. Scans that list this perturbation are then no longer what they were. */
  private static Path replaceVerdicts(
      RecordedEffects judged, Path resultsFile, Path folder, Optional<RecordedTrials> recorded, EffectReview review) {
    Path table = PerturbationResultsFile.file(folder, judged.results().choice(), PerturbationResultsFile.VERDICTS_SUFFIX);
    String earlier = Files.exists(table) ? TextFile.read(table) : "";
    Path written = VerdictTable.write(judged.results(), judged.verdicts(), folder, recorded, review.recordingSha256());
    if (!TextFile.read(table).equals(earlier)) {
      PerturbationResultsFile.scans(resultsFile).forEach(Directories::remove);
    }
    return written;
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

  /** What is stored beside the numbers of a perturbation, so that it can be opened again with its verdicts and warnings. */
  private record Review(
      int formatVersion, List<EffectVerdict> effects, List<SessionEffect> sessions, List<Warning> warnings, List<Warning> caveats,
      Document document) {}

  private static void saveReview(Effect effect, Path folder) {
    Review review = new Review(2, effect.verdicts(), effect.sessions(), effect.warnings(), effect.caveats(), effect.document());
    AtomicFile.writeText(PerturbationResultsFile.reviewFile(folder, effect.results().choice()), Json.pretty(Json.of(review)) + "\n");
  }
}
