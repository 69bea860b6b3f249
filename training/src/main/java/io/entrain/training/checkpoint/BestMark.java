package io.entrain.training.checkpoint;

import io.entrain.files.DamagedFileException;
import io.entrain.files.JsonFields;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;

/**
 * Content of the file that names the best checkpoint of an epoch.
 *
 * @param effectiveEpoch as in {@link Manifest}; of several marks, the one with the highest value is valid
 */
record BestMark(CheckpointId id, long effectiveEpoch) {
  static final Comparator<BestMark> BY_EPOCH =
      Comparator.comparingLong(BestMark::effectiveEpoch).thenComparing(mark -> mark.id().epoch(), Comparator.reverseOrder());

  String fileName() {
    return CheckpointNames.best(id.epoch());
  }

  String render() {
    String json = "{\n    \"loop\" : %d,\n    \"revision\" : %d,\n    \"rank\" : %d\n}\n";
    return String.format(Locale.ROOT, json, id.loop(), id.epoch(), effectiveEpoch);
  }

  static BestMark parse(Path file, String json) {
    try {
      JsonFields fields = JsonFields.parse(file, json);
      return new BestMark(new CheckpointId(fields.integer("loop"), fields.longInteger("revision")), fields.longInteger("rank"));
    } catch (DamagedFileException | IllegalArgumentException e) {
      throw new DamagedFileException(file, "does not name a loop", "it is damaged", e);
    }
  }
}
