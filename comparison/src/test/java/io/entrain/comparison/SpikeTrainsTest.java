package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.SpikeDatasets;
import java.nio.file.Path;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpikeTrainsTest {
  /** The spikes of a simulation lie at the ends of steps; those of a recording may lie at the beginning of a bin. */
  @Test
  void shouldCountSpikesOnAnEdgeWhereTestAndConvertCountThem(@TempDir Path directory) {
    double[] times = {0, 50, 100, 150};
    Path simulated = directory.resolve("simulated.h5");
    Path recorded = directory.resolve("recorded.h5");
    write(simulated, times, true);
    write(recorded, times, false);
    assertThat(new BinnedSpikes(SpikeTrains.read(simulated), 1, 1, 3, 50).sum(0)).containsExactly(1, 1, 1);
    assertThat(new BinnedSpikes(SpikeTrains.read(recorded), 1, 1, 3, 50).sum(0)).containsExactly(1, 1, 1);
    assertThat(SpikeTrains.read(simulated).trials().getFirst().timesMs()[0]).isCloseTo(50, Offset.offset(1e-4));
    assertThat(SpikeTrains.read(recorded).trials().getFirst().timesMs()[0]).isCloseTo(0, Offset.offset(1e-4));
  }

  private static void write(Path file, double[] timesMs, boolean simulated) {
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current(""));
    if (simulated) {
      writer.attribute("/", "stim_off_ms", 0.0);
    }
    new SpikeDatasets(new long[] {0, timesMs.length}, new double[] {0}, new double[] {150}, new int[] {0})
        .addTo(writer, 1, _ -> timesMs, _ -> new long[timesMs.length]).write(file);
  }
}
