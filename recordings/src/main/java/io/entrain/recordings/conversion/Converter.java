package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.ValueText;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Fold;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TrialRates;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;

/** Converts one session: chooses its units, and computes their mean rates in all tasks and folds. */
public final class Converter {
  /** Column with the mean rate of a unit in the windows of all trials, Hz. */
  private static final String RATE = "rate";

  /** The time of smoothing grows with the bins on each side of a bin. The default kernel has 2000 of them in bins of 0.1 ms. */
  private static final int MAX_SMOOTHED_BINS = 5000;

  private final Recording recording;
  private final ConversionSettings settings;
  private final Observation observation;
  private final TrialPlan plan;
  private final Timing timing;
  private final UnitRates[] rates;

  /** The number of bins that smoothing needs beside the window, and how many of those before and after it have data. */
  private final int reach;
  private final int before;
  private final int after;

  /** Chooses the trials, and counts the spikes in them. */
  Converter(Recording read, ConversionSettings settings, ProgressListener progress) {
    this.settings = settings;
    recording = withTrials(read, settings);
    TrialPlan all = TrialPlan.of(TrialTimes.of(recording, settings, new BitSet()), settings);
    observation = new Observation(all, settings.silence());
    Optional<Window> shorter = settings.window().isEmpty() ? observation.untilShortestTrial() : Optional.empty();
    ConversionSettings known = settings.with(shorter.or(settings::window), settings.stimulations());
    plan = observation.emptyTrials().isEmpty() && shorter.isEmpty()
        ? all
        : TrialPlan.of(TrialTimes.of(recording, known, observation.emptyTrials()), known);
    timing = plan.times().timing();
    reach = settings.smoothing().reach(timing.binWidthS());
    if (reach > MAX_SMOOTHED_BINS) {
      throw new ConfigException(
          "--smooth: a kernel of %s s reaches over more than %d bins of %s ms; choose a narrower kernel, or a longer --bin"
              .formatted(ValueText.plain(settings.smoothing().widthS()), MAX_SMOOTHED_BINS, ValueText.plain(1000 * timing.binWidthS())));
    }
    before = observation.binsWithData(plan, reach, false);
    after = observation.binsWithData(plan, reach, true);
    RepeatedTrials.requireOtherActivity(plan);
    rates = UnitRates.count(observation, plan, reach, progress);
  }

  /**
   * Converts a recording.
   *
   * @param provenance files and settings, as JSON, which are stored with the result
   * @throws ConfigException if the settings do not fit the recording, or nothing is left
   */
  public static Conversion convert(Recording recording, ConversionSettings settings, String provenance, ProgressListener progress) {
    return new Converter(recording, settings, progress).convert(provenance, false);
  }

  /** What the trials of each task have in common. */
  List<TaskKey> keys() {
    return plan.keys();
  }

  /** A recording without trials counts as one trial. */
  private static Recording withTrials(Recording recording, ConversionSettings settings) {
    if (recording.trials().count() > 0) {
      return recording;
    }
    List<String> columns = List.of(Trials.START, Trials.STOP);
    if (!columns.contains(settings.alignment()) || !columns.containsAll(settings.conditions())) {
      String option = columns.contains(settings.alignment()) ? "--by" : "--align " + settings.alignment();
      throw new ConfigException(option + ": the recording has no trials; give a table of them with --trials FILE");
    }
    return recording.with(Trials.single(recording instanceof BinnedRecording ? recording.firstS() : 0, recording.lastS()));
  }

  /** {@code pooled}: whether the recording is one of several sessions. */
  Conversion convert(String provenance, boolean pooled) {
    double[] observed = Arrays.stream(rates).mapToDouble(UnitRates::observed).toArray();
    AttributeTable units = recording.units();
    units = (units.has(RATE) ? units.with("recorded_rate", units.numbers(RATE)).without(RATE) : units)
        .withNumbers(RATE, unit -> Math.rint(rates[unit].meanHz() * 1000) / 1000);
    if (pooled || Arrays.stream(observed).anyMatch(share -> share < 1)) {
      units =
          units.withNumbers(TrialRates.OBSERVED, unit -> observed[unit] < 1 ? Math.min(Math.rint(observed[unit] * 1000), 999) / 1000 : 1);
    }
    units = TraceScales.addTo(units, plan);
    Choice choice = choose(units);
    int[] kept = choice.kept();
    AttributeTable neurons = units.select(kept);
    List<Fold> folds = new ArrayList<>();
    SingleTrials trials = new SingleTrials(plan, observation, kept);
    String checksum = Parallel.beside(() -> {
      for (int fold = 0; fold < plan.folds() && plan.folds() > 1; fold++) {
        int heldOut = fold;
        double[] scales = TraceScales.of(neurons, fold + 1);
        folds.add(new Fold(tables(kept, each -> each != heldOut, scales), tables(kept, each -> each == heldOut, scales)));
      }
    }, trials::checksum);
    int partly = Indices.where(kept, unit -> observed[unit] < 1).length;
    ConvertedRecording result = new ConvertedRecording(
        neurons, plan.table(), TaskKey.names(plan.keys(), settings), timing,
        tables(kept, _ -> true, TraceScales.of(neurons, 0)), folds, trials.activity(partly > 0), stimulations(neurons, pooled), provenance);
    List<String> notes = new ArrayList<>(plan.times().notes());
    notes.addAll(observation.notes());
    notes.addAll(trials.silentEnds(settings.silence()));
    if (partly > 0) {
      notes.add(
          partly + " units were not observed all the time; their rates, couplings and scores come from the time in which they were"
              + (partly < kept.length ? ". --keep-units \"observed == 1\" leaves them out" : ""));
    }
    return new Conversion(result, units, choice, plan.times().choice(), Note.findings(notes), checksum);
  }

