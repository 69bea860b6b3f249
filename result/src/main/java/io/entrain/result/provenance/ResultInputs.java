package io.entrain.result.provenance;

import io.entrain.comparison.RecordingFile;
import io.entrain.config.upgrade.EarlierResults;
import io.entrain.files.AtomicFile;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.Json;
import io.entrain.files.JsonFields;
import io.entrain.files.TextFile;
import io.entrain.hdf5.Hdf5File;
import io.entrain.training.checkpoint.WeightsId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The inputs from which a score was computed. Files in JSON have them in the field {@value #FIELD}.
 *
 * @param checkpointLoop the loop of the {@link #weights}
 * @param weightsDigest their digest
 * @param recordingSha256 checksum of the recording, as in {@link Provenance.Recording}; empty if it is not known
 * @param fold the fold of the recorded trials that was scored, from 1; 0: all trials
 * @param simulatedTrials number of simulated trials of each task; 0 if it is not known
 */
public record ResultInputs(int checkpointLoop, String weightsDigest, String recordingSha256, int fold, int simulatedTrials) {
  public static final String FIELD = "inputs";

  /** Name of the file with the inputs of the tables of a comparison, which are beside it. */
  public static final String COMPARISON_FILE = "comparison.json";

  private static final String BIN = "bin_ms";

  /** The inputs of a score of the trials in a file of a test or of spikes. */
  public static ResultInputs of(Hdf5File simulated, RecordingFile recording, int fold) {
    return of(simulated, recording.sha256(), fold);
  }

  /** The same for a recording whose checksum is known. */
  public static ResultInputs of(Hdf5File simulated, String recordingSha256, int fold) {
    WeightsId weights = WeightsId.read(simulated);
    int trials = Math.toIntExact(simulated.integer("/", "trials"));
    return new ResultInputs(weights.loop(), weights.digest(), recordingSha256, fold, trials);
  }

  /** Reads the inputs of the comparison in a folder; empty if they are not stored. */
  public static Optional<ResultInputs> ofComparison(Path folder) {
    return ChecksummedJson.read(folder.resolve(COMPARISON_FILE)).map(ResultInputs::in);
  }

  /** Reads the inputs of the score of the fit in a data directory; empty if they are not stored. */
  public static Optional<ResultInputs> ofFit(Path directory) {
    Path file = directory.resolve(ProvenanceFile.FIT_SUMMARY);
    return Files.exists(file) ? Optional.of(in(EarlierResults.fitSummary(JsonFields.parse(file, TextFile.read(file))))) : Optional.empty();
  }

  /** The width of the bins of the comparison in a folder, if it is stored. */
  public static Optional<Integer> binMsOfComparison(Path folder) {
    return ChecksummedJson.read(folder.resolve(COMPARISON_FILE)).filter(json -> json.has(BIN)).map(json -> json.integer(BIN));
  }

  /** Reads the field {@value #FIELD} of an object. */
  public static ResultInputs in(JsonFields json) {
    JsonFields inputs = json.object(FIELD);
    return new ResultInputs(
        inputs.integer(WeightsId.LOOP), inputs.text(WeightsId.DIGEST), inputs.text("recording_sha256"), inputs.integer("fold"),
        inputs.integer("simulated_trials"));
  }

  /** Stores these inputs as those of the comparison in a folder, and returns the file. */
  public Path writeForComparison(Path folder, int binMs) {
    Path file = folder.resolve(COMPARISON_FILE);
    AtomicFile.writeText(file, ChecksummedJson.render(ChecksummedJson.object().put(BIN, binMs).set(FIELD, Json.of(this))));
    return file;
  }

  public WeightsId weights() {
    return new WeightsId(checkpointLoop, weightsDigest);
  }
}
