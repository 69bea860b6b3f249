package io.entrain.result.table;

import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.glm.SignalFilter;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Stores {@link PredictedTrials}. Each session is a group, so that the file has no room for units in the trials of other sessions. */
public final class PredictedTrialsFile {
  private static final String SESSIONS = "sessions";
  private static final String NETWORK = "network_hz";
  private static final String GLM = "glm_hz";
  private static final String COUNTS = "counts";
  private static final String SPIKE_TIMES = "spike_ms";
  private static final String SPIKE_COLUMNS = "spike_column";
  private static final String FILTERS = "filters";

  private PredictedTrialsFile() {}

  /** Replaces the file in a data directory, and returns it. */
  public static Path write(PredictedTrials all, Path directory, String parametersDigest, WeightsId weights) {
    Hdf5Writer writer = weights.addTo(new Hdf5Writer(FileHeader.current(parametersDigest)));
    PredictedTrials.Units units = all.units();
    writer.doubles("units/mean_hz", units.meanHz()).doubles("units/spikes", units.spikes())
        .doubles("units/network_bits", units.networkBits()).doubles("units/glm_bits", units.glmBits())
        .doubles("units/psth_bits", units.psthBits()).array("psth_hz", all.psthHz())
        .attribute("psth_hz", "bin_s", all.timing().binWidthS());
    all.signals().addTo(writer);
    List<List<PredictedTrials.Trial>> sessions = List.copyOf(
        all.trials().stream().collect(Collectors.groupingBy(PredictedTrials.Trial::session, LinkedHashMap::new, Collectors.toList()))
            .values());
    writer.attribute("/", SESSIONS, sessions.size()).attribute("/", FILTERS, all.filters().size());
    for (int session = 0; session < sessions.size(); session++) {
      List<PredictedTrials.Trial> trials = sessions.get(session);
      writer.inGroup(group(SESSIONS, session), () -> addSession(trials, all.timing().rows(), writer));
    }
    for (int index = 0; index < all.filters().size(); index++) {
      SignalFilter filter = all.filters().get(index);
      writer.inGroup(
          group(FILTERS, index),
          () -> writer.text("signal", filter.signal()).text("channel", filter.channel()).attribute("/", "events", filter.events() ? 1 : 0)
              .doubles("lags_ms", filter.lagsMs()).array("weights", filter.weights()));
    }
    Path file = directory.resolve(ResultFiles.HELD_OUT_TRIALS);
    writer.write(file);
    return file;
  }

  /** The name of a group, which counts from 1. */
  private static String group(String kind, int index) {
    return kind + "/" + (index + 1);
  }

  private static void addSession(List<PredictedTrials.Trial> trials, int bins, Hdf5Writer writer) {
    int[] units = trials.getFirst().units();
    long[] shape = {trials.size(), bins, units.length};
    writer.text("name", trials.getFirst().session()).ints("unit", units)
        .ints("trial", trials.stream().mapToInt(PredictedTrials.Trial::row).toArray())
        .ints("condition", trials.stream().mapToInt(PredictedTrials.Trial::condition).toArray())
        .blocks(NETWORK, ElementType.FLOAT32, shape, trials.size(), trial -> trials.get(trial).networkHz())
        .blocks(GLM, ElementType.FLOAT32, shape, trials.size(), trial -> trials.get(trial).glmHz())
        .blocks(COUNTS, ElementType.FLOAT32, shape, trials.size(), trial -> trials.get(trial).counts())
        .ragged(SPIKE_TIMES, trials.stream().map(PredictedTrials.Trial::spikesMs).toArray(double[][]::new))
        .ragged(SPIKE_COLUMNS, trials.stream().map(PredictedTrials.Trial::spikeColumns).toArray(int[][]::new));
  }

  /** Reads the file in a data directory, with at most so many of its trials, which are evenly spread. */
  public static PredictedTrials read(Path directory, int maxTrials) {
    try (Hdf5File file = Hdf5File.open(directory.resolve(ResultFiles.HELD_OUT_TRIALS))) {
      TrialSignals signals = TrialSignals.read(file);
      int[] chosen = Vectors.evenlySpaced(signals.trials().length, maxTrials);
      List<PredictedTrials.Trial> trials = new ArrayList<>();
      int earlier = 0;
      for (int session = 0; session < file.integer("/", SESSIONS); session++) {
        String group = group(SESSIONS, session) + "/";
        int count = (int) file.shape(group + "trial")[0];
        for (int index : chosen) {
          if (index >= earlier && index < earlier + count) {
            trials.add(trial(file, group, index - earlier, signals.layout().timing().rows()));
          }
        }
        earlier += count;
      }
      PredictedTrials.Units units = new PredictedTrials.Units(
          file.doubles("units/mean_hz"), file.doubles("units/spikes"), file.doubles("units/network_bits"), file.doubles("units/glm_bits"),
          file.doubles("units/psth_bits"));
      List<SignalFilter> filters =
          IntStream.range(0, (int) file.integer("/", FILTERS)).mapToObj(index -> filter(file, group(FILTERS, index))).toList();
      return new PredictedTrials(units, file.array(float[][][].class, "psth_hz", -1, -1, -1), trials, signals, filters);
    }
  }

  private static SignalFilter filter(Hdf5File file, String group) {
    return new SignalFilter(
        file.text(group + "/signal"), file.text(group + "/channel"), file.integer(group, "events") == 1, file.doubles(group + "/lags_ms"),
        file.array(double[][].class, group + "/weights", -1, -1));
  }

  private static PredictedTrials.Trial trial(Hdf5File file, String group, int index, int bins) {
    int[] units = file.ints(group + "unit");
    Function<String, float[]> table = name -> {
      float[] values = new float[bins * units.length];
      file.dataset(group + name).read((long) index * values.length, values, 0, values.length);
      return values;
    };
    long[] offsets = file.longs(group + SPIKE_TIMES + "/offsets");
    double[] spikesMs = new double[Math.toIntExact(offsets[index + 1] - offsets[index])];
    int[] columns = new int[spikesMs.length];
    file.dataset(group + SPIKE_TIMES + "/values").read(offsets[index], spikesMs, 0, spikesMs.length);
    file.dataset(group + SPIKE_COLUMNS + "/values").read(offsets[index], columns, 0, columns.length);
    return new PredictedTrials.Trial(
        file.ints(group + "trial")[index], file.ints(group + "condition")[index], file.text(group + "name"), units, table.apply(NETWORK),
        table.apply(GLM), table.apply(COUNTS), spikesMs, columns);
  }
}
