package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import us.hebi.matlab.mat.format.Mat5;
import us.hebi.matlab.mat.types.Cell;
import us.hebi.matlab.mat.types.Matrix;
import us.hebi.matlab.mat.types.Struct;

/** A file that can be read in several ways raises a question, whose answers are the options that choose them. */
class SeveralReadingsTest {
  private final KnownRates truth = KnownRates.complete(1);
  private KnownFiles files;

  @BeforeEach
  void useFolder(@TempDir Path folder) {
    files = new KnownFiles(folder);
  }

  private void assertTrueRates(RecordingSource source) {
    KnownFiles.assertRates(KnownFiles.convert(source), truth.ratesHz(_ -> true));
  }

  private Path array(String shape, double[] values) throws IOException {
    return Files.write(files.folder().resolve("counts.npy"), SessionFiles.npy("<f8", shape, SessionFiles.bytes(values)));
  }

  @Test
  void shouldAskForTheAxesOfTrialsThatArePaddedWithNaN() throws IOException {
    Random random = new Random(1);
    double[] counts =
        IntStream.range(0, 8 * 30 * 60).mapToDouble(i -> i % 60 >= 40 + i / 60 % 30 * 7 % 21 ? Double.NaN : random.nextInt(2)).toArray();
    Path file = array("8, 30, 60", counts);
    ReadingOptions options = ReadingOptions.DEFAULT.withBin(0.02);

    assertThat(KnownFiles.answers(() -> KnownFiles.readAlone(file, options))).hasSize(6).contains("--axes unit,trial,time");
    assertThat(KnownFiles.readAlone(file, options.withAxes("unit,trial,time")).recording().trials().count()).isEqualTo(30);
  }

  @Test
  void shouldNotTakeAnOrderOfAxesBecauseItIsPlausible() throws IOException {
    Path file = array("8, 5000", IntStream.range(0, 8 * 5000).mapToDouble(i -> i % 100 == 0 ? 1 : 0).toArray());

    assertThat(KnownFiles.answers(() -> KnownFiles.readAlone(file, ReadingOptions.DEFAULT.withBin(0.001))))
        .containsExactly("--axes time,unit", "--axes unit,time", "--axes trial,time", "--axes time,trial");
  }

  @Test
  void shouldAskWhetherCellsAreTheUnitsOfChannels() throws IOException {
    Cell channels = Mat5.newCell(3, 3);
    for (int cell = 0; cell < 9; cell++) {
      channels.set(cell % 3, cell / 3, SessionFiles.row(cell < KnownRates.UNITS ? truth.times(cell) : new double[0]));
    }
    Path file = files.matlab(Map.of("spike_times", channels));

    assertThat(KnownFiles.answers(() -> KnownFiles.readAlone(file, ReadingOptions.DEFAULT))).contains("--axes unit,unit");
    assertThat(KnownFiles.readAlone(file, ReadingOptions.DEFAULT.withAxes("unit,unit")).recording().units().rows())
        .isEqualTo(KnownRates.UNITS);
  }