  private Choice choose(AttributeTable units) {
    int[][] sizes = plan.sizes();
    List<BitSet> completeRows = Arrays.stream(rates).map(unit -> unit.completeRows(sizes)).toList();
    Choice choice = new Choice(rates.length);
    choice.dropIf(unit -> !(rates[unit].meanHz() > 0), "no spikes in the trials");
    choice.dropIf(
        unit -> completeRows.get(unit).cardinality() < timing.rows(),
        "not observed in a part of the window" + (plan.folds() > 1 ? " of a fold" : ""));
    RejectedUnits.drop(units, settings.units(), choice);
    settings.units().ifPresent(condition -> choice.filter(units, "--keep-units", condition));
    if (choice.kept().length == 0) {
      throw NothingLeft.refusal("no unit is left: " + choice.dropped().keySet() + advice(completeRows));
    }
    // Spikes without a unit may be unsorted ones, or belong to the unit in the merged cell above them.
    List<String> ids = units.texts("id");
    if (recording instanceof SpikeRecording && ids.size() > 1 && Collections.frequency(ids, "") == 1 && choice.isKept(ids.indexOf(""))) {
      throw new ConfigException(
          "some spikes have no unit. If cells are merged, unmerge them and name the unit in each row; if these spikes are unsorted, "
              + "--keep-units \"id != ''\" leaves them out");
    }
    return choice;
  }

  /** If no unit was observed in the whole window, names the longest one in which some unit was, and the folds that may help. */
  private String advice(List<BitSet> completeRows) {
    int[] rows = completeRows.stream().map(own -> SingleTrials.longestRun(timing.rows(), own::get))
        .max(Comparator.comparingInt(run -> run[1] - run[0])).orElse(new int[2]);
    if (rows[1] - rows[0] == timing.rows()) {
      return "";
    }
    Window observed = new Window(Math.rint(1e6 * timing.timeS(rows[0])) / 1e6, Math.rint(1e6 * timing.timeS(rows[1])) / 1e6);
    String window = rows[0] == rows[1]
        ? ""
        : "; nothing was recorded in the rest of it, so choose --window " + observed.text()
            + ", or --keep-silence if the silence there is real";
    FoldRule rule = settings.folds();
    String folds = window + "; a unit must have been observed in each fold, ";
    if (rule.contiguous() || rule.column() != null) {
      return folds + "so use interleaved folds in place of " + (rule.contiguous() ? "--contiguous" : "--fold-column " + rule.column());
    }
    return plan.folds() > 1 && rule.count() == null ? folds + "and --folds 1 makes none" : window;
  }

  private List<Stimulation> stimulations(AttributeTable neurons, boolean pooled) {
    List<Stimulation> all = new ArrayList<>();
    for (Stimulation each : plan.stimulations()) {
      StimulatedTrials described = settings.stimulations().get(plan.keys().get(each.task()).stimulation());
      BitSet stimulated = described.stimulated(neurons);
      if (!pooled) {
        described.requireSome(stimulated.cardinality(), neurons.rows());
      }
      all.add(each.withNeurons(stimulated));
    }
    return all;
  }

  /** For each task, the smoothed rates of the kept units in some folds, Hz. {@code scales}: a factor for each of these units. */
  private List<float[]> tables(int[] kept, IntPredicate chosen, double[] scales) {
    int[] folds = Indices.where(plan.folds(), chosen);
    UnaryOperator<double[]> smoothing = settings.smoothing().forPaddedSeries(timing.binWidthS());
    return Parallel.map(plan.keys().size(), task -> {
      float[] table = new float[Math.multiplyExact(timing.rows(), kept.length)];
      for (int neuron = 0; neuron < kept.length; neuron++) {
        double[] smoothHz = smoothing.apply(rates[kept[neuron]].ratesHz(task, folds, before, after, scales[neuron]));
        for (int row = 0; row < smoothHz.length; row++) {
          table[row * kept.length + neuron] = (float) smoothHz[row];
        }
      }
      return table;
    });
  }
}
