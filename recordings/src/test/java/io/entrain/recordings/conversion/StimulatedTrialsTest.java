package io.entrain.recordings.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.Dose;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Silence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StimulatedTrialsTest {
  private static final StimulatedTrials LIGHT = new StimulatedTrials("light", "laser == 1", "type == 'inh'", "cue+100ms", "cue+300ms");

  @TempDir
  Path directory;

  /** Trial k begins at k seconds; its cue comes after 200 ms, in trial 4 after 250 ms. In trials 4 to 7, there is light. */
  private static Recording recording() {
    double[] starts = IntStream.range(0, 8).mapToDouble(trial -> trial).toArray();
    AttributeTable trials = AttributeTable.ofRows(8)
        .with(Trials.START, starts)
        .with(Trials.STOP, Arrays.stream(starts).map(start -> start + 1).toArray())
        .with("cue", Arrays.stream(starts).map(start -> start + (start == 4 ? 0.25 : 0.2)).toArray())
        .with("side", new String[] {"a", "b", "a", "b", "a", "b", "a", "b"})
        .with("laser", new double[] {0, 0, 0, 0, 1, 1, 1, 1});
    AttributeTable units =
        AttributeTable.ofRows(3).with("id", new double[] {10, 11, 12}).with("type", new String[] {"exc", "inh", "exc"});
    double[] times = IntStream.range(0, 24).mapToDouble(spike -> spike % 8 + 0.5).toArray();
    return new SpikeRecording(units, new Trials(trials), times, new int[] {0, 8, 16, 24});
  }

  private static ConvertedRecording convert(List<String> by, StimulatedTrials... stimulations) {
    ConversionSettings settings = new ConversionSettings(
        Trials.START, Optional.of(new Window(0.1, 0.9)), 0.1, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), by,
        FoldRule.interleaved(1), List.of(stimulations), Silence.UNSTATED);
    return Converter.convert(recording(), settings, "{}", ProgressListener.NONE).result();
  }

  @Test
  void shouldMakeTasksOfTrialsWithAStimulation() {
    ConvertedRecording result = convert(List.of("side"), LIGHT);
    assertThat(result.tasks()).containsExactly("side=a", "side=b", "side=a, stimulation=light", "side=b, stimulation=light");
    BitSet second = new BitSet();
    second.set(1);
    assertThat(result.stimulations()).containsExactly(
        new Stimulation(2, 0, "light", 200, 450, second, true), new Stimulation(3, 1, "light", 200, 400, second, true));
  }

  @Test
  void shouldReadWhatItHasWritten() {
    Path file = directory.resolve("light.h5");
    ConvertedRecording written = convert(List.of("side"), LIGHT);
    written.write(file);
    assertThat(ConvertedRecording.stimulations(file)).isEqualTo(written.stimulations());
    assertThat(Stimulation.describe(written.stimulations(), 0.1))
        .containsExactly("stimulation light: 1 neurons, from 0.3 s to 0.55 s", "stimulation light: 1 neurons, from 0.3 s to 0.5 s");
  }

  @Test
  void shouldAcceptIdsOfUnits() {
    StimulatedTrials ids = new StimulatedTrials("light", "laser == 1", "10, 12", "300ms", "400ms");
    assertThat(convert(List.of(), ids).stimulations().getFirst().neurons().stream()).containsExactly(0, 2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|', quoteCharacter = '"',
      value = {
        "laser == 2|type == 'inh'|cue|800ms|there are no trials with laser == 2",
        "laser == 1|type == 'x'|cue|800ms|holds for none of the units",
        "laser == 1|type != 'x'|cue|800ms|holds for all",
        "laser == 1|type == 'inh'|tone|800ms|after one in a column of the trials",
        "laser == 1|type == 'inh'|cue|100ms|must end later than it begins",
        "laser == 1|type == 'inh'|2s|3s|is outside of the window",
        "laser >= 0|type == 'inh'|cue|800ms|without stimulation"})
  void shouldRefuseWhatCannotBe(String trials, String units, String from, String to, String reason) {
    assertThatThrownBy(() -> convert(List.of("side"), new StimulatedTrials("light", trials, units, from, to)))
        .isInstanceOf(ConfigException.class).hasMessageContaining(reason);
  }

  @Test
  void shouldRefuseTrialsWithTwoStimulations() {
    StimulatedTrials other = new StimulatedTrials("other", "laser == 1 && side == 'a'", "10", "cue", "800ms");
    assertThatThrownBy(() -> convert(List.of("side"), LIGHT, other)).hasMessageContaining("trial 5 is one of light and of other");
  }

  @Test
  void shouldSayThatAConditionMustNotTellTheStimulation() {
    assertThatThrownBy(() -> convert(List.of("laser"), new StimulatedTrials("all", "laser >= 0", "10", "cue", "800ms")))
        .hasMessageContaining("--by must not have the column");
  }

  @Test
  void shouldNotReadAListOfUnitsAsANumberWithADecimalComma() throws IOException {
    Path file = Files.writeString(directory.resolve("s.csv"), "name,trials,units,from,to\nlight,laser == 1,\"0,1\",cue,800ms\n");
    assertThat(StimulatedTrials.read(file).getFirst().units()).isEqualTo("0,1");
  }

  @Test
  void shouldReadATable() throws IOException {
    Path file =
        Files.writeString(directory.resolve("s.csv"), "name,trials,units,from,to\nlight,laser == 1,type == 'inh',cue+100ms,cue+300ms\n");
    assertThat(StimulatedTrials.read(file)).containsExactly(LIGHT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"name,trials,units,from|there is no to", "name,trials,units,from,to|has none",
        "name,trials,units,from,to;a,x,y,1,|row 1: to is missing", "name,trials,units,from,to;a,x,y,1,2;a,x,y,1,2|there are two"})
  void shouldRefuseATableWithoutAllCells(String lines, String reason) throws IOException {
    Path file = Files.writeString(directory.resolve("s.csv"), lines.replace(';', '\n') + "\n");
    assertThatThrownBy(() -> StimulatedTrials.read(file)).isInstanceOf(ConfigException.class).hasMessageContaining(reason);
  }

  @Test
  void shouldRefuseOtherColumnsUnlessTheyAreRemarksOrEmpty() throws IOException {
    assertThatThrownBy(() -> doses("power_mW", "1", "2")).hasMessageContainingAll("the column power_mW is not read", "note_power_mW");
    assertThat(doses("note_power_mW", "1", "2")).containsOnly(Dose.UNKNOWN);
    assertThat(doses("power_mW", "", "")).containsOnly(Dose.UNKNOWN);
  }

  /** Reads a table with two rows, and one further column. */
  private List<Dose> doses(String column, String first, String second) throws IOException {
    String text = "name;trials;units;from;to;%s\na;x;y;1;2;%s\nb;x;y;1;2;%s\n".formatted(column, first, second);
    return StimulatedTrials.read(Files.writeString(directory.resolve("s.csv"), text)).stream().map(StimulatedTrials::dose)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"excite,inhibit,1,-1", "Activation,' Silencing',1,-1", "inhibiting,'',-1,0", "NaN,excites,0,1"})
  void shouldReadDirections(String first, String second, int firstSign, int secondSign) throws IOException {
    assertThat(doses("Direction", first, second)).extracting(Dose::sign).containsExactly(firstSign, secondSign);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"0.5|2", "0.5 mW|2mW", "0,5|2,0", "0,500|2e0", ".5 mW/mm^2|+2 mW/mm^2", "0.5 %|2%"})
  void shouldReadIntensities(String first, String second) throws IOException {
    assertThat(doses("intensity", first, second)).extracting(dose -> dose.intensity().orElseThrow()).containsExactly(0.5, 2.0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"direction|excite|left|must be excite or inhibit", "direction|excite|inhibitory|must be excite or inhibit",
        "intensity|1|high|must be a number above 0", "intensity|1|0|must be a number above 0", "intensity|1|-2|must be a number above 0",
        "intensity|1|1,500|must be a number above 0", "intensity|1|1e999|must be a number above 0",
        "intensity|500 uW|1 mW|must have the same unit"})
  void shouldRefuseAColumnWithOtherContents(String column, String first, String second, String rule) {
    assertThatThrownBy(() -> doses(column, first, second)).isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("s.csv: row 2: " + column + " " + second + ": " + rule, "rename the column");
  }

  @Test
  void shouldGiveEachConditionTheDoseOfItsStimulation() {
    Dose dose = new Dose(Optional.of(Dose.Direction.EXCITE), OptionalDouble.of(0.5));
    StimulatedTrials light = new StimulatedTrials(LIGHT.name(), LIGHT.trials(), LIGHT.units(), LIGHT.from(), LIGHT.to(), dose);
    Path file = directory.resolve("light.h5");
    convert(List.of("side"), light).write(file);
    assertThat(ConvertedRecording.stimulations(file)).extracting(Stimulation::dose).containsExactly(dose, dose);
  }
}
