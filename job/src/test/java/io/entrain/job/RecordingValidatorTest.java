package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.job.RecordingValidator.Alignment;
import io.entrain.job.RecordingValidator.Content;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordingValidatorTest {
  private static final Optional<Alignment> CUE = Optional.of(new Alignment("cue", -500));
  private static final List<String> SIDES = List.of("side = left", "side = right");
  private static final Content NETWORK = new Content(3, List.of("a", "b", "c"), 2, SIDES, CUE, 2000);

  private static Content recording(int neurons, String... ids) {
    return new Content(neurons, List.of(ids), 2, SIDES, CUE, 2000);
  }

  private static void assertDiffers(Content recording, String reason) {
    assertThat(RecordingValidator.difference(NETWORK, recording, true)).contains(reason);
  }

  @Test
  void shouldAcceptWhatTheNetworkHasLearned() {
    assertThat(RecordingValidator.difference(NETWORK, recording(3, "a", "b", "c"), true)).isEmpty();
    assertThat(RecordingValidator.difference(NETWORK, recording(3), true)).isEmpty();
  }

  @Test
  void shouldNameOtherNeurons() {
    assertDiffers(recording(4), "it has 4 neurons, and the network 3");
    assertDiffers(recording(2), "it has 2 neurons, and the network 3");
    assertDiffers(recording(3, "a", "x", "c"), "it has other neurons: number 2 is unit x, and has learned unit b in the network");
  }

  @Test
  void shouldAcceptFewerNeuronsIfTheNetworkHasOthersBesides() {
    assertThat(RecordingValidator.difference(NETWORK, recording(2, "a", "b"), false)).isEmpty();
  }

  @Test
  void shouldNameOtherTasks() {
    assertDiffers(new Content(3, List.of(), 3, List.of(), CUE, 2000), "it has 3 conditions, and the network 2");
    assertDiffers(
        new Content(3, List.of(), 1, List.of("side = right"), CUE, 2000),
        "it has other conditions: number 1 is \"side = right\", and \"side = left\" in the network");
    assertThat(RecordingValidator.difference(NETWORK, new Content(3, List.of(), 1, List.of("side = left"), CUE, 2000), true)).isEmpty();
  }

  @Test
  void shouldNameOtherTimes() {
    assertDiffers(new Content(3, List.of(), 2, SIDES, CUE, 2700), "its trials last 2.7 s, and those of the network 2 s");
    assertDiffers(
        new Content(3, List.of(), 2, SIDES, Optional.of(new Alignment("go", 0)), 2000),
        "its trials begin at go +0 s, and those of the network at cue -0.5 s");
  }

  @Test
  void shouldAcceptSpikesOfWhichNothingElseIsKnown() {
    Content spikes = new Content(2, List.of(), 1, List.of(), Optional.empty(), Double.NaN);
    assertThat(RecordingValidator.difference(NETWORK, spikes, false)).isEmpty();
  }

  /** All trials begin after 1 s, and are in these folds. */
  private static Session session(String digest, double... folds) {
    AttributeTable trials =
        AttributeTable.ofRows(folds.length).with("start_time", Arrays.stream(folds).map(_ -> 1).toArray()).with("fold", folds);
    String provenance = "{\"files\": [{\"file\": \"params.py\", \"sha256\": \"0\"}, {\"file\": \"a\", \"sha256\": \"" + digest + "\"}]}";
    return new Session(AttributeTable.ofRows(1), trials, List.of(""), new Timing(0, 0.02, 10), provenance);
  }

  @Test
  void shouldRecogniseAnotherSessionOfTheSameShape() {
    assertThat(RecordingValidator.otherSession(List.of(session("1", 1)), session("1", 1), 1)).isEmpty();
    assertThat(RecordingValidator.otherSession(List.of(session("1", 1)), session("2", 1), 0))
        .contains("it was converted from other files than the recording that the network has learned");
    assertThat(RecordingValidator.otherSession(List.of(), session("2", 1), 1)).isEmpty();
  }

  @Test
  void shouldRefuseToCallTrialsHeldOutThatWereLearned() {
    assertThat(RecordingValidator.otherSession(List.of(session("1", 2)), session("1", 1), 1)).get().asString()
        .startsWith("its trials are divided into other folds");
    assertThat(RecordingValidator.otherSession(List.of(session("1", 2)), session("1", 1), 0)).isEmpty();
  }

  @Test
  void shouldCompareTheFoldsOfTrialsThatHaveTheSameBeginning() {
    List<Session> interleaved = List.of(session("1", 1, 2, 1, 2));
    assertThat(RecordingValidator.otherSession(interleaved, session("1", 1, 1, 2, 2), 1)).isPresent();
    assertThat(RecordingValidator.otherSession(interleaved, session("1", Double.NaN, 2, 1, 2), 1)).isEmpty();
  }
}
