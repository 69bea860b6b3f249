package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.job.sweep.SweepJob;
import io.entrain.sweep.SweptParameter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Options of a sweep: networks that differ in seeds and parameters. Begin with {@link #loops}; the other methods change these options and
 * return them. By default, there is one network, with seed 1, and each is tested in 40 trials.
 */
public final class SweepOptions {
  /** Default number of trials in which each network is tested. */
  public static final int DEFAULT_TRIALS = SweepJob.DEFAULT_TRIALS;

  private final int loops;
  private final List<SweptParameter> swept = new ArrayList<>();
  private int trials = DEFAULT_TRIALS;
  private @Nullable InitOptions init;

  private SweepOptions(int loops) {
    this.loops = loops;
  }

  /** Trains each network up to this loop. */
  public static SweepOptions loops(int number) {
    return new SweepOptions(number);
  }

  /** Trains each combination of values with the seeds from 1 to {@code number}. */
  public SweepOptions seeds(int number) {
    ConfigException.requireAtLeast(1, "seeds", number);
    swept.add(SweptParameter.seeds(number));
    return this;
  }

  /** The values of a parameter, each as it is written in {@code entrain.conf}, such as {@code "0.01"}, {@code "50 ms"}. */
  public SweepOptions values(String parameter, String... values) {
    swept.add(SweptParameter.of(parameter, List.of(values), "sweep"));
    return this;
  }

  /** Number of test trials of each task, at least 2. */
  public SweepOptions trials(int number) {
    trials = number;
    return this;
  }

  /** Initialises the networks from other sources than those that the data directory has recorded. */
  public SweepOptions init(InitOptions options) {
    init = options;
    return this;
  }

  SweepJob.Request request(Path directory) {
    return new SweepJob.Request(directory, swept, loops, trials, init == null ? null : init.sources(directory), false);
  }
}
