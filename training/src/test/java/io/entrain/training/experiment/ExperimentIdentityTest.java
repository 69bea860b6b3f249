package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.DataFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentIdentityTest {
  @TempDir
  Path directory;

  @Test
  void shouldCreateAnIdentityOnlyOnce() {
    assertThat(ExperimentIdentity.read(directory)).isEmpty();
    ExperimentIdentity drawn = ExperimentIdentity.readOrCreate(directory);
    assertThat(ExperimentIdentity.readOrCreate(directory)).isEqualTo(drawn);
    drawn.requireIn(directory);
  }

  @Test
  void shouldDistinguishTwoExperimentsInTheSameDirectory() {
    ExperimentIdentity first = ExperimentIdentity.create(directory);
    ExperimentIdentity.create(directory);
    assertThatThrownBy(() -> first.requireIn(directory)).isInstanceOf(DataFileException.class).hasMessageContaining("another experiment");
  }

  @Test
  void shouldNotFindAnExperimentInAMissingDirectory() {
    assertThat(ExperimentIdentity.create(directory).isIn(directory.resolve("gone"))).isFalse();
  }

  @Test
  void shouldSayWhatToDoAboutADamagedFile() throws IOException {
    Files.writeString(directory.resolve(ExperimentIdentity.FILE), "nonsense");
    assertThatThrownBy(() -> ExperimentIdentity.readOrCreate(directory))
        .hasMessageContaining(ExperimentIdentity.FILE + ": is damaged: delete it");
  }
}
