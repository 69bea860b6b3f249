package io.entrain.recordings.conversion;

import io.entrain.config.ConfigException;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.ObservedTimes;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeGrid;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.TrialSupport;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Silence;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** What is corrected in a recording once it is known how it will be cut into trials. Each correction gives a note. */
final class Preparation {
  /** Couplings are estimated in bins of this length, s. */
  static final double COUPLING_BIN_S = 0.01;
  /** Times that differ by less are the same, s. */
  private static final double SAME_S = 1e-3;
  /** Silence before the first and after the last spike that is kept when spike times become bins, s. */
  private static final double MARGIN_S = 1;

  private final ConversionSettings settings;
  private final String event;
  private final Consumer<Note> notes;

  private Preparation(ConversionSettings settings, Consumer<Note> notes) {
    this.settings = settings;
    this.notes = notes;
    event = settings.alignment();
  }

  static Recording of(Recording recording, ConversionSettings settings, Consumer<Note> notes) {
    Preparation preparation = new Preparation(settings, notes);
    return switch (preparation.withUsableEvent(recording)) {
      case SpikeRecording spikes -> preparation.binnedIfRounded(preparation.withinTrials(spikes));
      case BinnedRecording binned -> preparation.withinTrials(preparation.anchored(binned));
    };
  }

  private Recording withUsableEvent(Recording recording) {
    Trials trials = recording.trials();
    Optional<Trials> cleared = trials.withoutPlaceholders(event);
    if (cleared.isPresent() && mayBeZero(trials)) {
      if (!ConversionSettings.mentions(settings.trials(), event)) {
        throw new ConfigException(
            ("%1$s is 0 in some trials, which may be a time or mean that the event did not happen; say which with "
                + "--keep-trials '%1$s >= 0' or --keep-trials '%1$s > 0'")
                .formatted(event));
      }
    } else if (cleared.isPresent()) {
      note("placeholders: where " + event + " is 0 or less, it is taken not to have happened");
      trials = cleared.get();
    }
    Optional<Trials> moved = trials.withBeginnings(event);
    moved.ifPresent(_ -> note(event + " counts from the beginning of each trial, so start_time is added"));
    return recording.withTrialTable(moved.orElse(trials).table());
  }

  private void note(String text) {
    notes.accept(Note.finding(text));
  }

  /** Whether the placeholder is 0, and the times count from the beginning of each trial, so that the event can have happened then. */
  private boolean mayBeZero(Trials trials) {
    double[] values = trials.table().numbers(event);
    double[] later = Arrays.stream(values).filter(value -> value > 0).toArray();
    boolean ascending = IntStream.range(1, later.length).allMatch(i -> later[i] > later[i - 1]);
    double[] starts = trials.event(Trials.START);
    double[] times = trials.event(event);
    boolean onSessionClock = IntStream.range(0, values.length).allMatch(trial -> values[trial] <= 0 || times[trial] >= starts[trial])
        && IntStream.range(0, values.length).anyMatch(trial -> values[trial] == 0 && times[trial] < starts[trial]);
    return !onSessionClock && !ascending && Arrays.stream(values).noneMatch(value -> value < 0);
  }

  private SpikeRecording withinTrials(SpikeRecording spikes) {
    Optional<SpikeRecording> narrow =
        (settings.silence() == Silence.KEEP ? Optional.<ObservedTimes>empty() : TrialSupport.of(spikes)).map(spikes::observedOnly);
    if (narrow.isEmpty() || !reachesBeyond(narrow.get(), spikes, settings.smoothing().reach(settings.binWidthS()) * settings.binWidthS())) {
      return spikes;
    } else if (reachesBeyond(narrow.get(), spikes, -SAME_S)) {
      settings.silence().requireStated("only-in-trials: the window reaches beyond the trials, and no unit fires between them");
    }
    note(
        "only-in-trials: no unit fires between the trials, so this time counts as not observed, and each bin is the mean of the trials "
            + "that cover it. If the silence is real: --keep-silence");
    return narrow.get();
  }

  private BinnedRecording withinTrials(BinnedRecording binned) {
    Optional<BinnedRecording> narrow = settings.silence() == Silence.KEEP ? Optional.empty() : binned.withoutPadding();
    narrow.ifPresent(
        _ -> note("all bins after the stop_time are 0, so they count as not observed. If the silence is real: --keep-silence"));
    return narrow.orElse(binned).withoutStatedEnds();
  }

  /** Whether a window with a margin, s, has time that only the second recording calls observed. */
  private boolean reachesBeyond(SpikeRecording narrow, SpikeRecording wide, double reachS) {
    double[] zeroS = wide.trials().event(event);
    double[] stopS = wide.trials().event(Trials.STOP);
    return IntStream.range(0, zeroS.length).filter(trial -> Double.isFinite(zeroS[trial])).anyMatch(trial -> {
      double fromS = zeroS[trial] + settings.window().map(Window::fromS).orElse(0.0) - reachS;
      double toS = settings.window().map(window -> zeroS[trial] + window.toS()).orElse(stopS[trial]) + reachS;
      return IntStream.range(0, wide.units().rows())
          .anyMatch(unit -> wide.observed().contains(unit, fromS, toS) && !narrow.observed().contains(unit, fromS, toS));
    });
  }

  private Recording binnedIfRounded(SpikeRecording spikes) {
    Optional<SpikeGrid> grid = SpikeGrid.of(spikes).filter(found -> !found.divides(COUPLING_BIN_S) || !found.divides(settings.binWidthS()));
    if (grid.isEmpty()) {
      return spikes;
    }
    note("rounded-times: all spike times lie on a grid of " + grid.get().stepText() + " ms, so they are taken as bins");
    BinnedRecording binned = grid.get().binned(spikes, MARGIN_S);
    // Without trials, the session is one. The margins are no part of it.
    return spikes.trials().count() > 0 ? binned : binned.with(Trials.single(0, grid.get().endS(spikes)));
  }

  /**
   * A time axis that begins before 0 counts from an event. If the trials have times on another clock, it is the event that comes so long
   * after their beginning, or else the one that they are aligned to.
   */
  private BinnedRecording anchored(BinnedRecording binned) {
    double[] starts = binned.trials().event(Trials.START);
    if (binned.hasOneClock() || binned.firstS() >= 0 || Arrays.stream(starts).allMatch(start -> start == 0)) {
      return binned;
    }
    String zero = binned.trials().table().columns().stream().filter(column -> {
      double[] times = binned.trials().event(column);
      return IntStream.range(0, times.length).allMatch(trial -> Math.abs(times[trial] - starts[trial] + binned.firstS()) < SAME_S);
    }).findFirst().orElse(event);
    note("the time axis begins before 0, and is taken to count from " + zero);
    return binned.trials().table().has(zero) ? binned.withZero(zero) : binned;
  }
}
