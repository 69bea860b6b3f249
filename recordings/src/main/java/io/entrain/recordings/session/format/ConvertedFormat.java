package io.entrain.recordings.session.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.entrain.attributes.AttributeDatasets;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Hdf5File;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.ObservedTimes;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Segments;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.spikes.SpikesOfUnits;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A recording that {@code convert} has written, so that it can be cut and grouped anew. It has the activity in the windows of the trials
 * that were used, task by task, and the table of all trials in their own order. All other time counts as not observed.
 */
final class ConvertedFormat implements RecordingFormat {
  private static final String TASK = "task";
  private static final String TABLE = "trial_attributes";
  private static final String RATES = "trials/rates";
  private static final String FINE_RATES = "trials/fine_rates";
  private static final String SPIKES = "spikes/network/";
  private static final String OBSERVED = "trials/observed_ms";
  private static final String FROM_SOURCES = "convert the files that it was made from";

  @Override
  public String name() {
    return "converted recording";
  }

  @Override
  public boolean recognises(Path source) {
    return Hdf5Arrays.isFileWith(source, file -> file.exists(TABLE + "/" + TASK) && file.exists("provenance"));
  }

  @Override
  public Recording read(Path source, ReadingOptions options, ReadingLog log) throws IOException {
    try (Hdf5File file = Hdf5File.open(log.read(source))) {
      requireUsable(file, options);
      AttributeTable all = table(file);
      int[] used = Indices.where(all.rows(), row -> all.number(TASK, row) > 0);
      int[] trialOfStored = Indices.sortedBy(Indices.all(used.length), trial -> all.number(TASK, used[trial]));
      Trials trials = withStimulations(file, trials(file)).select(used);
      double startS = file.number("/", "start_s");
      double[] zerosS = trials.event(settings(file).path("align").asText(Trials.START));
      double[] windowsS = Arrays.stream(zerosS).map(zero -> zero + startS).toArray();
      AttributeTable units = AttributeDatasets.read(file, "neurons", (int) file.shape("rates")[2]).without("rate").without("observed");
      return file.exists(RATES)
          ? bins(file, units, trials, windowsS, trialOfStored)
          : spikes(file, units, apart(file, trials, windowsS), windowsS, trialOfStored);
    }
  }

  /** All trials of a converted recording, with the columns that they were given. */
  static Trials trials(Hdf5File file) throws IOException {
    AttributeTable table = table(file);
    return new Trials(
        table.has(Trials.RECORDED_TASK) ? table.withCopy(TASK, Trials.RECORDED_TASK) : table,
        settings(file).path("time_unit_s").asDouble(1));
  }

  /** Marks the stimulated trials, so that they cannot pass for undisturbed ones. */
  private static Trials withStimulations(Hdf5File file, Trials trials) {
    if (!file.exists("stimulation/task")) {
      return trials;
    }
    List<Integer> tasks = Arrays.stream(file.ints("stimulation/task")).boxed().toList();
    List<String> names = file.texts("stimulation/name");
    String[] ofTrials = Arrays.stream(table(file).numbers(TASK)).mapToInt(task -> tasks.indexOf((int) task))
        .mapToObj(index -> index < 0 ? "" : names.get(index)).toArray(String[]::new);
    return trials.withTable(trials.table().with(Trials.RECORDED_STIMULATION, ofTrials));
  }

  private static AttributeTable table(Hdf5File file) {
    return AttributeDatasets.read(file, TABLE, file.texts(TABLE + "/" + TASK).size());
  }

  private static JsonNode settings(Hdf5File file) throws IOException {
    return new JsonMapper().readTree(file.text("provenance")).path("settings");
  }

