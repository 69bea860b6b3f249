package io.entrain.job;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** A small converted recording whose single trials determine couplings: each unit responds to a cue, and excites the next one. */
public final class CoupledRecording {
  public static final int FOLDS = 3;

  private static final int UNITS = 10;
  private static final int TRIALS = 90;
  private static final int STEPS_MS = 400;
  private static final double TAU_MS = 20;

  /** The spikes that a spike causes in the next unit. The ring is nearly unstable, so a fit weakens it and warns. */
  private static final double GAIN = 0.8;

  private CoupledRecording() {}

  public static Path write(Path folder) throws IOException {
    return write(folder, 1);
  }

  public static Path write(Path folder, long seed) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time,cue\n");
    SplittableRandom random = new SplittableRandom(seed);
    for (int trial = 0; trial < TRIALS; trial++) {
      trials.append(trial + "," + (trial + 0.4) + "," + (trial + 0.05) + "\n");
      double[] traces = new double[UNITS];
      for (int ms = 0; ms < STEPS_MS; ms++) {
        for (int unit = 0; unit < UNITS; unit++) {
          double responseHz = Math.abs(ms - 100 - 20 * unit) < 50 ? 25 : 4;
          traces[unit] *= 1 - 1 / TAU_MS;
          if (random.nextDouble() < responseHz / 1000 + GAIN * traces[unit]) {
            spikes.append(unit + "," + (trial + (ms + 0.5) / 1000) + "\n");
            traces[(unit + 1) % UNITS] += 1 / TAU_MS;
          }
        }
      }
    }
    ConvertOptions options = ConvertOptions.defaults().trials(Files.writeString(folder.resolve("trials.csv"), trials)).window(0, 0.4);
    return Entrain.convert(Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve("session.h5"), options.folds(FOLDS))
        .file();
  }
}
