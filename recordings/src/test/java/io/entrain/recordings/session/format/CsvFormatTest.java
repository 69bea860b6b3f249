package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvFormatTest {
  private final ReadingLog log = new ReadingLog();

  @TempDir
  Path directory;

  /** The units with their spike times, such as {@code 1: 0.5 1.5; 2: 3.0}. */
  private String read(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("spikes.txt"), text);
    SpikeRecording recording = (SpikeRecording) RecordingFormat.of(file).open(file, ReadingOptions.DEFAULT, log);
    return IntStream.range(0, recording.units().rows()).mapToObj(unit -> {
      double[] times = Arrays.copyOfRange(recording.times(), recording.offsets()[unit], recording.offsets()[unit + 1]);
      return recording.units().text("id", unit) + Arrays.stream(times).mapToObj(time -> " " + time).collect(Collectors.joining());
    }).collect(Collectors.joining("; "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spike_time,unit\n0.5,1\n1.5,1\n3,2\n", "unit;Time\n2;3\n1;0,5\n1;1,5\n;\n", "spike_time,unit\n0.5,1.0\n1.5,1\n3,2.0\n",
        "spike time (ms),unit\n500,1\n1500,1\n3000,2\n",
        "Cell ID,Spike time (ms)\n1,500\n1,1500\n2,3000\n",
        "0.5 1.5\n3\n", "0.5,1.5\n3\n\n", "0,5\t1,5\n3\n", "0.5, 1.5,\n3,,\n", "# spikes\n1: 0.5 1.5\n2: 3\n"
      })
  void shouldReadSpikesAsPeopleWriteThem(String text) throws IOException {
    assertThat(read(text)).isEqualTo("1 0.5 1.5; 2 3.0");
  }

  @Test
  void shouldTakeAColumnOfSpikesAsTheirTimesOnlyIfNoOtherColumnHasTimes() throws IOException {
    assertThat(read("spikes,unit\n0.5,1\n1.5,1\n3,2\n")).isEqualTo("1 0.5 1.5; 2 3.0");
    assertThatThrownBy(() -> read("time,unit,spikes\n0,1,4.25\n0.1,1,5.5\n0.2,1,6.75\n0.3,1,7.5\n")).hasMessageContaining("--values");
  }

  @ParameterizedTest
  @ValueSource(strings = {"spike_time,unit\n0.5,1\n1.5,1\n3,2\n", "0.5 1.5\n3\n"})
  void shouldRefuseADatasetThatIsNoColumn(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("spikes.txt"), text);
    assertThatThrownBy(() -> RecordingFormat.of(file).open(file, ReadingOptions.DEFAULT.withDataset("cuont"), log))
        .hasMessageContaining("has no columns 'cuont' for --dataset");
  }

  @Test
  void shouldReadTheSpikesOfANeuronThatFiresRegularly() throws IOException {
    assertThat(read("i,t\n0,0.25\n0,0.5\n0,0.75\n0,1\n")).isEqualTo("0 0.25 0.5 0.75 1.0");
  }

  @Test
  void shouldNotTakeTheNumbersOfSpikesInWholeTrialsAsTimes() {
    assertThatThrownBy(() -> read("trial,unit,spikes\n1,1,12\n1,2,30\n2,1,9\n2,2,25\n")).hasMessageContaining("seems to count the spikes");
  }

  @Test
  void shouldTakeABlankLineAsANeuronWithoutSpikes() throws IOException {
    assertThat(read("0.5 1.5\n\n3\n")).isEqualTo("1 0.5 1.5; 2; 3 3.0");
  }

  @Test
  void shouldNotTakeTheNumbersOfNeuronsAsSpikes() throws IOException {
    assertThat(read("0 0.5 1.5\n1 2.5\n2 3.5 4 7\n")).isEqualTo("0 0.5 1.5; 1 2.5; 2 3.5 4.0 7.0");
    assertThat(Note.texts(log.notes())).singleElement().asString().contains("that of the neuron");
  }

  @Test
  void shouldAskForAHeaderIfLinesCouldBeRowsOfATable() {
    assertThatThrownBy(() -> read("0.5 1\n1.5 1\n3 2\n")).hasMessageContaining("has no header").hasMessageContaining("spike_time,unit");
    assertThatThrownBy(() -> read("0 1 0\n2 0 1\n")).hasMessageContaining("has no header");
  }

  @Test
  void shouldSayWhichColumnNamesTheUnitIfNoneIsKnown() {
    assertThatThrownBy(() -> read("bird,spike_time\nA7,0.5\nA7,1.5\n")).hasMessageContaining("'A7'")
        .hasMessageEndingWith("or call it unit");
  }

  @Test
  void shouldGiveTrialsTheirOwnClocksIfTimesStartAgain() throws IOException {
    Path file = Files.writeString(directory.resolve("s.csv"), "trial,time,unit\n1,0.5,1\n1,1.5,1\n2,0.25,1\n2,1.5,1\n");
    SpikeRecording recording = (SpikeRecording) RecordingFormat.of(file).open(file, ReadingOptions.DEFAULT, log);
    double[] starts = recording.trials().event(Trials.START);
    assertThat(starts).hasSize(2);
    assertThat(recording.times()).containsExactly(starts[0] + 0.5, starts[0] + 1.5, starts[1] + 0.25, starts[1] + 1.5);
    assertThat(read("trial,time,unit\n1,0.5,1\n1,1.5,1\n2,5.25,1\n")).isEqualTo("1 0.5 1.5 5.25");
  }

  @Test
  void shouldLeaveOutWhatDiffersBetweenTheSpikesOfAUnit() throws IOException {
    Path file = Files.writeString(directory.resolve("s.csv"), "spike_time,unit,area,size\n0.5,1,ALM,3\n1.5,1,ALM,4\n");
    assertThat(RecordingFormat.of(file).open(file, ReadingOptions.DEFAULT, log).units().columns()).containsExactly("id", "area");
    assertThat(Note.texts(log.notes())).containsExactly("size is not used: it differs between the spikes of a unit");
  }

  @Test
  void shouldRefuseAUnitWhoseCellsHaveTextAfterTheirNumbers() {
    assertThatThrownBy(() -> read("time,Neuron1,Neuron2,Neuron3\n0,1 Hz,1,0\n0.1,0 Hz,2,1\n"))
        .hasMessageContaining("line 2 contains '1 Hz'");
  }

  @Test
  void shouldLeaveOutColumnsWithoutNumbersBesideRates() throws IOException {
    Path file = Files.writeString(directory.resolve("r.csv"), "time,a,b,c,remarks\n0,5.5,1,,checked\n0.1,6,2.5,,\n0.2,4,3,,checked\n");
    ReadingOptions options = ReadingOptions.DEFAULT.withDataset("*").withValues(Values.RATES);
    assertThat(RecordingFormat.of(file).open(file, options, log).units().rows()).isEqualTo(2);
    assertThat(Note.texts(log.notes())).contains("c is not used: it has no numbers", "remarks is not used: it has no numbers");
  }
}
