package io.entrain.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.comparison.RecordingFile;
import io.entrain.files.JsonFields;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.result.provenance.StoredNetwork;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds out whether a recording has trials that a network has learned. A score in these includes the noise that it has learned. */
final class LearnedTrials {
  private LearnedTrials() {}

  /** Whether the recording is the learned one, or another conversion of the same activity with some of the learned trials. */
  static boolean areIn(RecordingFile recording, StoredNetwork network) {
    int heldOutFold = Objects.requireNonNullElse(network.provenance().heldOutFold(), 0);
    return recording.sessionIfConverted().filter(
        session -> LearnedRecording.isSame(network, recording) || LearnedRecording.sessions(network.provenance()).stream()
            .anyMatch(learned -> haveSameSource(recording.path(), learned, session) && share(learned, heldOutFold, session)))
        .isPresent();
  }

  private static boolean haveSameSource(Path file, Session one, Session other) {
    return !Collections.disjoint(digestsOfSource(file, one), digestsOfSource(file, other));
  }

  /** The digests of the file or folder with the activity. A table of trials beside it may have been edited, or belong to other spikes. */
  private static List<String> digestsOfSource(Path file, Session session) {
    JsonNode provenance = JsonFields.parse(file, session.provenance()).node();
    return provenance.path("files").valueStream().filter(each -> each.path("file").asText().startsWith(provenance.path("source").asText()))
        .map(each -> each.path("sha256").asText()).toList();
  }

  private static boolean share(Session learned, int heldOutFold, Session other) {
    Map<String, String> folds = RecordingValidator.folds(learned, "1");
    return RecordingValidator.folds(other, "1").keySet().stream().map(folds::get)
        .anyMatch(fold -> fold != null && !fold.equals(String.valueOf(heldOutFold)));
  }
}
