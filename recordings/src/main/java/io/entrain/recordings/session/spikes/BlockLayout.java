package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.RecordingBlocks;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.ReadingLog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The meaning of a file whose spikes belong to blocks of the same units, each with its own clock and its own trials. */
record BlockLayout(List<SpikeLayout> blocks, List<String> names) implements Layout {
  /** Divides spikes and trials by some columns that both have. */
  static BlockLayout of(SpikeLayout all, List<SpikeLabels> columns) {
    AttributeTable table = all.trials().table();
    int[] firstTrials = CompositeKey.rowsIn(table, columns).orElseThrow();
    List<List<String>> keys = table.keys(CompositeKey.columnsIn(table, columns));
    List<SpikeLayout> blocks = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (int first : Arrays.stream(firstTrials).distinct().sorted().toArray()) {
      int[] units =
          IntStream.range(0, firstTrials.length).map(spike -> firstTrials[spike] == first ? all.unitOfSpike()[spike] : -1).toArray();
      int[] rows = Indices.where(keys.size(), row -> keys.get(row).equals(keys.get(first)));
      blocks.add(SpikeLayout.ofSession(all.timesS(), units, all.units(), all.trials().select(rows)));
      names.add(String.join("-", keys.get(first)));
    }
    return new BlockLayout(blocks, names);
  }

  @Override
  public Recording read(ReadingLog log) {
    return RecordingBlocks.join(blocks.stream().<Recording>map(block -> block.read(log)).toList(), names);
  }
}
