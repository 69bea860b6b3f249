package io.entrain.fit.rates;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.fit.data.RateTable;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.TrialEvents.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two neurons with a Gaussian response in the middle of 2 s, in rows of 10 ms; the window begins 1 s before time 0. */
class ResponseSharpnessTest {
  private static final Session SESSION =
      new Session(AttributeTable.ofRows(2), AttributeTable.ofRows(0), List.of("a"), new Timing(-1, 0.01, 200), "{}");

  private static ResponseSharpness responding(double widthMs) {
    float[] rates = new float[400];
    for (int i = 0; i < rates.length; i++) {
      double late = (i / 2 + 0.5) * 10 - 1000;
      rates[i] = (float) (5 + 40 * Math.exp(-late * late / widthMs / widthMs / 2));
    }
    return new ResponseSharpness(new GivenRates(RateTable.ofStored(List.of(rates), 2), 10));
  }

  @Test
  void shouldPermitWiderInputsForSlowerResponses() {
    double ofFast = responding(30).widthMs(5, 150);
    assertThat(ofFast).isBetween(8.0, 25.0);
    assertThat(responding(60).widthMs(5, 150) / ofFast).isBetween(1.7, 2.3);
    assertThat(responding(1e6).widthMs(5, 150)).isEqualTo(150);
  }

  @Test
  void shouldNameTheTimeOfASharpResponseWithoutAnEvent() {
    assertThat(responding(30).withoutEvent(List.of(new Event("cue", 200)), SESSION).orElseThrow())
        .containsPattern("respond sharply at -?0\\.0");
    assertThat(responding(30).withoutEvent(List.of(new Event("cue", 900)), SESSION)).isEmpty();
    assertThat(responding(400).withoutEvent(List.of(), SESSION)).isEmpty();
  }
}
