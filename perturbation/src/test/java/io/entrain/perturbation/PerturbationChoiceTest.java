package io.entrain.perturbation;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.SmoothingKernel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PerturbationChoiceTest {
  private static final Optional<RecordedTrials> TRIALS = Optional.of(trials());

  @TempDir
  Path folder;

  /** Two tasks with a tone after 500 ms, a cue after 1500 ms, and a reward that comes later in the second task. */
  private static RecordedTrials trials() {
    Map<String, double[]> events = new LinkedHashMap<>();
    events.put("go cue", new double[] {1500, 1500});
    events.put("reward", new double[] {1600, 1900});
    return new RecordedTrials(List.of("left", "right"), "tone", -500, SmoothingKernel.NONE, events, new double[0]);
  }

  private static String fileName(String neurons) {
    return new PerturbationChoice("", new Change.Silence(neurons), 500.0, 900.0).fileName();
  }

  @Test
  void shouldNameFilesAfterThePerturbation() {
    assertThat(fileName("area == \"ALM\"")).isEqualTo("silence-area-ALM-from-500-ms-to-900-ms");
    assertThat(fileName("area != \"ALM\"")).isEqualTo("silence-area-not-ALM-from-500-ms-to-900-ms");
    assertThat(fileName("neuron < 5")).isNotEqualTo(fileName("neuron > 5"));
    assertThat(fileName("neuron == 1 or ".repeat(20) + "neuron == 2"))
        .isNotEqualTo(fileName("neuron == 1 or ".repeat(20) + "neuron == 3")).hasSizeLessThan(100);
  }

  @Test
  void shouldReadTheCurrentAfterTheLastColon() {
    assertThat(Change.Drive.parse("area == 'a:b': -0.2")).isEqualTo(new Change.Drive("area == 'a:b'", -0.2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"area == 'ALM'", "area == 'ALM': much", "area == 'ALM':"})
  void shouldAskForACurrent(String text) {
    assertThatThrownBy(() -> Change.Drive.parse(text)).isInstanceOf(ConfigException.class).hasMessageContaining("neurons and a current");
  }

  @Test
  void shouldReadTimesWithAndWithoutUnit() {
    assertThat(PerturbationChoice.timeMs("--from", "500", Optional.empty())).isEqualTo(500);
    assertThat(PerturbationChoice.timeMs("--from", "0.5s", Optional.empty())).isEqualTo(500);
    assertThatThrownBy(() -> PerturbationChoice.timeMs("--from", "2 Hz", Optional.empty())).isInstanceOf(ConfigException.class)
        .hasMessage("--from 2 Hz: must be a time after the end of the stimulus, such as 500 ms or 0.5 s");
  }

  @Test
  void shouldCountTimesFromEvents() {
    assertThat(PerturbationChoice.timeMs("--from", "go_cue+200ms", TRIALS)).isEqualTo(1700);
    assertThat(PerturbationChoice.timeMs("--from", "tone - 0.1 s", TRIALS)).isEqualTo(400);
    assertThat(PerturbationChoice.timeMs("--from", "200ms", TRIALS)).isEqualTo(200);
  }

  @Test
  void shouldNameFilesAfterTheEventThatTheTimesCountFrom() {
    PerturbationChoice choice = PerturbationChoice.of("", new Change.Silence("10%"), "tone-0.1s", "tone+200ms", "--", TRIALS);

    assertThat(choice.fileName()).isEqualTo("silence-10-percent-from-tone-minus-0.1s-to-tone-plus-200ms");
    assertThat(choice.fromMs()).isEqualTo(400);
    assertThat(choice.toMs()).isEqualTo(700);
  }

  @Test
  void shouldKeepTheNamesOfFilesIfTimesCountFromTheStimulus() {
    assertThat(PerturbationChoice.of("", new Change.Silence("10%"), "0.4s", "700", "--", TRIALS).fileName())
        .isEqualTo("silence-10-percent-from-400-ms-to-700-ms");
  }

  @Test
  void shouldTakeNoPartOfAWordForAnEvent() {
    RecordedTrials known = TRIALS.orElseThrow();
    RecordedTrials withShortName = new RecordedTrials(known.conditions(), "m", 0, known.smoothing(), known.events(), known.endsMs());

    assertThat(PerturbationChoice.of("", new Change.Silence("10%"), "400ms", null, "--", Optional.of(withShortName)).fileName())
        .isEqualTo("silence-10-percent-from-400-ms");
  }

  @Test
  void shouldNameTheEventsThatATimeCanHave() {
    assertThatThrownBy(() -> PerturbationChoice.timeMs("--from", "cue+1s", TRIALS)).isInstanceOf(ConfigException.class)
        .hasMessageEndingWith("or after one of the events tone, go_cue, reward, such as tone+200ms");
    assertThatThrownBy(() -> PerturbationChoice.timeMs("--to", "reward", TRIALS)).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("--to: reward comes 1600 to 1900 ms after the beginning of the trials, depending on the condition");
  }

  @Test
  void shouldReadSeveralFromATable() throws IOException {
    Path file = Files.writeString(
        folder.resolve("several.csv"),
        "name,silence,drive,cut,from,to\nhalf,50%,,,-400 ms,-0.3 s\n,,neuron < 9: 0.5,,,\n,,,from.neuron == 1,,\n");
    assertThat(PerturbationFile.read(file, TRIALS, identity())).containsExactly(
        new PerturbationChoice("half", new Change.Silence("50%"), 100.0, 200.0),
        new PerturbationChoice("", new Change.Drive("neuron < 9", 0.5), null, null),
        new PerturbationChoice("", new Change.Cut("from.neuron == 1"), null, null));
  }

  @Test
  void shouldNotTakeTwoNeuronsForADecimalNumber() throws IOException {
    Path file = Files.writeString(folder.resolve("several.csv"), "silence;from\n9,10;0,0\n");
    assertThat(PerturbationFile.read(file, Optional.empty(), identity()))
        .containsExactly(new PerturbationChoice("", new Change.Silence("9,10"), 0.0, null));
  }

  @Test
  void shouldAcceptOtherColumnsOnlyIfTheyAreRemarksOrAnIndex() throws IOException {
    Path misnamed = Files.writeString(folder.resolve("misnamed.csv"), "silence,start,to\n50%,100ms,200ms\n");
    assertThatThrownBy(() -> PerturbationFile.read(misnamed, TRIALS, identity()))
        .hasMessageContaining("the column start is not read");
    for (String text : List.of("silence,from,to,comment\n50%,,,all\n", ",Silence\n0,50%\n")) {
      assertThat(PerturbationFile.read(Files.writeString(folder.resolve("whole.csv"), text), TRIALS, identity()))
          .containsExactly(new PerturbationChoice("", new Change.Silence("50%"), null, null));
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"silence,from,to,efficacy|50%,0,100ms,0.3|efficacy", "cut,condition|from.neuron < 3,left|condition"})
  void shouldRefuseAColumnThatCouldChangeThePerturbation(String header, String row, String column) throws IOException {
    Path file = Files.writeString(folder.resolve("more.csv"), header + "\n" + row);
    assertThatThrownBy(() -> PerturbationFile.read(file, TRIALS, identity())).hasMessageContaining("the column " + column + " is not read");
  }

  @Test
  void shouldNameTheRowThatIsWrong() throws IOException {
    Path file = Files.writeString(folder.resolve("several.csv"), "silence,cut\n50%,\n10%,from.neuron == 1\n");
    assertThatThrownBy(() -> PerturbationFile.read(file, TRIALS, identity())).isInstanceOf(ConfigException.class)
        .hasMessageEndingWith(
            "several.csv, perturbation 2: must have a value in exactly one of the columns "
                + "silence, drive, cut, shift, strength, mix");
  }

  @ParameterizedTest
  @CsvSource({"0.2s, 700", "-100 ms, 400", "+0.1s, 600", "0, 500", "go_cue-100ms, 1400"})
  void shouldCountFromTheAlignmentEvent(String time, double afterStimulusMs) {
    String translated = PerturbationTimes.translate("--from", time, TRIALS);
    assertThat(PerturbationChoice.of("", new Change.Silence("10%"), translated, null, TRIALS).fromMs()).isEqualTo(afterStimulusMs);
  }

  @Test
  void shouldAskForTheUnitOfANumberThatLooksLikeSeconds() {
    assertThatThrownBy(() -> Change.parse("shift", "go: -0.3")).hasMessage("--shift go: -0.3: needs a unit, such as -0.3ms or -0.3s");
    assertThat(Change.parse("shift", "go: 600")).isEqualTo(new InputChange.Shift("go", 600));
  }

  @Test
  void shouldAskForTheUnitOfATimeFromTheAlignmentEvent() {
    assertThatThrownBy(() -> PerturbationTimes.translate("--from", "0.2", Optional.empty())).isInstanceOf(ConfigException.class)
        .hasMessage("--from 0.2: needs a unit, such as 0.2ms or 0.2s");
    assertThatThrownBy(() -> PerturbationTimes.translate("--from", "tone+0.2", TRIALS)).isInstanceOf(ConfigException.class)
        .hasMessageContaining("needs a unit");
  }
}