  /** DataHigh keeps the spikes of each trial in a matrix, beside the colour in which it is drawn, which can pass for spike times. */
  @ParameterizedTest
  @ValueSource(doubles = {0, 0.5})
  void shouldNotRuleOutAReadingThatOnlyLacksTheWidthOfItsBins(double green) throws IOException {
    Struct trials = Mat5.newStruct(1, 112);
    for (int trial = 0; trial < 112; trial++) {
      Matrix spikes = Mat5.newMatrix(5, 500 + trial);
      IntStream.range(0, 25).forEach(spike -> spikes.setDouble(spike % 5, 20 * spike, 1));
      trials.set("data", trial, spikes).set("epochColors", trial, SessionFiles.row(new double[] {0, green, 1}));
    }
    Path file = files.matlab(Map.of("D", trials));

    assertThat(KnownFiles.answers(() -> KnownFiles.readAlone(file, ReadingOptions.DEFAULT))).contains("--dataset D/data");
    ReadingOptions options = ReadingOptions.DEFAULT.withDataset("D/data").withBin(0.001).withValues(Values.COUNTS);
    assertThat(KnownFiles.answers(() -> KnownFiles.readAlone(file, options)))
        .containsExactly("--axes trial,unit,time", "--axes unit,time,trial");
    assertThat(KnownFiles.readAlone(file, options.withAxes("unit,time")).recording().trials().count()).isEqualTo(112);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 12})
  void shouldKeepTheFieldsOfAStructureOfTrialsWhateverItsName(int units) throws IOException {
    Struct trials = Mat5.newStruct(1, 12);
    for (int trial = 0; trial < 12; trial++) {
      Cell trains = Mat5.newCell(1, units);
      IntStream.range(0, units).forEach(unit -> trains.set(unit, SessionFiles.row(new double[] {0.1, 0.25, 0.3 + 0.01 * unit})));
      trials.set("spike_times", trial, trains).set("choice", trial, Mat5.newScalar(trial % 2));
    }
    ReadingOptions byChoice =
        ReadingOptions.DEFAULT.withIds(new Identifiers(List.of(), List.of(), List.of(), List.of("choice"), Trials.START));

    Recording recording =
        KnownFiles.readAlone(files.matlab(Map.of("rawdata", trials)), units == 12 ? byChoice.withAxes("unit,trial") : byChoice).recording();

    assertThat(recording.units().rows()).isEqualTo(units);
    assertThat(recording.trials().table().numbers("choice")).hasSize(12).startsWith(0, 1, 0);
  }

  @Test
  void shouldReadTheOnlyVariableWhateverItsName() throws IOException {
    Cell trains = Mat5.newCell(1, KnownRates.UNITS);
    IntStream.range(0, KnownRates.UNITS).forEach(unit -> trains.set(unit, SessionFiles.row(truth.times(unit))));

    assertTrueRates(files.read(files.matlab(Map.of("cell_t", trains))));
  }

  @Test
  void shouldNotTakeTheStructureOfTheUnitsForTheTrials() throws IOException {
    Struct units = Mat5.newStruct(1, KnownRates.UNITS);
    for (int unit = 0; unit < KnownRates.UNITS; unit++) {
      units.set("SpikeTimes", unit, SessionFiles.row(truth.times(unit)));
      for (String field : new String[] {"Depth", "Channel", "Amplitude", "Width"}) {
        units.set(field, unit, Mat5.newScalar(unit));
      }
    }
    Struct grating = Mat5.newStruct().set(Trials.START, SessionFiles.row(KnownRates.ofTrials(KnownRates::startS)))
        .set("cue", SessionFiles.row(KnownRates.ofTrials(KnownRates::cueS)));
    Path file = files.matlab(Map.of("sNeuron", units, "sGrating", grating));

    assertTrueRates(files.read(file, file, ReadingOptions.DEFAULT));
  }

  @Test
  void shouldReadTheFilesOfTheThreadsOfNest() throws IOException {
    Path folder = Files.createDirectory(files.folder().resolve("nest"));
    StringBuilder joined = new StringBuilder();
    for (int unit = 0; unit < KnownRates.UNITS; unit++) {
      String sender = unit + 1 + "\t";
      String text = "# NEST version: 3.6\n# RecordingBackendASCII version: 2\nsender\ttime_ms\n"
          + Arrays.stream(truth.samples()[unit]).mapToObj(sample -> sender + sample * 1000 / RandomSession.HZ + "\n")
              .collect(Collectors.joining());
      Files.writeString(folder.resolve("spike_recorder-7-" + unit + ".dat"), text);
      joined.append(text);
    }

    assertTrueRates(files.read(folder));
    assertTrueRates(files.read(Files.writeString(files.folder().resolve("joined.dat"), joined)));
  }

  @Test
  void shouldOfferEachUnitOfTime() throws IOException {
    Path samples = files.npz(truth, time -> Math.rint(time * RandomSession.HZ), Map.of());

    assertThat(KnownFiles.answers(() -> KnownFiles.readAlone(samples, ReadingOptions.DEFAULT)))
        .containsExactly("--time-unit s", "--time-unit ms", "--time-unit us", "--sampling-rate HZ");
    assertTrueRates(files.read(samples, files.trials(KnownRates.trials()), ReadingOptions.DEFAULT.withSamplingRate(RandomSession.HZ)));
  }

  @Test
  void shouldNameTheUnitOfEventsThatAreSamples() throws IOException {
    Path samples = files.npz(truth, time -> Math.rint(time * RandomSession.HZ), Map.of());
    Path trials = files.trials(
        AttributeTable.ofRows(KnownRates.TRIALS)
            .with("cue", KnownRates.ofTrials(trial -> Math.rint(KnownRates.cueS(trial) * RandomSession.HZ))));
    ReadingOptions options = ReadingOptions.DEFAULT.withSamplingRate(RandomSession.HZ);

    assertThatThrownBy(() -> KnownFiles.convert(files.read(samples, trials, options))).hasMessageContaining("--event-time-unit");
    assertTrueRates(files.read(samples, trials, options.withTrialUnit(1 / RandomSession.HZ)));
  }

  @Test
  void shouldAcceptUnitsThatRarelyFireThroughoutTheTrials() throws IOException {
    Random random = new Random(1);
    long[][] samples = new long[KnownRates.UNITS][];
    Arrays.setAll(samples, _ -> random.longs(180, 0, (long) (6000 * RandomSession.HZ)).sorted().toArray());
    AttributeTable trials = AttributeTable.ofRows(KnownRates.TRIALS).with(Trials.START, KnownRates.ofTrials(trial -> 150.0 * trial))
        .with(Trials.STOP, KnownRates.ofTrials(trial -> 150.0 * trial + 2));

    RecordingSource source =
        files.read(files.npz(new KnownRates(samples, truth.gaps()), time -> time, Map.of()), files.trials(trials), ReadingOptions.DEFAULT);

    assertThat(Note.texts(source.notes())).noneMatch(note -> note.startsWith("time-unit"));
  }

  @Test
  void shouldReadTheOnlyFieldWithAMatrixForEachTrial() throws IOException {
    Struct trials = Mat5.newStruct(1, 12);
    for (int trial = 0; trial < 12; trial++) {
      Matrix counts = Mat5.newMatrix(4, 500);
      IntStream.range(0, 20).forEach(spike -> counts.setDouble(spike % 4, 25 * spike, 1));
      trials.set("data", trial, counts).set("condition", trial, Mat5.newString(trial % 2 == 0 ? "left" : "right"));
    }

    ReadingOptions options = ReadingOptions.DEFAULT.withBin(0.001).withAxes("unit,time").withValues(Values.COUNTS);
    Recording recording = KnownFiles.readAlone(files.matlab(Map.of("D", trials)), options).recording();

    assertThat(recording.units().rows()).isEqualTo(4);
    assertThat(recording.trials().table().texts("condition")).hasSize(12).startsWith("left", "right");
  }
}
