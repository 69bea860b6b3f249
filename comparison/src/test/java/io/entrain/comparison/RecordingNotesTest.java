package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.Conversion;
import io.entrain.recordings.conversion.ConversionSettings;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.Converter;
import io.entrain.recordings.conversion.RecordingSource;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingNotesTest {
  private static final int UNITS = 40;
  private static final int TRIALS = 10;
  private static final int SPIKES = 20;

  @TempDir
  Path directory;

  private final AttributeTable units =
      AttributeTable.ofRows(UNITS).with("id", IntStream.range(0, UNITS).mapToDouble(unit -> unit).toArray());

  private List<String> notes(double inFirstHalf, Window window) {
    return notes(TRIALS, 1, inFirstHalf, window);
  }

  /** Notes on units with 20 spikes in each trial; a part of them is in the first half of the trial, all others are anywhere. */
  private List<String> notes(int count, double seconds, double inFirstHalf, Window window) {
    SplittableRandom random = new SplittableRandom(1);
    double[] times = IntStream.range(0, UNITS * count)
        .mapToObj(
            i -> IntStream.range(0, SPIKES)
                .mapToDouble(spike -> seconds * (i % count + (spike < inFirstHalf * SPIKES ? 0.5 : 1) * random.nextDouble())).sorted())
        .flatMapToDouble(trial -> trial).toArray();
    double[] starts = IntStream.range(0, count).mapToDouble(trial -> seconds * trial).toArray();
    AttributeTable trials = AttributeTable.ofRows(count).with(Trials.START, starts)
        .with(Trials.STOP, DoubleStream.of(starts).map(start -> start + seconds).toArray());
    int[] offsets = IntStream.rangeClosed(0, UNITS).map(unit -> unit * count * SPIKES).toArray();
    ConversionSettings settings =
        new ConversionSettings(
            Trials.START, Optional.of(window), 0.05, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(), 1);
    Conversion conversion =
        Converter.convert(
            new SpikeRecording(units, new Trials(trials), times, offsets), settings, "{\"settings\": {\"align\": \"start_time\"}}",
            ProgressListener.NONE);
    Path file = directory.resolve("session.h5");
    conversion.result().write(file);
    return RecordingNotes.of(conversion.result(), file, _ -> Optional.empty());
  }

  @Test
  void shouldSayThatARecordingIsMostlyNoise() {
    assertThat(notes(0, new Window(0, 1))).singleElement().asString().startsWith("only").contains("of the variance of the mean responses");
  }

  @Test
  void shouldCountADifferenceBetweenConditionsAsSignal() {
    SplittableRandom random = new SplittableRandom(1);
    double[] times = IntStream.range(0, UNITS * 20).boxed().flatMapToDouble(i -> random.doubles(25).map(x -> 2 * (i % 20) + x).sorted())
        .toArray();
    AttributeTable trials = AttributeTable.ofRows(39).with(Trials.START, IntStream.range(0, 39).asDoubleStream().toArray())
        .with("laser", IntStream.range(0, 39).mapToDouble(trial -> (trial + 1) % 2).toArray());
    int[] offsets = IntStream.rangeClosed(0, UNITS).map(unit -> unit * 20 * 25).toArray();
    ConversionSettings byLaser = new ConversionSettings(
        Trials.START, Optional.of(new Window(0, 1)), 0.1, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of("laser"), 1);

    Conversion conversion = Converter.convert(
        new SpikeRecording(units, new Trials(trials), times, offsets), byLaser, "{\"settings\": {\"align\": \"start_time\"}}",
        ProgressListener.NONE);
    Path file = directory.resolve("session.h5");
    conversion.result().write(file);

    assertThat(conversion.trialsOfTask()).containsExactly(19, 20);
    assertThat(RecordingNotes.of(conversion.result(), file, _ -> Optional.empty())).noneMatch(note -> note.contains("is signal"));
  }

  @Test
  void shouldSayNothingOfARecordingWithClearResponses() {
    assertThat(notes(0.8, new Window(0, 1))).isEmpty();
  }

  @Test
  void shouldSayThatASingleTrialCannotBeTested() {
    assertThat(notes(1, 1, 0.8, new Window(0, 1))).singleElement().asString().startsWith("no condition has more than one trial");
  }

  @Test
  void shouldSayThatTrialsAreLong() {
    assertThat(notes(TRIALS, 100, 0.8, new Window(0, 100))).anyMatch(note -> note.startsWith("a trial lasts 100 s"));
  }

  @Test
  void shouldSayThatTheWindowLeavesOutTheEndOfMostTrials() {
    AttributeTable trials = AttributeTable.ofRows(3).with(Trials.START, new double[] {0, 10, 20})
        .with(Trials.STOP, new double[] {2, 15, 26});
    SpikeRecording recording =
        new SpikeRecording(
            AttributeTable.ofRows(1).with("id", new double[] {1}), new Trials(trials), new double[] {1, 11, 21}, new int[] {0, 3});
    ConversionSettings settings =
        new ConversionSettings(
            Trials.START, Optional.empty(), 0.05, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(), 1);
    Conversion conversion =
        new RecordingSource(Path.of("session"), "test", recording, List.of(), List.of()).convert("test", settings, ProgressListener.NONE);
    Path file = directory.resolve("session.h5");
    conversion.result().write(file);
    assertThat(RecordingNotes.of(conversion.result(), file, _ -> Optional.empty()))
        .anyMatch(note -> note.startsWith("the window ends with the shortest trial, after 2.00 s, but half of the trials last 5.00 s"));
  }

  private static List<String> notesOnShortTrial(double... spikesS) {
    AttributeTable trials = AttributeTable.ofRows(2).with(Trials.START, new double[] {0, 10}).with(Trials.STOP, new double[] {1, 12});
    SpikeRecording recording =
        new SpikeRecording(AttributeTable.ofRows(1).with("id", new double[] {1}), new Trials(trials), spikesS, new int[] {0, 3});
    ConversionSettings settings =
        new ConversionSettings(
            Trials.START, Optional.of(new Window(0, 2)), 0.05, SmoothingKernel.NONE, Optional.empty(), Optional.empty(), List.of(), 1);
    return Note.texts(Converter.convert(recording, settings, "{}", ProgressListener.NONE).notes());
  }

  @Test
  void shouldSayThatTheTimeAfterAShortTrialCountsAsSilenceOnlyIfNothingWasRecordedThere() {
    assertThat(notesOnShortTrial(0.1, 0.9, 11.9)).anyMatch(note -> note.startsWith("short-trials: 1 trials end inside the window"));
    assertThat(notesOnShortTrial(0.1, 1.5, 11.9)).noneMatch(note -> note.startsWith("short-trials"));
  }

  @Test
  void shouldSayThatTheWindowHasNoEvent() {
    assertThat(notes(0.8, new Window(0.25, 0.75))).singleElement().asString().startsWith("no event of the trials lies in the window");
  }
}
