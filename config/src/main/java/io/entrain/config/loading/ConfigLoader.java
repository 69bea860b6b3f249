package io.entrain.config.loading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.config.expression.ValueException;
import io.entrain.config.parsing.ParameterFile;
import io.entrain.files.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads and checks the parameters of an experiment: the settings in {@code entrain.conf}, and defaults for all others. */
public final class ConfigLoader {
  /** Name of the parameter file in a data directory. */
  public static final String FILE_NAME = "entrain.conf";

  private ConfigLoader() {}

  /**
   * Reads the parameters of a directory that has a seed. If it is initialised, what {@code entrain.conf} leaves open has the value of the
   * initialisation.
   *
   * @throws ConfigException if parameters are invalid (all problems in one message, one per line), or if there is no seed
   */
  public static LoadedConfig load(Path directory) {
    String missing = directory + ": no seed has been drawn yet; run 'entrain init " + directory + "' first";
    return load(directory, GivenSettings.NONE, seeds -> OptionalLong.of(seeds.read().orElseThrow(() -> {
      UnfinishedFit.refuse(directory);
      return new ConfigException(missing);
    })));
  }

  /**
   * As {@link #load}. If the directory has no seed, draws one and writes it to {@code seed.conf}.
   *
   * @throws ConfigException as {@link #load}, and if the seed cannot be written. No seed is drawn if parameters are invalid.
   */
  public static LoadedConfig loadOrDrawSeed(Path directory) {
    return load(directory, GivenSettings.NONE, seeds -> OptionalLong.of(seeds.readOrDraw()));
  }

  /**
   * Reads the parameters for a new initialisation: what {@code entrain.conf} leaves open has its default, also if the directory is already
   * initialised. If there is no seed, draws one.
   *
   * @param given settings besides {@code entrain.conf}, which the initialisation keeps in place of those of an earlier one
   * @throws ConfigException as {@link #loadOrDrawSeed}
   */
  public static LoadedConfig loadForInitialisation(Path directory, GivenSettings given) {
    Path base = base(directory);
    Config besides = given.over(ConfigFactory.empty(), base);
    return ParameterReading.ofNewNetwork(read(directory, besides), base)
        .load(() -> Seed.drawn(OptionalLong.of(new SeedFile(base).readOrDraw())))
        .withGiven(GivenSettings.text(besides));
  }

  /** As {@link #loadForInitialisation}, but draws no seed. Without one, the experiment has seed 0 and must not be simulated. */
  public static LoadedConfig inspectForInitialisation(Path directory, GivenSettings given) {
    Path base = base(directory);
    return ParameterReading.ofNewNetwork(read(directory, given.over(ConfigFactory.empty(), base)), base).load(seed(base, SeedFile::read));
  }

  /**
   * How a new initialisation with these settings would differ from the one that a network has, with a text for each parameter. If no seed
   * is named, any is right.
   *
   * @param directory has the parameter file; usually the network
   * @param chosen whether this file was chosen for the earlier settings, so that it would be another one without any of them
   * @throws ConfigException as {@link #load}
   */
  public static List<String> differencesOfNew(Path directory, GivenSettings given, Path network, boolean chosen) {
    Path base = base(directory);
    Config besides = given.over(ConfigFactory.empty(), base);
    ParameterReading reading = ParameterReading.ofNewNetwork(read(directory, besides), base);
    List<String> differences = ParameterSnapshot.in(network)
        .map(initial -> initial.differences(reading.load(() -> initial.seed().orElseGet(seed(base, SeedFile::read))).parameters()))
        .orElse(List.of());
    return !differences.isEmpty() || !chosen
        ? differences
        : GivenSettings.kept(base(network)).entrySet().stream().map(Map.Entry::getKey)
            .filter(key -> !key.equals(Seed.KEY) && !besides.hasPath(key)).sorted().map(key -> key + " was set and is now left out")
            .toList();
  }

  /**
   * Reads parameters for display, as {@link #load}. If no seed has been drawn yet, it is shown as {@code none}, and the experiment has seed
   * 0 and must not be simulated.
   *
   * @throws ConfigException as {@link #load}
   */
  public static LoadedConfig inspect(Path directory) {
    return inspect(directory, GivenSettings.NONE);
  }

  /** As the other method, with settings besides {@code entrain.conf}. */
  public static LoadedConfig inspect(Path directory, GivenSettings given) {
    return load(directory, given, SeedFile::read);
  }

  /**
   * The seed that a new initialisation of a directory will have, also if its parameter file is still to be written. If there is none, draws
   * one and writes it to {@code seed.conf}.
   *
   * @throws ConfigException if the settings cannot be read, or the seed is no number
   */
  public static long seedForInitialisation(Path directory, GivenSettings given) {
    return writtenSeed(directory, given).orElseGet(() -> new SeedFile(base(directory)).readOrDraw());
  }

  /** The seed that the settings or the parameter file of a directory give, if any. The file need not exist. */
  public static OptionalLong writtenSeed(Path directory, GivenSettings given) {
    Config written = forInitialisation(base(directory), given);
    try {
      return written.hasPath(Seed.KEY) ? OptionalLong.of(SeedFile.parse(written.getValue(Seed.KEY))) : OptionalLong.empty();
    } catch (ValueException | com.typesafe.config.ConfigException e) {
      throw new ConfigException(directory + ": " + Seed.KEY + " must be a whole number of 64 bits", e);
    }
  }

