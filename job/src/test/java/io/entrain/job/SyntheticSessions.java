package io.entrain.job;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.files.AtomicFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Small sessions with Poisson spikes at known rates, as tables. A trial begins every second, and lasts for half of it. */
public record SyntheticSessions(Path folder) {
  /** The rate of a unit in a condition, at a time after the beginning of a trial. */
  public interface Rates {
    double hz(int unit, String condition, double ms);
  }

  /** Each unit responds at another time, which depends on the condition. */
  public static final Rates TUNED =
      (unit, condition, ms) -> 5 + 50 * Math.exp(-Math.pow((ms - 100 - (unit * 37 + 90 * condition.length()) % 300) / 70, 2));

  /** The unit and the time of each spike. */
  public static List<String> spikes(long seed, int units, int trials, Rates rates, String... conditions) {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> lines = new ArrayList<>();
    for (int ms = 0; ms < 1000 * trials; ms++) {
      for (int unit = 0; unit < units; unit++) {
        if (random.nextDouble() < rates.hz(unit, conditions[ms / 1000 % conditions.length], ms % 1000) / 1000) {
          lines.add(unit + "," + (ms + random.nextDouble()) / 1000);
        }
      }
    }
    return lines;
  }

  /** The beginning, the end and the condition of each trial. */
  public static List<String> trials(int count, String... conditions) {
    return IntStream.range(0, count).mapToObj(i -> i + "," + (i + 0.5) + "," + conditions[i % conditions.length]).toList();
  }

  public Path table(String name, String header, List<String> lines) {
    Path file = folder.resolve(name + ".csv");
    AtomicFile.writeText(file, header + "\n" + String.join("\n", lines) + "\n");
    return file;
  }

  /** Writes a session, and returns its row in a table of sessions. */
  public String session(String name, int units, int trials, Rates rates, String... conditions) {
    table(name, "unit,time", spikes(name.hashCode(), units, trials, rates, conditions));
    table(name + "-trials", "start_time,stop_time,side", trials(trials, conditions));
    return name + ".csv," + name + "-trials.csv,mouse-" + name;
  }

  public ConversionResult alone(String name, ConvertOptions options) {
    return Entrain
        .convert(folder.resolve(name + ".csv"), folder.resolve(name + ".h5"), options.trials(folder.resolve(name + "-trials.csv")));
  }

  public ConversionResult pooled(ConvertOptions options, String... rows) {
    return Entrain.convertSessions(table("sessions", "source,trials,animal", List.of(rows)), folder.resolve("study.h5"), options);
  }
}
