package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.Question.Answer;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.reading.TrialOptions;
import io.entrain.recordings.session.storage.ArrayFile;
import io.entrain.recordings.session.storage.NumberGrid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArrayLayoutTest {
  private static final double[] TIMES = {0.5, 1.5, 2.5, 3, 4, 7.5, 8};
  private static final double[] UNITS = {3, 3, 1, 7, 7, 3, 1};
  private static final String SPIKES = "1 2.5 8.0; 3 0.5 1.5 7.5; 7 3.0 4.0";

  private final Map<String, Object> arrays = new LinkedHashMap<>();
  private ReadingLog log = new ReadingLog();
  private ReadingOptions options = ReadingOptions.DEFAULT;

  /** Arrays in memory: of numbers, texts, or lists of {@link NumberGrid}; a grid is an array of several dimensions. */
  private record StoredArrays(Map<String, Object> content) implements ArrayFile {
    @Override
    public Path path() {
      return Path.of("session");
    }

    @Override
    public List<String> names() {
      return List.copyOf(content.keySet());
    }

    @Override
    public long[] shape(String name) {
      return switch (content.get(name)) {
        case double[] numbers -> new long[] {numbers.length};
        case String[] texts -> new long[] {texts.length};
        case NumberGrid grid -> grid.shape();
        case List<?> list -> new long[] {list.size()};
        default -> throw new IllegalArgumentException(name);
      };
    }

    @Override
    public double[] numbers(String name) {
      return content.get(name) instanceof NumberGrid grid ? grid.values().clone() : ((double[]) content.get(name)).clone();
    }

    @Override
    public String[] texts(String name) {
      return content.get(name) instanceof String[] texts
          ? texts
          : Arrays.stream(numbers(name)).mapToObj(AttributeTable::cell).toArray(String[]::new);
    }

    @Override
    public boolean isText(String name) {
      return content.get(name) instanceof String[];
    }

    @Override
    public boolean isList(String name) {
      return content.get(name) instanceof List;
    }

    @Override
    @SuppressWarnings("unchecked")
    public List<NumberGrid> list(String name) {
      return (List<NumberGrid>) content.get(name);
    }
  }

  private ArrayLayoutTest with(String name, Object array) {
    arrays.put(name, array);
    return this;
  }

  private Recording read() throws IOException {
    log = new ReadingLog();
    return ArrayFiles.recording(new StoredArrays(arrays), options, log);
  }

  /** The units with their spikes, such as {@code 1 0.5 1.5; 2 3.0}. */
  private String spikes() throws IOException {
    SpikeRecording recording = (SpikeRecording) read();
    return IntStream.range(0, recording.units().rows()).mapToObj(
        unit -> recording.units().text("id", unit)
            + Arrays.stream(recording.times(), recording.offsets()[unit], recording.offsets()[unit + 1])
                .mapToObj(time -> " " + time).collect(Collectors.joining()))
        .collect(Collectors.joining("; "));
  }

  private static NumberGrid grid(int rows, int columns, double... values) {
    return new NumberGrid(new long[] {rows, columns}, values);
  }

  private void choose(String dataset) {
    options = new ReadingOptions(
        Optional.empty(), 1, Optional.of(0.02), Optional.empty(), Optional.of(dataset), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "spike_times, spike_clusters", "SpikeTimes, SpikeUnitIDs", "st, clu", "t, index", "ts, sortcode",
    "spikes/network/timestamps, spikes/network/node_ids",
    "probe0_spike_times, probe0_spike_clusters"
  })
  void shouldKnowTheNamesOfManyPrograms(String times, String units) throws IOException {
    assertThat(with(times, TIMES).with(units, UNITS).spikes()).isEqualTo(SPIKES);
  }

  @Test
  void shouldTakeTimesAndUnitsFromOneGroup() throws IOException {
    with("raw/spike_times", new double[] {100, 101, 102, 103, 104, 105, 106}).with("sorted/spike_times", TIMES);
    assertThat(with("sorted/spike_clusters", UNITS).spikes()).isEqualTo(SPIKES);
  }

  @Test
  void shouldOfferSeveralRecordingsByName() throws IOException {
    with("imec0/spike_times", TIMES).with("imec0/spike_clusters", UNITS).with("imec1/spike_times", new double[] {5});
    with("imec1/spike_clusters", new double[] {2});
    assertThatThrownBy(this::read).isInstanceOf(DataFileException.class).hasMessageContaining("--dataset: [imec0, imec1]");
    choose("imec1");
    assertThat(spikes()).isEqualTo("2 5.0");
    assertThat(log.parts()).anySatisfy(part -> {
      assertThat(part.name()).isEqualTo("imec0/spike_times");
      assertThat(part.reason()).contains("another recording");
    });
  }

  @Test
  void shouldReadSpikesOfUnitsThatFollowEachOther() throws IOException {
    with("positions", grid(2, 3, 1, 2, 3, 4, 5, 6)).with("spikes", new double[] {2.5, 8, 0.5, 1.5, 7.5, 3, 4});
    assertThat(with("sCount", new double[] {2, 3, 2}).spikes()).isEqualTo("1 2.5 8.0; 2 0.5 1.5 7.5; 3 3.0 4.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"unit_%d", "spiketimes/temp_%d", "/cells/cell%d/times"})
  void shouldReadAnArrayForEachUnit(String name) throws IOException {
    with(name.formatted(10), new double[] {0.5}).with(name.formatted(2), new double[] {1, 2.5});
    assertThat(spikes()).isEqualTo("2 1.0 2.5; 10 0.5");
  }

  @Test
  void shouldNameUnitsThatAreCountedOnEachElectrode() throws IOException {
    with("Spikes/TimeStamp", TIMES).with("Spikes/Electrode", UNITS).with("Spikes/Unit", new double[] {1, 1, 1, 1, 2, 1, 1});
    assertThat(spikes()).isEqualTo("1-1 2.5 8.0; 3-1 0.5 1.5 7.5; 7-1 3.0; 7-2 4.0");
  }

  @Test
  void shouldReadATableWithARowForEachSpike() throws IOException {
    double[] rows = IntStream.range(0, 40).mapToDouble(i -> i % 2 == 0 ? i / 2 * 0.25 : i / 2 % 2).toArray();
    options = options.withIds(Identifiers.NONE.withUnit(List.of("2")));
    assertThat(with("cluster", grid(20, 2, rows)).spikes()).startsWith("0 0.0 0.5 1.0").contains("; 1 0.25 0.75");
  }

  @Test
  void shouldReadTwoColumnsThatAreCalledSpikesInAnyOrderOfRows() throws IOException {
    options = options.withBin(0.05); // as other sources of a study may need it
    assertThat(with("spikes", grid(4, 2, 7, 3.5, 7, 4, 1, 0.25, 1, 8)).spikes()).isEqualTo("1 0.25 8.0; 7 3.5 4.0");
  }

  @ParameterizedTest
  @CsvSource({"data, 0.5, 2", "spikes, 1, 1 2", "spike_times, 1, 1 2"})
  void shouldAskAboutTwoColumnsUnlessTheirNameAndTheirFractionsLeaveOneReading(String name, double step, String columns) {
    with(name, grid(40, 2, IntStream.range(0, 80).mapToDouble(i -> i % 2 == 0 ? 3 + i / 2 * step : 1 + i / 2 % 3).toArray()));
    List<Answer> answers = Question.in(catchThrowable(this::read)).orElseThrow().answers();
    assertThat(answers.stream().flatMap(answer -> Stream.ofNullable(answer.options().get("--unit-id"))))
        .containsExactly(columns.split(" "));
  }

  @Test
  void shouldAskWhetherWholeNumbersInTwoColumnsAreTwoUnitsOrTimesWithUnits() throws IOException {
    with("spike_times", grid(3, 2, 10, 15, 20, 25, 30, Double.NaN));
    assertThatThrownBy(this::read).hasMessageContaining("--axes").hasMessageContaining("--unit-id");
    with("spike_times", grid(3, 2, 0, 15, 1, 25, 0, 35));
    assertThatThrownBy(this::read).hasMessageContaining("--axes").hasMessageContaining("--unit-id");
    options = options.withAxes("unit,time");
    assertThat(spikes()).isEqualTo("1 0.0 15.0; 2 1.0 25.0; 3 0.0 35.0");
  }

  @Test
  void shouldReadTwoColumnsAsBinsIfAnOptionSaysSoAlthoughOneAscends() throws IOException {
    options = options.withBin(1).withAxes("time,unit").withIds(Identifiers.NONE.withUnit(List.of("area", "unit"))); // for other sources
    with("rates", grid(40, 2, IntStream.range(0, 80).mapToDouble(i -> i % 2 == 0 ? i * 0.25 : 3).toArray()));
    assertThat(((BinnedRecording) read()).counts()).hasSize(80).startsWith(0, 3, 0.5f, 3);
  }

  @Test
  void shouldReadVectorsThatAreCalledTrialsAsThoseOfOneUnit() throws IOException {
    Recording recording = with("spike_times/trial_1", new double[] {0.1, 0.9}).with("spike_times/trial_2", new double[] {0.2}).read();
    assertThat(List.of(recording.units().rows(), recording.trials().count())).containsExactly(1, 2);
    assertThat(recording.hasOneClock()).isFalse();
  }

  @Test
  void shouldSayHowToSaveSpikesWithThreeColumns() {
    assertThatThrownBy(with("spikes", grid(2, 3, 2.5, 1, 1, 1.5, 2, 1))::read).hasMessageContaining("the units as spike_clusters");
  }

  @Test
  void shouldSayHowToSaveCountsWithFourAxes() {
    with("counts", new NumberGrid(new long[] {2, 2, 2, 2}, new double[16])).with("time", new double[] {0, 0.1});
    assertThatThrownBy(this::read).hasMessageContaining("counts has the size 2 x 2 x 2 x 2");
  }

  @Test
  void shouldReadTwoColumnsForEachTrial() throws IOException {
    Recording recording = with("spikes", List.of(grid(2, 2, 0.5, 1, 0.75, 2), grid(0, 0), grid(3, 2, 0.25, 2, 0.5, 2, 0.6, 1))).read();
    double[] counts = new double[1];
    recording.count(2, 1, recording.trials().event(Trials.START)[2], 1, counts);
    assertThat(recording.trials().count()).isEqualTo(3);
    assertThat(counts).containsExactly(2);
  }

  @Test
  void shouldLeaveOutTheSpikesBetweenTrialsInArraysAsInTables() throws IOException {
    with("spike_times", new double[] {0.1, 0.9, 5, 6, 0.2, 0.8}).with("spike_clusters", new double[] {1, 1, 1, 1, 1, 1})
        .with("spike_trials", new double[] {1, 1, -1, -1, 2, 2});
    assertThat(((SpikeRecording) read()).times()).hasSize(4);
  }

  @Test
  void shouldAskWhatAChosenArrayIsThatDoesNotAscend() throws IOException {
    options = options.withDataset("other");
    with("spike_times", TIMES).with("spike_clusters", UNITS).with("other", new double[] {1, 2, 3, 4, 5, 6, 7});
    assertThat(spikes()).startsWith("1 3.0 7.0");
    with("other", new double[] {1, 0, 2, 0, 0, 1, 0});
    assertThatThrownBy(this::read).hasMessageContaining("other does not ascend").hasMessageContaining("--values");
  }

  @Test
  void shouldReadAMatrixForEachTrialAsActivity() throws IOException {
    options = options.withBin(0.001);
    with("dat/trialId", new double[] {1, 2}).with("dat/spikes", List.of(grid(2, 3, 1, 0, 0, 0, 1, 1), grid(2, 4, 0, 0, 0, 2, 1, 0, 0, 0)));
    BinnedRecording recording = (BinnedRecording) read();
    assertThat(recording.units().rows()).isEqualTo(2);
    assertThat(recording.bins()).isEqualTo(4);
    assertThat(recording.counts()).startsWith(1, 0, 0, 1, 0, 1, Float.NaN, Float.NaN, 0, 1);
    assertThat(recording.trials().table().columns()).contains("id");
  }

  @Test
  void shouldAskWhetherNumbersCountFromZeroOrOne() throws IOException {
    with("spike_times", TIMES).with("spike_clusters", new double[] {1, 1, 2, 3, 3, 1, 2})
        .with("unit_area", new String[] {"a", "b", "c", "d"});
    assertThatThrownBy(this::read).isInstanceOf(ConfigException.class).hasMessageContaining("--first-number");
    options = new ReadingOptions(
        Optional.empty(), 1, Optional.empty(), Optional.empty(), Optional.empty(),
        Optional.empty(), Optional.empty(), TrialOptions.NONE, Optional.of(0), Identifiers.NONE);
    assertThat(spikes()).startsWith("0; 1 0.5 1.5 7.5");
  }

  @ParameterizedTest
  @CsvSource({"rates, 0.02, 0.5", "counts, 0.04, 25", "firingRateHz, 0.04, 1"})
  void shouldTellRatesFromCounts(String name, double binS, float first) throws IOException {
    options = options.withBin(binS).withAxes("time,unit");
    with(name, grid(3, 2, 25, 0, 50, 50, 100, 0));
    assertThat(((BinnedRecording) read()).counts()[0]).isEqualTo(first);
  }

  @ParameterizedTest
  @CsvSource({"activity, 1", "spikes, 25", "raster, 0.5"})
  void shouldAskWhatTheValuesAreUnlessTheirNameSaysIt(String name, double first) throws IOException {
    options = options.withBin(0.04).withAxes("time,unit");
    with(name, grid(3, 2, first, 0, 50, 50, 100, 0));
    assertThatThrownBy(this::read).hasMessageContaining("say which with --values");
  }

  @Test
  void shouldSayWhyAnArrayIsNotUsed() throws IOException {
    with("spike_times", TIMES).with("spike_clusters", UNITS).with("trial_start_time", new double[] {0, 5})
        .with("mystery", new double[] {7, 8});
    with("waveforms", grid(7, 4, new double[28])).read();
    assertThat(Note.texts(log.notes()))
        .containsExactly("mystery is not used: it has a value for each trial, but its name does not say so; call it trial_mystery");
    assertThat(log.parts()).extracting(ReadingLog.Part::role)
        .containsExactly(Role.SPIKE_TIMES, Role.SPIKE_UNITS, Role.TRIAL_COLUMN, Role.NOT_USED, Role.NOT_USED);
  }
}