  /** The settings of a new initialisation, which are not checked. The parameter file need not exist. */
  static Config forInitialisation(Path base, GivenSettings given) {
    Config besides = given.over(ConfigFactory.empty(), base);
    return Files.exists(base.resolve(FILE_NAME)) ? read(base, besides) : besides;
  }

  /** All settings of a directory, valid and in one piece. If it is initialised, they include defaults that have changed since. */
  static Config settings(Path base) {
    return reading(base, GivenSettings.kept(base), seed(base, SeedFile::read)).written();
  }

  /**
   * Reads the parameters of a directory, but for a network of another size, in which each neuron has as many inputs as in the original. It
   * serves to measure speed. If no seed has been drawn yet, the experiment has seed 0.
   *
   * @param given settings besides {@code entrain.conf}
   * @param datasets reads a dataset that has one value for each neuron of the original
   * @throws ConfigException as {@link #load}
   */
  public static LoadedConfig resized(Path directory, GivenSettings given, int neurons, Function<DatasetReference, double[]> datasets) {
    Path base = base(directory);
    Supplier<Seed> seed = seed(base, SeedFile::read);
    ParameterReading original = reading(directory, given.over(GivenSettings.kept(base), base), seed);
    Config settings = new ResizedNetwork(original.load(seed), original.written(), base, neurons, datasets).settings();
    ParameterReading resized = new ParameterReading(settings, base);
    return (original.problems().isEmpty() ? resized.valid() : resized).load(seed);
  }

  /**
   * Reads parameters from a string, which must set a seed. Relative paths are resolved against {@code directory}.
   *
   * @throws ConfigException as {@link #load}
   */
  public static LoadedConfig parse(String text, Path directory) {
    Path base = base(directory);
    return ParameterReading.ofNewNetwork(ParameterFile.parse(text, "text", base), base)
        .load(
            () -> {
              throw new ConfigException("seed: is missing (text)");
            });
  }

  /**
   * Reads the parameters that a directory would have with this text as its parameter file. The experiment must not be simulated.
   *
   * @throws ConfigException as {@link #load}
   */
  public static LoadedConfig preview(String text, GivenSettings given, Path directory) {
    Path base = base(directory);
    Config settings = given.over(ConfigFactory.empty(), base).withFallback(ParameterFile.parse(text, "chosen for the recording", base));
    return ParameterReading.ofNewNetwork(settings, base).load(() -> Seed.drawn(OptionalLong.empty()));
  }

  private static LoadedConfig load(Path directory, GivenSettings given, Function<SeedFile, OptionalLong> newSeed) {
    Path base = base(directory);
    Config besides = given.over(GivenSettings.kept(base), base);
    Supplier<Seed> seed = seed(base, newSeed);
    return reading(directory, besides, seed).load(seed).withGiven(GivenSettings.text(besides));
  }

  private static ParameterReading reading(Path directory, Config besides, Supplier<Seed> seed) {
    Path base = base(directory);
    Config written = read(directory, besides);
    return ParameterSnapshot.in(base)
        .map(initial -> new InitialisedParameters(initial, AddedParameters.ALL, seed).read(written, base))
        .orElseGet(() -> ParameterReading.ofNewNetwork(written, base));
  }

  /** The seed in {@code seed.conf}, or else that of the initialisation, or else a new one. */
  private static Supplier<Seed> seed(Path base, Function<SeedFile, OptionalLong> newSeed) {
    SeedFile seeds = new SeedFile(base);
    return () -> ParameterSnapshot.in(base)
        .flatMap(ParameterSnapshot::seed)
        .filter(_ -> seeds.read().isEmpty())
        .orElseGet(() -> Seed.drawn(newSeed.apply(seeds)));
  }

  private static Path base(Path directory) {
    return directory.toAbsolutePath().normalize();
  }

  /** The first initialised data directory in a directory, as a cross-validation has them. */
  private static Optional<Path> inner(Path directory) {
    return Files.isDirectory(directory) && Files.isReadable(directory)
        ? Directories.names(directory).stream().filter(name -> !name.startsWith(".")).map(directory::resolve)
            .filter(each -> Files.exists(each.resolve(ParameterSnapshot.FILE_NAME))).findFirst()
        : Optional.empty();
  }

  /** The settings in {@code entrain.conf}, and those {@code besides}, which take their place. */
  private static Config read(Path directory, Config besides) {
    Path file = directory.resolve(FILE_NAME);
    if (!Files.isRegularFile(file)) {
      UnfinishedFit.refuse(directory);
      String advice = inner(directory).map(network -> "name one of the data directories in it, such as " + network)
          .orElse("'entrain init %s' creates it with default parameters".formatted(directory));
      throw new ConfigException(file + ": there is no such file; " + advice);
    }
    Path base = base(directory);
    return besides.withFallback(ParameterFile.read(base.resolve(FILE_NAME), base));
  }
}
