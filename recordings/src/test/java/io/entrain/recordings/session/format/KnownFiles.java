package io.entrain.recordings.session.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.Readings;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.reading.Question;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Silence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import us.hebi.matlab.mat.format.Mat5;
import us.hebi.matlab.mat.format.Mat5File;
import us.hebi.matlab.mat.types.Array;

/** Writes a session of {@link KnownRates} to files in a folder, and converts them. */
record KnownFiles(Path folder) {
  /** Spike times and their units, followed by other arrays. */
  Path npz(KnownRates truth, DoubleUnaryOperator change, Map<String, byte[]> others) throws IOException {
    List<long[]> spikes = truth.session(0).spikes();
    Map<String, byte[]> arrays = new LinkedHashMap<>();
    arrays.put("t", SessionFiles.npy(spikes.stream().mapToDouble(spike -> spike[0] / RandomSession.HZ).map(change).toArray()));
    arrays.put("index", SessionFiles.npy(spikes.stream().mapToLong(spike -> spike[1]).toArray()));
    arrays.putAll(others);
    return npz(arrays);
  }

  Path npz(Map<String, byte[]> arrays) throws IOException {
    return SessionFiles.zip(arrays, folder.resolve("session.npz"));
  }

  Path write(Hdf5Writer writer, String name) {
    writer.write(folder.resolve(name));
    return folder.resolve(name);
  }

  Path matlab(Map<String, Array> variables) throws IOException {
    try (Mat5File file = Mat5.newMatFile()) {
      new TreeMap<>(variables).forEach(file::addArray);
      return Mat5.writeToFile(file, folder.resolve("session.mat").toFile()).toPath();
    }
  }

  Path trials(AttributeTable table) {
    AttributeCsv.write(folder.resolve("trials.csv"), table);
    return folder.resolve("trials.csv");
  }

  /** Reads a recording with the usual trials. */
  RecordingSource read(Path source) {
    return read(source, trials(KnownRates.trials()), ReadingOptions.DEFAULT);
  }

  RecordingSource read(Path source, Path trials, ReadingOptions options) {
    return RecordingSource.read(source, Optional.of(trials), options, options.secondsPerUnit() != 1, ProgressListener.NONE);
  }

  static RecordingSource readAlone(Path source, ReadingOptions options) {
    return RecordingSource.read(source, Optional.empty(), options, options.secondsPerUnit() != 1, ProgressListener.NONE);
  }

  /** The options of each answer to the question that a reading raises. */
  static List<String> answers(ThrowingCallable reading) {
    return Question.in(catchThrowable(reading)).orElseThrow().answers().stream()
        .map(answer -> new Readings.Reading(answer.options(), "").words()).toList();
  }

  /** Converts the second after the cue. */
  static Conversion convert(RecordingSource source) {
    return convert(source, KnownRates.settings("cue", 1, Silence.UNSTATED));
  }

  static Conversion convert(RecordingSource source, ConversionSettings settings) {
    return source.convert("test", settings, ProgressListener.NONE);
  }

  static void assertRates(Conversion conversion, double[] expectedHz) {
    assertThat(KnownRates.ratesHz(conversion)).containsExactly(expectedHz, within(1e-4));
  }
}
