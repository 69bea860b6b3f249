package io.entrain.job.fit;

import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * A synthetic delayed-response task of 1.2 s. A cue at 0.2 s names a side, which the 12 units of area A remember until the end. The 6 units
 * of area B respond to the go signal at 0.9 s, on both sides alike.
 */
final class MemoryRecording {
  static final int UNITS = 18;
  static final int IN_A = 12;
  private static final int TRIALS = 120;
  private static final int FOLDS = 3;

  /** The rate of a unit in the trials of a side, at a time after their start. */
  interface Rates {
    double hz(int unit, int side, int ms);
  }

  private MemoryRecording() {}

  /** Writes and converts the recording. {@code heldOutGain}: multiplies the rates in the trials of fold 1. */
  static Path write(Path folder, double heldOutGain) throws IOException {
    return write(folder, 2, 1200, heldOutGain, MemoryRecording::rateHz);
  }

  /** The same task with other sides, another duration, and other responses. */
  static Path write(Path folder, int sides, int durationMs, double heldOutGain, Rates rates) throws IOException {
    StringBuilder spikes = new StringBuilder("unit,time,area\n");
    StringBuilder trials = new StringBuilder("start_time,stop_time,cue,go,side,block\n");
    for (int trial = 0; trial < TRIALS; trial++) {
      SplittableRandom random = new SplittableRandom(trial);
      double start = 2.0 * trial;
      int side = trial % sides;
      trials.append("%s,%s,%s,%s,%d,%d\n".formatted(start, start + durationMs / 1000.0, start + 0.2, start + 0.9, side, trial % FOLDS));
      for (int i = 0; i < durationMs * UNITS; i++) {
        int unit = i % UNITS;
        int ms = i / UNITS;
        if (random.nextDouble() < (trial % FOLDS == 0 ? heldOutGain : 1) * rates.hz(unit, side, ms) / 1000) {
          spikes.append(100 + unit).append(',').append(start + (ms + 0.5) / 1000).append(unit < IN_A ? ",A\n" : ",B\n");
        }
      }
    }
    ConvertOptions options = ConvertOptions.defaults().trials(Files.writeString(folder.resolve("trials.csv"), trials)).align("cue")
        .window(-0.2, (durationMs - 200) / 1000.0).by("side").foldColumn("block");
    return Entrain.convert(Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve("session.h5"), options).file();
  }

  private static double rateHz(int unit, int side, int ms) {
    if (unit >= IN_A) {
      return 8 + 30 * Math.exp(-Math.pow((ms - 1020) / 60.0, 2));
    }
    return 8 + (unit % 2 == side ? 30 * Math.clamp((ms - 220) / 80.0, 0, 1) : 0);
  }
}
