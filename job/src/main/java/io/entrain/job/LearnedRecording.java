package io.entrain.job;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.conversion.RecordingIdentity;
import io.entrain.request.InitSources;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.ExperimentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Finds out from its provenance which recording a network has learned, and which of its trials were held out. */
public final class LearnedRecording {
  private LearnedRecording() {}

  /** The file with the rates that a fit has estimated; empty if the network has learned something else. */
  public static Optional<Path> estimatedRates(Provenance provenance) {
    return targetFiles(provenance).stream().filter(file -> file.endsWith(ProvenanceFile.ESTIMATED_RATES) && Files.exists(file)).findFirst();
  }

  private static List<Path> targetFiles(Provenance provenance) {
    return provenance.sources() == null ? List.of() : provenance.sources().targetFiles();
  }

  /** Descriptions of the learned recordings, from the files with the targets. Files that are gone or have changed since say nothing. */
  static List<Session> sessions(Provenance provenance) {
    List<Path> files = targetFiles(provenance).stream().filter(Files::exists).toList();
    boolean changed =
        provenance.recording() != null && estimatedRates(provenance).isEmpty() && !files.isEmpty()
            && !isIdentical(provenance, new RecordingFile(files.getFirst()));
    return changed ? List.of() : files.stream().flatMap(file -> ConvertedRecording.session(file).stream()).toList();
  }

  private static boolean isIdentical(Provenance provenance, RecordingFile file) {
    return provenance.recording() != null && provenance.recording().sha256().equals(file.sha256());
  }

  /** Whether a network has learned this recording, perhaps converted again. If the provenance names none, any recorded rates count. */
  public static boolean isSame(StoredNetwork network, RecordingFile recording) {
    Provenance provenance = network.provenance();
    if (isIdentical(provenance, recording)) {
      return true;
    }
    if (provenance.recording() == null && estimatedRates(provenance).isEmpty()) {
      return Files.exists(network.path().resolve(ExperimentFiles.RATES));
    }
    return sessions(provenance).stream().anyMatch(learned -> RecordingIdentity.areSame(learned, recording.session()));
  }

  /** Whether the rates that a fit has estimated are those of this recording. The fit need not be initialised yet. */
  public static boolean wasEstimatedFrom(Path directory, Session session) {
    return ConvertedRecording.session(directory.resolve(ProvenanceFile.ESTIMATED_RATES))
        .filter(learned -> RecordingIdentity.areSame(learned, session)).isPresent();
  }

  /**
   * Checks that a network has learned a recording. Otherwise, it would be judged by activity that it does not know.
   *
   * @throws ConfigException if the network has learned something else, or a recording with other activity or other tables
   */
  public static void requireSame(StoredNetwork network, RecordingFile recording) {
    if (!isSame(network, recording)) {
      Path directory = network.path();
      Provenance.Recording learned = network.provenance().recording();
      String checksums = learned == null
          ? ""
          : ": its checksum is %s, and that of %s was %s".formatted(recording.sha256(), learned.file(), learned.sha256());
      String reason = sessions(network.provenance()).stream()
          .flatMap(known -> RecordingIdentity.differenceOfTables(known, recording.session()).stream()).findFirst().map(": "::concat)
          .orElse(checksums);
      throw new ConfigException(
          "%s: is not the recording that the network in %s has learned%s; use a new directory".formatted(recording, directory, reason));
    }
  }

  /**
   * The recording that a network has learned; empty if it is not known, is gone, or has changed.
   *
   * @param given where it is now; null: where the provenance says
   * @throws ConfigException if the given file is another recording
   */
  public static Optional<RecordingFile> find(StoredNetwork network, @Nullable RecordingFile given) {
    if (given != null) {
      var _ = given.session(); // refuses a file that is not converted
      requireSame(network, given);
      return Optional.of(given);
    }
    return Optional.ofNullable(network.provenance().recording()).map(learned -> new RecordingFile(learned.file()))
        .filter(file -> file.sessionIfConverted().isPresent() && isSame(network, file));
  }

  /** Whether a recording is known to have the trials that a network has learned, in the same folds. */
  static boolean hasSameFolds(Provenance provenance, RecordingFile recording) {
    if (isIdentical(provenance, recording)) {
      return true;
    }
    List<Session> learned = sessions(provenance);
    return !learned.isEmpty()
        && recording.sessionIfConverted().filter(session -> RecordingValidator.otherSession(learned, session, 1).isEmpty()).isPresent();
  }

  /** Number of folds of a recording; 0 if it is not divided. */
  public static int folds(Session session) {
    return session.trials().has("fold") && !isUndivided(session)
        ? (int) Arrays.stream(session.trials().numbers("fold")).filter(Double::isFinite).max().orElse(0)
        : 0;
  }

  /** Whether a recording was converted without folds. A column {@code fold} is then the user's own. */
  private static boolean isUndivided(Session session) {
    try {
      return new ObjectMapper().readTree(session.provenance()).at("/settings/folds").asInt() == 1;
    } catch (JsonProcessingException _) {
      return false; // written by another program
    }
  }

  /**
   * The fold that these sources hold out; 0: none. Null unless they name a converted recording, because other rates may have been computed
   * from any of its trials.
   */
  static @Nullable Integer foldOf(InitSources sources) {
    OptionalInt fold = sources.heldOutFold();
    boolean converted = sources.targetFiles().stream().limit(1)
        .anyMatch(file -> ConvertedRecording.session(file).isPresent() && (fold.orElse(0) > 0 || ConvertedRecording.hasTrials(file)));
    return converted && fold.isPresent() ? fold.getAsInt() : null;
  }

  /** The fold that a network has not learned, from 1; 0: none; empty if it is not known. */
  public static OptionalInt heldOutFold(Provenance provenance) {
    Integer recorded = provenance.heldOutFold();
    if (recorded == null && provenance.program() == null && provenance.sources() != null) {
      recorded = foldOf(provenance.sources());
    }
    return recorded == null ? OptionalInt.empty() : OptionalInt.of(recorded);
  }

  /** Refuses a fold that is not the one that was held out. */
  public static void requireFold(Path directory, OptionalInt heldOut, @Nullable Integer requested) {
    if (requested != null && heldOut.isPresent() && heldOut.getAsInt() != requested) {
      throw new ConfigException(
          "`fold` %d: the network in %s %s; give that fold, or use a new directory".formatted(
              requested, directory,
              heldOut.getAsInt() == 0 ? "has learned the trials of all folds" : "was made with fold " + heldOut.getAsInt() + " held out"));
    }
  }
}
