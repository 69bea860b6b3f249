package io.entrain.comparison;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.CalciumImaging;
import io.entrain.attributes.Indices;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.config.ConfigException;
import io.entrain.config.upgrade.EarlierRecordings;
import io.entrain.files.JsonFields;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.TrialSplit;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.RepeatedTrials;
import io.entrain.recordings.conversion.TrialWindows;
import io.entrain.recordings.session.Trials;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Checks the folds of a converted recording whose provenance does not say that they were kept apart. The file is only read. */
public final class StoredFolds {
  private final RecordingFile recording;
  private final Session session;
  private final JsonFields settings;

  private StoredFolds(RecordingFile recording) {
    this.recording = recording;
    session = recording.session();
    settings = session.settings(recording.path());
  }

  /**
   * Refuses a recording of which a new network would learn held-out activity.
   *
   * @param heldOutFold from 1; 0: none
   * @param smoothed whether the network learns the stored, smoothed rates, and not the single trials
   */
  public static void requireSeparate(RecordingFile recording, int heldOutFold, boolean smoothed) {
    if (heldOutFold == 0 || !recording.session().trials().has("fold")
        || !EarlierRecordings.mayMixFolds(recording.session().provenanceTree())) {
      return;
    }
    Optional<String> leak = new StoredFolds(recording).leak(smoothed);
    if (leak.isPresent()) {
      throw new ConfigException(
          "%s: a network would learn activity of the held-out trials, because %s. Convert the recording again into a new file, "
              .formatted(recording, leak.get()) + "which keeps the folds apart; the fits that exist need this one");
    }
  }

  private Optional<String> leak(boolean smoothed) {
    if (CalciumImaging.describe(session.neurons()).isPresent()) {
      return Optional.of("its traces were scaled by all trials");
    } else if (overlap(0)) {
      return Optional.of("the windows of different folds overlap");
    } else if (smoothed && settings.has(TrialEvents.SMOOTHING)
        && overlap(SmoothingKernel.parse(settings.text(TrialEvents.SMOOTHING)).reach(session.timing().binWidthS()))) {
      return Optional.of("the smoothing of its rates reaches into other folds");
    }
    return Optional.of("some trials are copies of others")
        .filter(_ -> recording.hasTrials() && recording.trials(0).stream().anyMatch(StoredFolds::hasCopies));
  }

  /** Whether windows of different folds overlap in some session, if they are longer by this number of bins. */
  private boolean overlap(int moreBins) {
    Timing timing = session.timing();
    Window window = new Window(0, timing.lengthS());
    double[] unitsS = TrialEvents.secondsPerUnit(session.trials(), settings);
    String event = settings.has(TrialEvents.ALIGNMENT) ? settings.text(TrialEvents.ALIGNMENT) : Trials.START;
    return SessionPart.of(session).stream().anyMatch(part -> {
      int[] used = Indices.where(part.trials(), trial -> session.trials().number(ConvertedRecording.TASK, trial) > 0);
      AttributeTable table = session.trials().select(used);
      Trials trials = new Trials(table, used.length == 0 ? 1 : unitsS[used[0]]);
      int[] folds = Arrays.stream(table.numbers("fold")).mapToInt(fold -> (int) fold).toArray();
      TrialWindows windows = TrialWindows.around(trials.event(event), new Window(0, window.toS() + moreBins * timing.binWidthS()));
      double[] startsS = Arrays.stream(trials.event(Trials.START)).filter(Double::isFinite).toArray();
      return TrialWindows.spanASession(startsS.length == used.length ? startsS : windows.zeroS(), window, 0)
          && TrialSplit.keeping(windows.overlap(Indices.all(used.length)), folds).part(TrialSplit.DROPPED).length > 0;
    });
  }

  private static boolean hasCopies(SessionTrials session) {
    List<Trial> trials = session.read().trials();
    int[] tasks = trials.stream().mapToInt(Trial::task).toArray();
    return RepeatedTrials.withSameActivity(Indices.all(tasks.length), tasks, index -> activity(trials.get(index)))
        .isPresent();
  }

  /** One positive number for each spike or active bin, followed by negative ones that say when and in which unit. */
  private static double[] activity(Trial trial) {
    DoubleStream places =
        DoubleStream.concat(Arrays.stream(trial.timesMs()).map(Math::rint), Arrays.stream(trial.neurons()).asDoubleStream());
    return DoubleStream.concat(IntStream.range(0, trial.neurons().length).mapToDouble(trial::count), places.map(place -> -place)).toArray();
  }
}
