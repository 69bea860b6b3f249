package io.entrain.recordings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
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

  private void requireOrder(String header, String chosen) throws IOException {
    int[] neurons = Stream.of(chosen.split(" ")).mapToInt(Integer::parseInt).toArray();
    read(header + "/" + header.replaceAll("\\w+", "1"))
        .requireOrder(neurons, AttributeTable.ofRows(3).with("id", new String[] {"u9", "u5", "u7"}));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"u9,u5,u7|0 1 2", "u7,u9|2 0", "u5|1", "light|0 1 2", "n1,n2,n10|0 1 2", "n3,n1|2 0", "V1,V2|2 0"})
  void shouldAcceptNamesThatAgreeWithThePositions(String header, String chosen) {
    assertThatCode(() -> requireOrder(header, chosen)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "u5,u7,u9 | 0 1 2 | the column u5 would go to the neuron with the id u9", "u9 | 0 1 | would go to the neuron with the id u5",
        "n1,n10,n2 | 0 1 2 | the column n2 follows n10"
      })
  void shouldRefuseNamesThatShowAnotherOrder(String header, String chosen, String message) {
    assertThatThrownBy(() -> requireOrder(header, chosen)).hasMessageContaining(message);
  }
}
