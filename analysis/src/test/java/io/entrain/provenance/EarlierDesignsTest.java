package io.entrain.provenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.Json;
import io.entrain.fit.FitSpec;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.method.FitSettings;
import io.entrain.fit.network.CouplingOutcome;
import io.entrain.recording.Stimulation;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierDesignsTest {
  private static final ExperimentConfig TILED = ConfigLoader.parse("""
      seed = 1, K = 0, sig = 0.65, LX = 30
      feedforward_rates { plugin = io.entrain.input.EventResponses, args { events = go, go = 0 ms, responses = tiled } }
      """, Path.of("")).experiment();

  /** The third row is a fit that release 0.5.0 has begun. In the last two, a fit with a limit is continued without one. */
  @ParameterizedTest
  @CsvSource({"0.6.0, , 20, false, 80", "0.5.0, 8, 2, false, 195", "0.6.0, , 50, false, 195", "0.6.0, 8, 2, false, 80",
    "0.6.0, 8, 2, true, 195"})
  void shouldTrainAsLongAsWasPlanned(String release, Integer limit, int planned, boolean stimulated, int lastLoop) {
    Provenance provenance = new Provenance(
        "entrain " + release, 1L, null, null, 1, FitSpec.DEFAULT.withLoops(limit), new Provenance.Refinement(0, planned, true, 1), null,
        null, null);

    List<Stimulation> stimulations = stimulated ? List.of(new Stimulation(1, 0, "light", 0, 100, new BitSet(), true)) : List.of();
    FitDesign design = EarlierDesigns.design(provenance, FitMethod.of(TILED), NetworkTraits.of(TILED, false, stimulations));
    assertThat(design.trainOptions(4, null).loops()).isEqualTo(lastLoop);
  }

  @Test
  void shouldReadAStoredDesignAsItWasWritten() {
    DesignOverrides overrides = FitSettings.parse("max_loop_gain=0.8");
    StoredDesign stored =
        new StoredDesign(
            FitMethod.named("cues").design(NetworkTraits.generated(true), overrides), overrides, Set.of(CouplingOutcome.WEAKENED));
    assertThat(Json.read(Json.of(stored), StoredDesign.class)).isEqualTo(stored);
  }
}
