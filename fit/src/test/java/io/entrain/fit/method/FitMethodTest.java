package io.entrain.fit.method;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.fit.FitTiming;
import io.entrain.fit.RecordedNetwork;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.calibration.SessionGroup;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.DesignSetting;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.FitDesign.Correction;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.network.NetworkRequest;
import io.entrain.fit.rates.GivenRates;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.Stimulation;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FitMethodTest {
  private static final Stimulation LIGHT = new Stimulation(1, 0, "light", 0, 100, new BitSet(), true);

  private static FitDesign design(Inputs inputs, boolean coupled, String parameters, String overrides) {
    return RecordedNetwork.method(inputs)
        .design(NetworkTraits.of(config(inputs, parameters), coupled, List.of()), FitSettings.parse(overrides));
  }

  private static ExperimentConfig config(Inputs inputs, String parameters) {
    return ConfigLoader.parse("""
        seed = 1, K = 0, sig = 0.65, LX = 30
        feedforward_rates { plugin = io.entrain.input.EventResponses, args { events = go, go = 0 ms, responses = %s } }
        %s
        """.formatted(inputs.text(), parameters), Path.of("")).experiment();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      TILED | true  | ''                  | ''               | true  | 400  | 0  | 4
      TILED | true  | ''                  | frozen_pilots=false | true | 400 | 4 | 4
      TILED | false | ''                  | ''               | true  | 2    | 4  | 4
      TILED | false | weight_bound = 9 ms | ''               | false | 2    | 20 | 50
      TILED | true  | LX = 4001           | ''               | false | 400  | 50 | 50
      TILED | true  | ''                  | regression=false | false | 1000 | 50 | 50
      CUES  | true  | ''                  | ''               | false | 2    | 20 | 50
      CUES  | false | ''                  | loops=7          | false | 2    | 7  | 7
      """)
  void shouldChooseTheStartThePenaltyAndTheLoopsTogether(
      Inputs inputs, boolean coupled, String parameters, String overrides, boolean regression, double penalty, int pilotLoops, int loops) {
    FitDesign design = design(inputs, coupled, parameters, overrides);
    assertThat(design.start().regression()).isEqualTo(regression);
    assertThat(design.penalties().recurrent()).isEqualTo(penalty);
    assertThat(design.lastPilotLoop(1)).isEqualTo(pilotLoops);
    assertThat(design.trainOptions(1, null).loops()).isEqualTo(loops);
  }

  @ParameterizedTest
  @CsvSource({"false, true, 50", "false, false, 4", "true, true, 20", "true, false, 4"})
  void shouldTrainLongerOnlyIfAStimulationIsLearned(boolean coupled, boolean learned, int loops) {
    NetworkTraits traits = NetworkTraits.of(config(Inputs.TILED, ""), coupled, List.of(LIGHT.with(learned)));
    assertThat(new Tiled(true).design(traits, DesignOverrides.NONE).training().plannedLoopsPerTask()).isEqualTo(loops);
  }

  @Test
  void shouldPlanForALimitButKeepTheDefaultForALaterFitWithoutOne() {
    FitDesign design = FitMethod.named("tiled").design(NetworkTraits.generated(true), OptionalInt.of(3), DesignOverrides.NONE);
    assertThat(design.training().plannedLoopsPerTask()).isEqualTo(3);
    assertThat(design.trainOptions(2, null).loops()).isEqualTo(8);
  }

  @ParameterizedTest
  @CsvSource({"'', '', ITERATED", "'', calibration=false, SKIPPED", "K = 5, '', NOT_POSSIBLE"})
  void shouldCalibrateNetworksWithoutStaticSynapses(String parameters, String overrides, Correction correction) {
    assertThat(design(Inputs.TILED, false, parameters, overrides).pilot().correction()).isEqualTo(correction);
  }

  @ParameterizedTest
  @MethodSource("io.entrain.fit.method.FitSettings#all")
  void shouldDependOnEverySetting(DesignSetting setting) {
    String value = switch (setting.rule()) {
      case SWITCH -> "false";
      case FRACTION -> "0.37";
      default -> "7";
    };
    assertThat(decisions(FitSettings.parse(setting.key() + "=" + value))).isNotEqualTo(decisions(DesignOverrides.NONE));
  }

  private static List<Object> decisions(DesignOverrides settings) {
    List<NetworkTraits> networks = List.of(
        NetworkTraits.generated(true), NetworkTraits.generated(false), new NetworkTraits(true, false, 0, false, List.of()),
        new NetworkTraits(false, false, 0, true, List.of(LIGHT)));
    List<FitDesign> designs =
        FitMethod.all().stream().flatMap(method -> networks.stream().map(network -> method.design(network, settings))).toList();
    return List.of(
        designs, Pulses.hiddenDesign(settings), PulsedSignals.batches(settings), parametersWithTiming(settings), sessionGroups(settings));
  }

  private static String parametersWithTiming(DesignOverrides settings) {
    GivenRates rates = new GivenRates(RateTable.of(2, 20, 10, (_, bin, _) -> 5 + bin), 20);
    String usual = RecordedNetwork.method(Inputs.TILED).parameters(NetworkRequest.of(rates));
    return FitTiming.addTo(usual, rates, new GivenSettings("--set", List.of("seed = 1")), Path.of(""), settings);
  }

  private static int sessionGroups(DesignOverrides settings) {
    List<SessionPart> sessions = IntStream.range(0, 2)
        .mapToObj(index -> new SessionPart("s" + index, "", IntStream.range(10 * index, 10 * index + 10).toArray(), new int[0], new int[0]))
        .toList();
    return SessionGroup.of(sessions, settings).size();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CUES")
  void shouldRecogniseItsOwnParameters(Inputs inputs) {
    FitMethod method = RecordedNetwork.method(inputs);
    String parameters = method.parameters(NetworkRequest.of(new GivenRates(RateTable.of(2, 20, 4, (_, bin, _) -> 5 + bin), 20)));
    assertThat(FitMethod.of(ConfigLoader.parse("seed = 1\n" + parameters, Path.of("")).experiment())).isEqualTo(method);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldLimitTheGainAtHighRatesAndRestoreOnlyLearnedEffects(boolean learned) {
    NetworkTraits traits = NetworkTraits.of(config(Inputs.TILED, ""), true, List.of(LIGHT.with(learned)));
    FitDesign.Start start = new Tiled(true).design(traits, DesignOverrides.NONE).start();
    assertThat(start.maxLoopGain().atHighRates()).isEqualTo(1);
    assertThat(start.stimulations()).isEqualTo(learned);
  }
}
