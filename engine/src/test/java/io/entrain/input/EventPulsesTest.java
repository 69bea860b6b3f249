package io.entrain.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import java.nio.file.Path;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventPulsesTest {
  private static EventPulses pulses(String settings) {
    String text = """
        seed = 1, Ncells = 10, K = 0, L = 1, train_duration = 200 ms, dt = 1 ms, refrac = 1 ms, LX = 5
        feedforward_rates { plugin = io.entrain.input.EventPulses, args {
          events = "start, cue, go", start = 0 ms, cue = [50 ms, 60 ms], go = [150 ms, 198 ms], duration = 4 ms, peak = 100 Hz } }
        """;
    ExperimentConfig config = ConfigLoader.parse(text + settings, Path.of("")).experiment();
    return new EventPulses(config, config.generators().feedForwardRates());
  }

  private static int[] activeRows(int task, int neuron) {
    double[] rows = new double[200];
    pulses("").draw(task, neuron, rows);
    return IntStream.range(0, rows.length).filter(row -> rows[row] > 0).toArray();
  }

  @Test
  void shouldTellTheTaskOnlyAtTheFirstEventWithATimeForEach() {
    assertThat(activeRows(1, 0)).containsExactly(0);
    assertThat(activeRows(0, 1)).containsExactly(50, 51, 52, 53);
    assertThat(activeRows(1, 1)).isEmpty();
    assertThat(activeRows(1, 2)).containsExactly(60, 61, 62, 63);
    assertThat(activeRows(0, 3)).containsExactly(150, 151, 152, 153);
    assertThat(activeRows(1, 3)).containsExactly(198, 199);
    assertThat(activeRows(0, 4)).hasSize(200);
    assertThat(DoubleStream.of(59, 61, 100).map(ms -> pulses("").toldFraction(1, ms))).containsExactly(0.0, 0.25, 1.0);
  }

  @ParameterizedTest
  @CsvSource({"LX = 6, must be 5", "feedforward_rates.args.duration = 101 ms, to 100 ms", "lead_in = 100 ms, must be at most 99"})
  void shouldRefuseLongPulsesAndAnotherNumberOfNeurons(String setting, String rule) {
    assertThatThrownBy(() -> pulses(setting)).hasMessageContaining(rule);
  }

  @Test
  void shouldMoveOnlyThePulseOfAShiftedEvent() {
    double[] rows = new double[200];
    pulses("").draw(0, 3, new double[] {0, 10, -30}, rows);
    assertThat(IntStream.range(0, rows.length).filter(row -> rows[row] > 0)).containsExactly(120, 121, 122, 123);
  }

  @Test
  void shouldJitterOnlyIfThatIsAnArgumentAndNoEvent() {
    assertThat(pulses("").jitter()).isZero();
    assertThat(pulses("feedforward_rates.args.jitter = 0.25").jitter()).isEqualTo(0.25);
    assertThat(pulses("feedforward_rates.args { events = \"start, cue, jitter\", jitter = 150 ms }").jitter()).isZero();
  }

  @Test
  void shouldReadMixtures() {
    assertThat(pulses("feedforward_rates.args.mixtures = \"2&1\"").mixtures()).containsExactly(new EventPulses.Mixture(1, 0));
    assertThat(pulses("feedforward_rates.args.mixtures = \"\"").mixtures()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"jitter = 1, below 1", "mixtures = \"1&3\", from 1 to 2", "mixtures = \"1&1\", different conditions",
    "mixtures = left, such as"})
  void shouldRefuseVariationsThatCannotBeTrained(String argument, String rule) {
    assertThatThrownBy(() -> pulses("feedforward_rates.args." + argument)).hasMessageContaining(rule);
  }
}
