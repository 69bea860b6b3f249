package io.entrain.training.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NeuronAttributesTest {
  @TempDir
  Path directory;

  @ParameterizedTest
  @CsvSource({"2, 3, 1, from 1", "1, 2, 0, from 0"})
  void shouldFindTheNeuronOfEachRowByItsNumber(int first, int second, int third, String what) throws IOException {
    Files.writeString(
        directory.resolve(NeuronAttributes.FILE), "area,neuron\nM1,%d\nV1,%d\nALM,%d\n".formatted(first, second, third));
    assertThat(NeuronAttributes.read(directory, 3).text("area", 0)).as(what).isEqualTo("ALM");
    assertThat(NeuronAttributes.read(directory, 3).text("area", 2)).as(what).isEqualTo("V1");
  }
}
