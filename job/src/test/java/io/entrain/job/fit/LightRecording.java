package io.entrain.job.fit;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.job.SyntheticSessions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A teacher of Poisson neurons, in trials of 0.6 s with light from 0.2 to 0.5 s. Its six interneurons inhibit areas A and B, and its six
 * units of area S excite B and C.  All units share a gain, which hides the inhibition in trials without light.
 */
final class LightRecording {
  private static final List<String> AREAS = List.of("I", "S", "A", "B", "C");
  private static final List<String> LIGHTS = List.of("none", "none", "none", "inhibit", "excite", "both");
  private static final int PER_AREA = 6;
  private static final int TRIALS = 270;
  private static final double TAU_MS = 20;

  /** The change of the logarithm of the rate of each area for each Hz of the interneurons, and of area S. */
  private static final double[] FROM_I = {0, 0, -0.03, -0.015, 0};

  private static final double[] FROM_S = {0, 0, 0, 0.008, 0.015};

  private LightRecording() {}

  /** Writes and converts the recording. {@code unseenGain}: multiplies the rates in fold 1, and in all trials with both lights. */
  static Path write(Path folder, double unseenGain) {
    List<String> spikes = new ArrayList<>();
    List<String> trials = new ArrayList<>();
    for (int trial = 0; trial < TRIALS; trial++) {
      String light = LIGHTS.get(trial % LIGHTS.size());
      int fold = trial / LIGHTS.size() % 3;
      trials.add(trial + "," + (trial + 0.6) + "," + light + "," + fold);
      simulate(trial, light, fold == 0 || light.equals("both") ? unseenGain : 1, spikes);
    }
    SyntheticSessions tables = new SyntheticSessions(folder);
    Path lights = tables.table(
        "lights", "name,trials,units,from,to",
        List.of(
            "inhibit,light == 'inhibit',area == 'I',200ms,500ms", "excite,light == 'excite',area == 'S',200ms,500ms",
            "both,light == 'both',area == 'I' || area == 'S',200ms,500ms"));
    ConvertOptions options = ConvertOptions.defaults().trials(tables.table("trials", "start_time,stop_time,light,block", trials))
        .window(0, 0.6).foldColumn("block").stimulations(lights);
    return Entrain.convert(tables.table("spikes", "unit,time,area", spikes), folder.resolve("session.h5"), options).file();
  }

  private static void simulate(int trial, String light, double gain, List<String> spikes) {
    SplittableRandom random = new SplittableRandom(trial);
    boolean[] lit = {Set.of("inhibit", "both").contains(light), Set.of("excite", "both").contains(light), false, false, false};
    double[] tracesHz = {15, 15, 15, 15, 15};
    double shared = random.nextGaussian();
    for (int ms = 0; ms < 600; ms++) {
      shared = 0.98 * shared + 0.2 * random.nextGaussian();
      Arrays.setAll(tracesHz, area -> tracesHz[area] * (1 - 1 / TAU_MS));
      for (int unit = 0; unit < PER_AREA * AREAS.size(); unit++) {
        int area = unit / PER_AREA;
        double input = 0.4 * shared + FROM_I[area] * (tracesHz[0] - 15) + FROM_S[area] * (tracesHz[1] - 15);
        double rateHz = 15 * Math.exp(input) + (lit[area] && ms >= 200 && ms < 500 ? 60 : 0);
        if (random.nextDouble() < gain * rateHz / 1000) {
          spikes.add(unit + "," + (trial + (ms + 0.5) / 1000) + "," + AREAS.get(area));
          tracesHz[area] += 1000 / TAU_MS / PER_AREA;
        }
      }
    }
  }
}