  private static void requireUsable(Hdf5File file, ReadingOptions options) {
    if (file.exists("sessions/1/name")) {
      throw new DataFileException(file.path(), "has pooled sessions, which cannot be converted again", FROM_SOURCES);
    } else if (!file.exists(RATES) && !file.exists(SPIKES + "timestamps")) {
      throw new DataFileException(file.path(), "has mean rates, but no single trials", FROM_SOURCES);
    } else if (file.exists("neurons/observed") && !file.exists(OBSERVED) && !file.exists(RATES)
        && !file.texts("neurons/observed").stream().allMatch("1"::equals)) {
      throw new DataFileException(file.path(), "does not say when its units were observed", FROM_SOURCES);
    } else if (options.trials().separate().isPresent() || options.trials().clockOffsetS() != 0) {
      throw new DataFileException(file.path(), "is already cut into its trials", "for --trials or --clock-offset, " + FROM_SOURCES);
    }
  }

  private static Recording bins(Hdf5File file, AttributeTable units, Trials trials, double[] windowsS, int[] trialOfStored) {
    String name = file.exists(FINE_RATES) ? FINE_RATES : RATES;
    int bins = (int) file.shape(name)[1];
    double binS = Math.rint(windowS(file) / bins * 1e12) / 1e12;
    int size = bins * units.rows();
    float[] counts = new float[Math.multiplyExact(trials.count(), size)];
    for (int stored = 0; stored < trials.count(); stored++) {
      file.dataset(name).read((long) stored * size, counts, trialOfStored[stored] * size, size);
    }
    for (int i = 0; i < counts.length; i++) {
      counts[i] = (float) (counts[i] * binS);
    }
    return new BinnedRecording(units, trials, windowsS, Segments.from(0), binS, bins, counts);
  }

  private static double windowS(Hdf5File file) {
    return file.shape("rates")[1] * file.number("/", "bin_s");
  }

  /** Gives each trial its own clock, on which no window that is aligned to one of its events reaches the spikes of another one. */
  private static Trials apart(Hdf5File file, Trials trials, double[] windowsS) {
    double[] startsS = trials.event(Trials.START);
    double[] stopsS = trials.event(Trials.STOP);
    double longestS =
        IntStream.range(0, trials.count()).mapToDouble(trial -> stopsS[trial] - startsS[trial]).filter(Double::isFinite).max().orElse(0);
    double spacingS = Math.ceil(3 * (windowS(file) + longestS));
    double[] clocksS = Vectors.of(trials.count(), trial -> (trial + 1) * spacingS - windowsS[trial]);
    return new Trials(trials.table(), trials.secondsPerUnit(), clocksS);
  }

  private static Recording spikes(Hdf5File file, AttributeTable units, Trials trials, double[] windowsS, int[] trialOfStored) {
    double[] times = file.doubles(SPIKES + "timestamps");
    int[] offsets = file.ints("trials/offsets");
    double[] startsMs = file.doubles("trials/start");
    double[] observedMs = file.exists(OBSERVED) ? file.doubles(OBSERVED) : new double[0];
    double lengthS = windowS(file);
    double[][][] observed = new double[units.rows()][trials.count()][];
    for (int stored = 0; stored < trials.count(); stored++) {
      int trial = trialOfStored[stored];
      double fromS = windowsS[trial] + trials.clockS()[trial];
      for (int spike = offsets[stored]; spike < offsets[stored + 1]; spike++) {
        times[spike] = fromS + (times[spike] - startsMs[stored]) / 1000;
      }
      for (int unit = 0; unit < units.rows(); unit++) {
        int at = 2 * (stored * units.rows() + unit);
        observed[unit][trial] = observedMs.length == 0
            ? new double[] {fromS, fromS + lengthS}
            : new double[] {fromS + observedMs[at] / 1000, fromS + observedMs[at + 1] / 1000};
      }
    }
    // The spikes are stored task by task, so the user needs no note that they are sorted by time.
    return SpikesOfUnits.group(times, file.ints(SPIKES + "node_ids"), units, trials, new ReadingLog())
        .observedOnly(ObservedTimes.of(observed));
  }
}
