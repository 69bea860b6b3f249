package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.request.OptionGroup;
import io.entrain.request.SweepRequest;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Options of a sweep: networks that differ in seeds and parameters. Begin with {@link #loops}; the other methods change these options and
 * return them. By default, there is one network, with seed 1, and each is tested in 40 trials.
 */
public final class SweepOptions {
  /** Default number of trials in which each network is tested. */
  public static final int DEFAULT_TRIALS = SweepRequest.DEFAULT_TRIALS;

  private final SweepRequest request = new SweepRequest();
  private @Nullable InitOptions init;

  private SweepOptions(int loops) {
    request.loops = loops;
  }

  /** Trains each network up to this loop. */
  public static SweepOptions loops(int number) {
    return new SweepOptions(number);
  }

  /** Trains each combination of values with the seeds from 1 to {@code number}. */
  public SweepOptions seeds(int number) {
    ConfigException.requireAtLeast(1, "seeds", number);
    request.seeds = number;
    return this;
  }

  /** The values of a parameter, each as it is written in {@code entrain.conf}, such as {@code "0.01"}, {@code "50 ms"}. */
  public SweepOptions values(String parameter, String... values) {
    request.set = Stream.concat(request.set.stream(), Stream.of(parameter + " = " + String.join(", ", values))).toList();
    return this;
  }

  /** Number of test trials of each task, at least 2. */
  public SweepOptions trials(int number) {
    request.trials = number;
    return this;
  }

  /** Initialises the networks from other sources than those that the data directory has recorded. */
  public SweepOptions init(InitOptions options) {
    init = options;
    return this;
  }

  SweepRequest request(Path directory) {
    SweepRequest located = OptionGroup.copy(request);
    located.directory = directory;
    located.sources = init == null ? null : init.sources(directory);
    return located;
  }
}
