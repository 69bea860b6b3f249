package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.RecordingFile;
import io.entrain.config.ConfigException;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.result.provenance.StoredNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearnedRecordingTest {
  @TempDir
  Path folder;

  @Test
  void shouldRefuseANetworkThatHasLearnedNoRecording() throws IOException {
    RecordingFile recording = new RecordingFile(Path.of("session.h5"));
    assertThatThrownBy(() -> LearnedRecording.requireSame(StoredNetwork.in(folder), recording))
        .isInstanceOf(ConfigException.class)
        .hasMessage("session.h5: is not the recording that the network in " + folder + " has learned; use a new directory");
    Files.createFile(folder.resolve("rates.h5"));
    assertThatCode(() -> LearnedRecording.requireSame(StoredNetwork.in(folder), recording)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource(quoteCharacter = '`', value = {"1, 0", "2, 2", "\"column block\", 2"})
  void shouldTakeAColumnForFoldsOnlyIfTheRecordingWasDivided(String setting, int folds) {
    AttributeTable trials = AttributeTable.ofRows(2).with("fold", new double[] {1, 2});
    ConvertedRecording.Session session = new ConvertedRecording.Session(
        trials, trials, List.of("task"), new ConvertedRecording.Timing(0, 0.02, 10), "{\"settings\": {\"folds\": " + setting + "}}");
    assertThat(LearnedRecording.folds(session)).isEqualTo(folds);
  }
}
