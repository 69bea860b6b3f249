package io.entrain.recordings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.recordings.Dose.Direction;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoseResponseTest {
  private static final Map<String, Double> EFFECTS = Map.of("weak", 10.0, "strong", 16.0, "elsewhere", 100.0);
  private static final List<Stimulation> LEARNED = List.of(light("weak", 0, 1), light("strong", 0, 4), light("elsewhere", 1, 2));

  /** The sign of the dose is the direction; NaN: neither this nor the intensity is known. */
  private static Stimulation light(String name, int neuron, double dose) {
    BitSet neurons = new BitSet();
    neurons.set(neuron);
    Dose stated = Double.isNaN(dose) ? Dose.UNKNOWN : new Dose(Direction.of(dose), OptionalDouble.of(Math.abs(dose)));
    return new Stimulation(1, 0, name, 0, 100, neurons, true).with(stated);
  }

  private static double effect(DoseResponse response) {
    return response.terms().stream()
        .mapToDouble(
            term -> term.weight() * term.stimulations().stream().mapToDouble(each -> EFFECTS.get(each.name())).average().orElseThrow())
        .sum();
  }

  @ParameterizedTest
  @CsvSource({"1,10,false", "2,12,false", "4,16,false", "0.5,5,true", "8,32,true", "-2,-20,true", "NaN,13,false"})
  void shouldInterpolateBetweenLearnedDosesAndBeProportionalBeyondThem(double dose, double expected, boolean extrapolated) {
    DoseResponse response = DoseResponse.of(light("new", 0, dose), LEARNED);
    assertThat(effect(response)).isCloseTo(expected, within(1e-12));
    assertThat(response.extrapolated()).isEqualTo(extrapolated);
  }

  @Test
  void shouldPreferTheSameDirection() {
    List<Stimulation> learned = List.of(light("weak", 0, -1), light("strong", 0, 4));
    assertThat(effect(DoseResponse.of(light("new", 0, 2), learned))).isEqualTo(8);
  }

  @Test
  void shouldTakeALearnedStimulationAsItIs() {
    Stimulation weak = light("weak", 0, Double.NaN);
    assertThat(effect(DoseResponse.of(weak, List.of(weak, light("strong", 0, Double.NaN))))).isEqualTo(10);
  }

  @Test
  void shouldCompareOnlyTheIntensitiesOfOtherNeurons() {
    assertThat(effect(DoseResponse.of(light("new", 2, -1), List.of(light("elsewhere", 1, 2))))).isEqualTo(50);
  }

  @Test
  void shouldReverseTheEffectForTheOtherDirectionWithoutIntensities() {
    Stimulation excite = light("weak", 0, 1).with(new Dose(Optional.of(Direction.EXCITE), OptionalDouble.empty()));
    assertThat(effect(DoseResponse.of(light("new", 0, -3), List.of(excite)))).isEqualTo(-10);
  }

  @Test
  void shouldPredictNothingWithoutALearnedStimulation() {
    assertThat(DoseResponse.of(light("new", 0, 1), List.of())).isEqualTo(new DoseResponse(List.of(), false));
  }
}
