package io.entrain.recordings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CurrentTableTest {
  @TempDir
  Path folder;

  private CurrentTable read(String lines) throws IOException {
    return CurrentTable.read(Files.writeString(folder.resolve("currents.csv"), lines.replace('/', '\n')));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a,b/0,-1.5/2,3/", "a;b/0;-1,5/2;3//", "Ramp of the light/a\tb/0\t-1.5/2\t3"})
  void shouldReadTheNumbersOfATableAsTheyAre(String lines) throws IOException {
    assertThat(read(lines).values()).isEqualTo(new double[][][] {{{0, -1.5}, {2, 3}}});
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "time,a/0,1/0.02,2/0.04,3 | must have only currents",
        "time_ms,a/0,1/20,2/40,3 | must have only currents",
        ",a/0,1/1,2 | must have only currents",
        "a (pA),b (pA)/50,50 | without a unit",
        "0,1/2,3 | has no header",
        "a,b | has only a header",
        "a,b/1,2/3,x | line 3 contains",
        "a/1//3 | has an empty line before line 4",
        "a,b/1,1e39 | must be a finite number"
      })
  void shouldRefuseWhatIsNoCurrent(String lines, String message) {
    assertThatThrownBy(() -> read(lines)).hasMessageContaining(message);
  }
}
