package io.entrain.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.run.RunOptions;
import io.entrain.request.NeuronList;
import io.entrain.request.OptionConverters;
import io.entrain.training.TrainOptions;
import io.entrain.training.checkpoint.RestorePoint;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

class OptionFormsTest {
  private final OptionConverters.Neurons neurons = new OptionConverters.Neurons();
  private final OptionConverters.Time durations = new OptionConverters.Time();
  private final OptionConverters.Checkpoint checkpoints = new OptionConverters.Checkpoint();

  @Test
  void shouldCountNeuronsFrom1() {
    assertThat(NeuronList.parse("", neurons.convert("1:4"))).containsExactly(0, 1, 2, 3);
    assertThat(NeuronList.parse("", neurons.convert("9,1,5:6"))).containsExactly(8, 0, 4, 5);
    assertThat(NeuronList.parse("", neurons.convert("1:2:6"))).containsExactly(0, 2, 4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "a", "1,", "3:1", "1:0:3", "1:2:3:4", "1:", "1:2000000000", "99999999999"})
  void shouldRefuseInvalidListsOfNeurons(String text) {
    assertThatThrownBy(() -> neurons.convert(text)).isInstanceOf(TypeConversionException.class).hasMessageContaining("counted from 1");
  }

  @ParameterizedTest
  @CsvSource({"30s, PT30S", "5m, PT5M", "5min, PT5M", "2h, PT2H", "0s, PT0S"})
  void shouldReadDurations(String text, Duration duration) {
    assertThat(durations.convert(text)).isEqualTo(duration);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5", "m", "-5m", "1.5h", "5 days", "99999999999999999999s"})
  void shouldRefuseInvalidDurations(String text) {
    assertThatThrownBy(() -> durations.convert(text)).isInstanceOf(TypeConversionException.class).hasMessageContaining("30s");
  }

  @ParameterizedTest
  @ValueSource(strings = {"7", "best", "latest"})
  void shouldAcceptNamesOfCheckpoints(String text) {
    assertThat(checkpoints.convert(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "07", "none", "first", "9999999999"})
  void shouldRefuseOtherNamesOfCheckpoints(String text) {
    assertThatThrownBy(() -> checkpoints.convert(text)).isInstanceOf(TypeConversionException.class).hasMessageContaining("'latest'");
  }

  @Test
  void shouldHaveTheDefaultsOfTheEngine() {
    SharedOptions.Training training = new SharedOptions.Training();
    new CommandLine(training).parseArgs();
    assertThat(SharedOptions.runOptions(training, 0)).isEqualTo(new RunOptions(TrainOptions.ofLoops(1), 0));
  }

  @Test
  void shouldReadTheNumberOfALoop() {
    assertThat(RestorePoint.ofOption("12")).isEqualTo(new RestorePoint.Loop(12));
  }
}
