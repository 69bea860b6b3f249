package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.DataFileException;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.ReadingOptions.Values;
import io.entrain.recordings.session.storage.NumpyArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the same session, which {@code make_recordings.py} wrote, in all formats. */
class RecordingFormatTest {
  private static final Path FOLDER = Path.of("src/test/resources/recordings");

  @TempDir
  private Path temporary;

  private static Conversion convert(Path source, boolean trials, String event, ReadingOptions options) {
    Optional<Path> table = trials ? Optional.of(FOLDER.resolve("trials.csv")) : Optional.empty();
    RecordingSource recording = RecordingSource.read(source, table, options, false, ProgressListener.NONE);
    // NumPy has also counted the cluster that is labelled as noise.
    Optional<String> withNoise = Optional.of("quality != ''").filter(_ -> recording.recording().units().has("quality"));
    ConversionSettings settings =
        new ConversionSettings(
            event, Optional.of(new Window(0, 0.8)), 0.05, SmoothingKernel.NONE, withNoise, Optional.empty(), List.of("side"), 1);
    return recording.convert("test", settings, ProgressListener.NONE);
  }

  private static void assertExpected(Conversion conversion) {
    double[] expected = NumpyArray.read(FOLDER.resolve("expected.npy")).numbers();
    int task = expected.length / 2;
    for (int i = 0; i < expected.length; i++) {
      assertThat((double) conversion.result().rates().get(i / task)[i % task]).as("rate %s", i).isCloseTo(expected[i], within(1e-5));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "phy, true, go_cue",
    "spikes.csv, true, go_cue",
    "session.npz, false, go_cue",
    "session.h5, false, go_cue",
    "session.jld2, false, go_cue",
    "session-v6.mat, false, go_cue",
    "session-v7.mat, false, go_cue",
    "session-v73.mat, false, go_cue",
    "session.nwb, false, go_cue",
    "alf, false, goCue_times",
    "alf-2019, false, goCue_times"
  })
  void shouldGiveTheRatesThatNumpyCounted(String source, boolean trials, String event) {
    Conversion conversion = convert(FOLDER.resolve(source), trials, event, ReadingOptions.DEFAULT);
    assertExpected(conversion);
    AttributeTable neurons = conversion.result().neurons();
    assertThat(neurons.text("area", 4)).isEqualTo("ALM");
    assertThat(neurons.text("area", 5)).isEqualTo("VISp");
    assertThat(neurons.text("quality", 2)).isEqualTo("mua");
    assertThat(conversion.result().tasks()).containsExactly("side=left", "side=right");
  }

  @Test
  void shouldUseTheLabelsOfKilosort() {
    Conversion conversion = convert(FOLDER.resolve("kilosort4"), true, "go_cue", ReadingOptions.DEFAULT);
    assertExpected(conversion);
    assertThat(conversion.result().neurons().text("quality", 0)).isEqualTo("good");
    assertThat(conversion.result().neurons().text("quality", 2)).isEqualTo("mua");
  }

  @Test
  void shouldSayHowToConvertAParquetFileThatCannotBeRead() throws IOException {
    for (String file : List.of("spikes.times.npy", "spikes.clusters.npy")) {
      Files.copy(FOLDER.resolve("alf/probe00").resolve(file), temporary.resolve(file));
    }
    Files.writeString(temporary.resolve("clusters.metrics.pqt"), "PAR1\u0015 cut off");
    ReadingLog log = new ReadingLog();
    RecordingFormat.of(temporary).open(temporary, ReadingOptions.DEFAULT, log);
    assertThat(Note.texts(log.notes())).singleElement().asString()
        .contains("read_parquet", temporary.resolve("clusters.metrics.csv").toString());
    Files.writeString(temporary.resolve("clusters.metrics.csv"), "cluster_id,ks2_label\n4,good\n");
    Recording recording = RecordingFormat.of(temporary).open(temporary, ReadingOptions.DEFAULT, new ReadingLog());
    assertThat(recording.units().text("quality", 0)).isEmpty();
    assertThat(recording.units().text("quality", 1)).isEqualTo("good");
  }

  @Test
  void shouldReadATableOfRates() {
    ConversionSettings settings =
        new ConversionSettings(
            "start_time", Optional.empty(), 0.05, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(), 1);
    Path table = FOLDER.resolve("rates.csv");
    float[] rates = RecordingSource.read(table, Optional.empty(), ReadingOptions.DEFAULT, false, ProgressListener.NONE)
        .convert("test", settings, ProgressListener.NONE).result().rates().getFirst();
    double[] expected = NumpyArray.read(FOLDER.resolve("expected.npy")).numbers();
    for (int i = 0; i < rates.length; i++) {
      assertThat((double) rates[i]).as("rate %s", i).isCloseTo(expected[i], within(1e-5));
    }
    assertThat(rates).hasSize(expected.length / 2);
  }

  @Test
  void shouldReadCountsOfTrials() {
    ReadingOptions options = ReadingOptions.DEFAULT.withBin(0.05).withAxes("trial,time,unit");
    assertExpected(convert(FOLDER.resolve("counts.npy"), true, "start_time", options));
  }

  @Test
  void shouldReadRatesWithTheAxesOfJulia() {
    ReadingOptions options =
        new ReadingOptions(
            Optional.empty(), 1, Optional.of(0.05), Optional.of(Values.RATES), Optional.of("rates"), Optional.of("time,unit,trial"));
    Path trials = temporary.resolve("sides.csv");
    AttributeCsv.write(trials, AttributeTable.ofRows(2).with("side", new String[] {"left", "right"}));
    ConversionSettings settings =
        new ConversionSettings(
            "start_time", Optional.empty(), 0.05, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of("side"), 1);
    assertExpected(
        RecordingSource.read(FOLDER.resolve("rates.jld2"), Optional.of(trials), options, false, ProgressListener.NONE)
            .convert("test", settings, ProgressListener.NONE));
  }

  @Test
  void shouldReadTemplatesIfThereAreNoClusters() throws IOException {
    for (String file : List.of("spike_times.npy", "spike_templates.npy", "params.py")) {
      Files.copy(FOLDER.resolve("phy").resolve(file), temporary.resolve(file));
    }
    assertExpected(convert(temporary, true, "go_cue", ReadingOptions.DEFAULT));
  }

  @Test
  void shouldNotExecuteParameters() throws IOException {
    for (String file : List.of("spike_times.npy", "spike_clusters.npy")) {
      Files.copy(FOLDER.resolve("phy").resolve(file), temporary.resolve(file));
    }
    Files.writeString(temporary.resolve("params.py"), "sample_rate = 3e4 if True else 0\n");
    assertExpected(convert(temporary, true, "go_cue", ReadingOptions.DEFAULT));
    Files.writeString(temporary.resolve("params.py"), "sample_rate = float('30000')\n");
    assertThatThrownBy(() -> convert(temporary, true, "go_cue", ReadingOptions.DEFAULT)).isInstanceOf(DataFileException.class)
        .hasMessageContaining("--sampling-rate");
  }

  @Test
  void shouldNameTheFormatsIfNoneFits() throws IOException {
    Path file = Files.writeString(temporary.resolve("notes.md"), "nothing");
    assertThatThrownBy(() -> RecordingFormat.of(file)).isInstanceOf(DataFileException.class).hasMessageContaining("NWB file");
  }
}
