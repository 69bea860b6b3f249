package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.Converter;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Trials;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scores read the single trials that a conversion has stored. */
class StoredTrialsTest {
  @Test
  void shouldKeepTheActivityOfEachTrialThatWasRecordedInBins(@TempDir Path directory) {
    AttributeTable units = AttributeTable.ofRows(2).with("id", new double[] {1, 2});
    BinnedRecording recording = BinnedRecording.ofTrials(units, 2, 0.5, 2, new float[] {1, 0, 2, 0, 3, 4, 0, 5});
    Path file = directory.resolve("binned.h5");
    ConversionSettings settings =
        new ConversionSettings(Trials.START, Optional.empty(), 0.5, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(), 1);
    Converter.convert(recording, settings, "{}", ProgressListener.NONE).result().write(file);
    SpikeTrains read = SpikeTrains.read(file);
    assertThat(read.trials()).hasSize(2);
    assertThat(read.periodMs()).isEqualTo(1000);
    assertThat(read.trials().get(1).timesMs()).containsExactly(250, 250, 750);
    assertThat(read.trials().get(1).neurons()).containsExactly(0, 1, 1);
    assertThat(read.trials().get(1).counts()).containsExactly(3, 4, 5);
  }
}
