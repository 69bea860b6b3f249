package io.entrain.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.engine.parallel.Parallel;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.HeldResults.Name;
import io.entrain.files.Json;
import io.entrain.files.TextFile;
import io.entrain.perturbation.BatchFolder;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.perturbation.ScanFile;
import io.entrain.request.PerturbRequest;
import io.entrain.result.Document;
import io.entrain.result.table.VerdictTable;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.SessionEffect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files in which a request stores its perturbations. A scan has a fixed number of them, whatever the number of its rows. A row also
 * gets the files of a single perturbation if the user has named it, if its spikes or potentials are kept, or if it has these files already,
 * which would otherwise pass for its result.
 *
 * @param folder the data directory, or the folder that takes its place
 */
public record EffectFiles(PerturbRequest request, Path folder) {
  private static final String SESSIONS_SUFFIX = "-sessions.csv";

  /** What is stored beside the numbers of a perturbation, so that it can be opened again with its verdicts and warnings. */
  private record Review(
      int formatVersion, List<EffectVerdict> effects, List<SessionEffect> sessions, List<Warning> warnings, List<Warning> caveats,
      Document document) {}

  /** The name of the scan; empty for a single perturbation. */
  public Optional<String> scan() {
    return Optional.ofNullable(request.perturbations).map(ScanFile::nameOf);
  }

  /** Whether the request asks for the own files of a perturbation. {@code requested}: as the user gave it, before it got a name. */
  boolean isSingle(PerturbationChoice requested) {
    return request.perturbations == null || requested.isNamedByUser() || request.spikes != null || request.intracellular.record != null;
  }

  /** Whether a perturbation has its own files already. {@code named}: with the name of its files. */
  boolean isStored(PerturbationChoice named) {
    return Files.exists(PerturbationResultsFile.file(folder, named));
  }

  /** What the call has to hold. {@code singles}: the perturbations that may get their own files. */
  Stream<Name> held(List<PerturbationChoice> singles) {
    return Stream.concat(
        singles.stream().map(choice -> PerturbJob.heldName(folder, choice.fileName())),
        scan().stream().map(name -> Name.of(BatchFolder.SCANS.file(folder, name))));
  }

  /** Checks that the files of the scan, and those of these single perturbations, replace nothing else. */
  void require(OutputCheck check, List<PerturbationChoice> singles) {
    for (PerturbationChoice choice : singles) {
      check.require(folder.resolve(PerturbationResultsFile.FOLDER), ResultFiles.perturbation(choice.fileName()));
      if (request.intracellular.record != null) {
        check.require(PerturbationResultsFile.folder(folder, choice), IntracellularRecorder.FILES);
      }
      if (request.spikes != null) {
        check.require(PerturbationResultsFile.folder(folder, choice), ResultFiles.spikes(spikesName()));
      }
    }
    scan().ifPresent(name -> check.require(BatchFolder.SCANS.in(folder), BatchFolder.SCANS.files(name)));
  }

  private String spikesName() {
    return SpikeFormat.parse(request.spikesFormat).fileName();
  }

  /** The files of a single perturbation: its numbers, its verdicts, its trials if they are kept, and at last the verdicts by session. */
  List<Path> ofSingle(PerturbationChoice choice, boolean pooled) {
    List<Path> files = new ArrayList<>(List.of(PerturbationResultsFile.file(folder, choice), verdicts(choice)));
    files.addAll(trials(choice));
    if (pooled) {
      files.add(PerturbationResultsFile.file(folder, choice, SESSIONS_SUFFIX));
    }
    return files;
  }

  /** The files with the spikes and the potentials of a perturbation, as far as they are kept. */
  private List<Path> trials(PerturbationChoice choice) {
    List<Path> files = new ArrayList<>();
    if (request.spikes != null) {
      files.add(PerturbationResultsFile.folder(folder, choice).resolve(spikesName()));
    }
    if (request.intracellular.record != null) {
      files.add(PerturbationResultsFile.folder(folder, choice).resolve(IntracellularRecorder.NAME));
    }
    return files;
  }

  /** The files of the scan: its numbers, its verdicts, and the verdicts by session. */
  List<Path> ofScan(boolean pooled) {
    String name = scan().orElseThrow();
    Path scans = BatchFolder.SCANS.in(folder);
    return List.of(BatchFolder.SCANS.file(folder, name), scans.resolve(name + ".csv"), scans.resolve(name + SESSIONS_SUFFIX))
        .subList(0, pooled ? 3 : 2);
  }

  private Path verdicts(PerturbationChoice choice) {
    return PerturbationResultsFile.file(folder, choice, PerturbationResultsFile.VERDICTS_SUFFIX);
  }

  /** Stores a perturbation in its own files. {@code writeTrials}: writes its spikes and potentials. */
  void writeSingle(PerturbJob.Effect effect, Document document, Runnable writeTrials, String recordingSha256) {
    PerturbationResults results = effect.results();
    Path numbers = PerturbationResultsFile.write(folder, results);
    writeTrials.run();
    VerdictTable table = new VerdictTable(false, effect.recorded(), recordingSha256);
    table.add(results, effect.verdicts(), effect.sessions());
    Path verdicts = verdicts(results.choice());
    // The same numbers can get other verdicts, as for edited areas. Scans that list this perturbation are then no longer what they were.
    if (!Files.exists(verdicts) || !TextFile.read(verdicts).equals(table.groups().toString())) {
      PerturbationResultsFile.scans(numbers).forEach(Directories::remove);
    }
    table.groups().write(verdicts);
    if (!effect.sessions().isEmpty()) {
      table.sessions().write(effect.files().getLast());
    }
    AtomicFile.writeText(PerturbationResultsFile.reviewFile(folder, results.choice()), Json.pretty(review(effect, document)) + "\n");
  }

  /** Stores the scan, and returns its files. {@code documents}: that of each effect. */
  List<Path> writeScan(List<PerturbJob.Effect> effects, List<Document> documents, Document document, String recordingSha256) {
    List<ScanFile.Row> rows = Parallel.map(effects.size(), row -> {
      PerturbJob.Effect effect = effects.get(row);
      double[] periodS = {effect.seconds(effect.results().fromMs()), effect.seconds(effect.results().toMs())};
      List<Path> trials = trials(effect.results().choice()).stream().filter(file -> file.toString().endsWith(".h5")).toList();
      return new ScanFile.Row(effect.results(), review(effect, documents.get(row)), periodS, trials);
    });
    List<String> titles = effects.stream().map(effect -> PerturbationTimes.title(effect.title(), effect.period())).toList();
    ScanFile.write(folder, scan().orElseThrow(), rows, new BatchFolder.Summary(titles, Json.of(document)));
    VerdictTable table = new VerdictTable(true, effects.getFirst().recorded(), recordingSha256);
    effects.forEach(effect -> table.add(effect.results(), effect.verdicts(), effect.sessions()));
    boolean pooled = effects.stream().anyMatch(effect -> !effect.sessions().isEmpty());
    List<Path> files = ofScan(pooled);
    table.groups().write(files.get(1));
    if (pooled) {
      table.sessions().write(files.getLast());
    }
    return files;
  }

  private static JsonNode review(PerturbJob.Effect effect, Document document) {
    return Json.of(new Review(2, effect.verdicts(), effect.sessions(), effect.warnings(), effect.caveats(), document));
  }
}
