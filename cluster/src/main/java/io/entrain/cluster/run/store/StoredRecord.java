package io.entrain.cluster.run.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.RunRecord;
import io.entrain.config.upgrade.EarlierRuns;
import io.entrain.files.ChecksummedJson;
import io.entrain.files.DamagedFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/**
 * A run record together with its version, as stored in a file.
 *
 * @param epoch claim under which it was written
 * @param writeCount increases with every write
 * @param record state of the run
 */
record StoredRecord(long epoch, long writeCount, RunRecord record) {
  /** The last one in this order is valid. */
  static final Comparator<StoredRecord> OLDEST_FIRST =
      Comparator.comparingLong(StoredRecord::epoch).thenComparingLong(StoredRecord::writeCount);

  /**
   * Reads a file; empty if it does not exist.
   *
   * @throws DamagedFileException if it is damaged
   */
  static Optional<StoredRecord> read(Path file) {
    return ChecksummedJson.read(file).map(EarlierRuns::record)
        .map(fields -> new StoredRecord(fields.longInteger("epoch"), fields.longInteger("writes"), RunRecordJson.get(fields)));
  }

  String render() {
    ObjectNode json = ChecksummedJson.object();
    RunRecordJson.put(json, record);
    json.put("epoch", epoch);
    json.put("writes", writeCount);
    return ChecksummedJson.render(json);
  }
}
