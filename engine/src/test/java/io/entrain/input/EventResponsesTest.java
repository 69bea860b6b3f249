package io.entrain.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventResponsesTest {
  private static EventResponses responses(int neurons, String args) {
    return create(neurons, "narrowest = 50 ms, widest = 50 ms, " + args);
  }

  private static EventResponses create(int neurons, String args) {
    String text = """
        seed = 1, Ncells = 10, K = 0, L = 1, train_duration = 2000 ms, dt = 1 ms, refrac = 1 ms, LX = %d
        feedforward_rates { plugin = io.entrain.input.EventResponses, args {
          responses = tiled, peak = 100 Hz, base = 1 Hz, %s } }
        """.formatted(neurons, args);
    ExperimentConfig config = ConfigLoader.parse(text, Path.of("")).experiment();
    return new EventResponses(config, config.generators().feedForwardRates());
  }

  /** Time of the highest rate, ms. */
  private static int peak(EventResponses responses, int task, int neuron) {
    double[] rows = new double[2000];
    responses.draw(task, neuron, rows);
    double highest = Arrays.stream(rows).max().orElseThrow();
    int time = 0;
    while (rows[time] < highest) {
      time++;
    }
    return time;
  }

  @Test
  void shouldGiveEachTaskItsOwnSequenceWithOneHotCoding() {
    EventResponses responses =
        create(9, "events = go, go = [0 ms, 0 ms, 0 ms], narrowest = 500 ms, widest = 500 ms, task_coding = one_hot");
    for (int neuron = 0; neuron < 9; neuron++) {
      int peakMs = neuron / 3 * 1000;
      for (int task = 0; task < 3; task++) {
        assertThat(responses.response(task, neuron).applyAsDouble(peakMs)).isCloseTo(neuron % 3 == task ? 101 : 1, within(1e-9));
      }
    }
  }

  @Test
  void shouldRefuseAnUnknownTaskCoding() {
    assertThatThrownBy(() -> responses(2, "events = go, go = 0 ms, task_coding = sparse"))
        .hasMessageEndingWith("task_coding = sparse: must be random or one_hot");
  }

  @Test
  void shouldTileTheTimeFromEachEventToTheNext() {
    EventResponses responses = responses(6, "events = \"cue, go\", cue = 200 ms, go = 1000 ms");
    assertThat(peak(responses, 0, 0)).isEqualTo(200);
    assertThat(peak(responses, 0, 1)).isBetween(599, 600);
    assertThat(peak(responses, 0, 2)).isBetween(999, 1000);
    assertThat(peak(responses, 0, 3)).isEqualTo(1000);
    assertThat(peak(responses, 0, 5)).isBetween(1999, 2000);
  }

  @Test
  void shouldFollowTheTimeOfTheEventInEachTask() {
    EventResponses responses = responses(2, "events = go, go = [100 ms, 300 ms]");
    assertThat(peak(responses, 1, 0)).isEqualTo(peak(responses, 0, 0) + 200);
  }

  @Test
  void shouldTellTasksApartByEventsWithATimeForEachTask() {
    EventResponses responses = responses(4, "events = \"ready, cue\", ready = 0 ms, cue = [900 ms, 900 ms]");
    assertThat(responses.response(0, 0).applyAsDouble(0)).isEqualTo(responses.response(1, 0).applyAsDouble(0)).isEqualTo(101);
    assertThat(responses.response(0, 2).applyAsDouble(950)).isNotCloseTo(responses.response(1, 2).applyAsDouble(950), within(1.0));
  }

  @Test
  void shouldLeaveTheMemoryOfTheTaskToTheNetworkIfInputsAreCues() {
    EventResponses responses = responses(4, "responses = cues, events = \"cue, go\", cue = [0 ms, 0 ms], go = [900 ms, 900 ms]");
    assertThat(responses.response(0, 0).applyAsDouble(100)).isNotCloseTo(responses.response(1, 0).applyAsDouble(100), within(1.0));
    assertThat(responses.response(0, 2).applyAsDouble(1000)).isEqualTo(responses.response(1, 2).applyAsDouble(1000)).isGreaterThan(5);
  }

  @Test
  void shouldBeSilentBetweenCues() {
    EventResponses responses = responses(2, "events = cue, cue = 100 ms, responses = cues");
    assertThat(responses.response(0, 0).applyAsDouble(99)).isEqualTo(1);
    assertThat(responses.response(0, 0).applyAsDouble(200)).isGreaterThan(5);
    assertThat(responses.response(0, 0).applyAsDouble(1500)).isCloseTo(1, within(0.01));
  }

  @Test
  void shouldNameAnEventWithoutATime() {
    assertThatThrownBy(() -> responses(2, "events = \"cue, go\", cue = 100 ms")).isInstanceOf(ConfigException.class)
        .hasMessage("feedforward_rates.args: events = cue, go: there is no argument go with its time");
  }

  @Test
  void shouldRefuseATaskWithoutATime() {
    assertThatThrownBy(() -> responses(2, "events = cue, cue = [0 ms, 0 ms]").response(2, 0)).isInstanceOf(ConfigException.class)
        .hasMessage("feedforward_rates.args: event 1 has 2 times: there is a condition 3");
  }

  private static double highest(EventResponses responses, int task, int neurons, double timeMs) {
    return IntStream.range(0, neurons).mapToDouble(neuron -> responses.response(task, neuron).applyAsDouble(timeMs)).max().orElseThrow();
  }

  @Test
  void shouldLeaveNoTimeWithoutAResponseInAnyTask() {
    EventResponses responses =
        create(60, "narrowest = 10 ms, widest = 50 ms, events = \"cue, go\", cue = [0 ms, 0 ms], go = [500 ms, 1500 ms]");
    for (int time = 0; time < 2000; time += 10) {
      assertThat(highest(responses, 0, 60, time)).as("short, %d ms", time).isGreaterThan(10);
      assertThat(highest(responses, 1, 60, time)).as("long, %d ms", time).isGreaterThan(10);
    }
  }

  @Test
  void shouldNotRespondBeforeTheEvent() {
    EventResponses responses = create(40, "narrowest = 10 ms, widest = 50 ms, events = cue, cue = 300 ms");
    assertThat(highest(responses, 0, 40, 299)).isEqualTo(1);
    assertThat(highest(responses, 0, 40, 300)).isEqualTo(101);
  }

  @Test
  void shouldGiveLongIntervalsMoreNeurons() {
    EventResponses responses = create(40, "narrowest = 50 ms, widest = 50 ms, events = \"cue, go\", cue = 0 ms, go = 1500 ms");
    assertThat(IntStream.range(0, 40).filter(neuron -> peak(responses, 0, neuron) < 1490).count()).isBetween(28L, 31L);
  }

  @Test
  void shouldLetTheLastNeuronsFireAtThePeakRateIfTheyAreTonic() {
    EventResponses responses = responses(5, "events = cue, cue = [200 ms, 300 ms], tonic = 2");
    assertThat(peak(responses, 0, 2)).isEqualTo(1999);
    assertThat(responses.response(0, 3).applyAsDouble(0)).isEqualTo(responses.response(1, 4).applyAsDouble(1500)).isEqualTo(100);
  }

  @Test
  void shouldRefuseTonicNeuronsThatLeaveNoneForAnEvent() {
    assertThatThrownBy(() -> responses(2, "events = cue, cue = 0 ms, tonic = 2"))
        .hasMessage("feedforward_rates.args: tonic = 2: must be at least 0, and leave one of the LX = 2 neurons for each event");
  }

  @Test
  void shouldAcceptAnEventThatIsCalledTonic() {
    assertThat(peak(responses(2, "events = tonic, tonic = 200 ms"), 0, 0)).isEqualTo(200);
  }

  @Test
  void shouldRefuseWidthsInTheWrongOrder() {
    assertThatThrownBy(() -> create(2, "narrowest = 80 ms, widest = 50 ms, events = cue, cue = 0 ms")).isInstanceOf(ConfigException.class)
        .hasMessage("feedforward_rates.args: narrowest = 80.0 ms: must be positive, and at most widest = 50.0 ms");
  }
}
