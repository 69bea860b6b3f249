package io.entrain.config.loading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.config.parsing.ParameterFile;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The parameters of a data directory, as the basis of other networks that differ from it in a few settings. */
public final class BaseParameters {
  private static final String DEFAULT_LEAD_IN = "stim_off = \"learn_every*ceil(1000 ms/learn_every)\"";

  private final Config settings;
  private final Path directory;

  private BaseParameters(Config settings, Path directory) {
    this.settings = settings;
    this.directory = directory;
  }

  /**
   * Reads the parameters of a directory. If it is initialised, what {@code entrain.conf} leaves open has the value of the initialisation.
   *
   * @throws ConfigException if a parameter is invalid
   */
  public static BaseParameters of(Path directory) {
    Path base = directory.toAbsolutePath().normalize();
    return new BaseParameters(ConfigLoader.settings(base), base);
  }

  /** The parameters of a new initialisation of a directory, with settings besides {@code entrain.conf}. */
  public static BaseParameters forInitialisation(Path directory, GivenSettings given) {
    Path base = directory.toAbsolutePath().normalize();
    return new BaseParameters(ConfigLoader.forInitialisation(base, given), base);
  }

  /**
   * The parameters with other settings, which must include a seed.
   *
   * @throws ConfigException if they are invalid
   */
  public LoadedConfig with(GivenSettings given) {
    return new ParameterReading(given.over(settings, directory), directory).valid().load(BaseParameters::missingSeed);
  }

  /** Whether a parameter is set, and does not have its default. */
  public boolean sets(String key) {
    return settings.hasPath(key);
  }

  /**
   * The parameters if this text stood before the settings. They have seed 1 unless they set one.
   *
   * @throws ConfigException if they are invalid
   */
  public LoadedConfig after(String text) {
    Config chosen = ParameterFile.parse(text + "seed = 1", "chosen for the rates", directory);
    return ParameterReading.ofNewNetwork(settings.withFallback(chosen), directory).load(BaseParameters::missingSeed);
  }

  /** How the parameters with other settings, which must include a seed, differ from those that a directory was initialised with. */
  public List<String> differencesTo(Path initialised, GivenSettings given) {
    return ParameterSnapshot.in(initialised).map(initial -> {
      InitialisedParameters reader = new InitialisedParameters(initial, AddedParameters.ALL, BaseParameters::missingSeed);
      return initial.differences(reader.read(given.over(settings, directory), directory).load(BaseParameters::missingSeed).parameters());
    }).orElse(List.of());
  }

  /** The settings with the default lead-in, if they need it, and if the short one is that of {@link ConfigTemplate#SETTLING}. */
  public Optional<GivenSettings> withLongerLeadIn(GivenSettings given) {
    GivenSettings longer = new GivenSettings(given.source(), Stream.concat(Stream.of(DEFAULT_LEAD_IN), given.lines().stream()).toList());
    boolean generated = startsWith("stim_off", "learn_every*ceil(") && startsWith("stim_on", "max(");
    return generated && !permits(given) && permits(longer) ? Optional.of(longer) : Optional.empty();
  }

  private boolean startsWith(String key, String expression) {
    return settings.hasPath(key) && String.valueOf(settings.getAnyRef(key)).startsWith(expression);
  }

  private boolean permits(GivenSettings given) {
    try {
      with(given);
      return true;
    } catch (ConfigException _) {
      return false;
    }
  }

  private static Seed missingSeed() {
    throw new ConfigException("seed: is missing");
  }

  /**
   * The settings that have the same effect in a {@linkplain #copyTo copy} as the given ones have here. They must include a seed.
   *
   * @throws ConfigException if they are invalid
   */
  public GivenSettings inCopy(GivenSettings given) {
    List<String> lines = new ArrayList<>(given.lines());
    for (NamedFile file : NamedFile.in(with(given).parameters())) {
      if (file.path().isAbsolute() && DatasetReference.isMeantBy(file.parameter().value())) { // it may have been relative to the directory
        lines.add(file.parameter().key() + " = " + ConfigUtil.quoteString(file.parameter().value()));
      }
    }
    return new GivenSettings(given.source(), lines);
  }

  /**
   * Writes these parameters into another directory as a single {@code entrain.conf}, and copies the files that they name.
   *
   * @param given the settings with which the copy will be used
   * @param header comment at the beginning of the file
   * @param otherFiles names of other files that are copied if they exist
   */
  public void copyTo(Path target, GivenSettings given, String header, String... otherFiles) {
    Directories.create(target);
    Stream.concat(NamedFile.in(with(given).parameters()).stream().map(NamedFile::path), Stream.of(otherFiles).map(Path::of))
        .filter(path -> !path.isAbsolute() && Files.exists(directory.resolve(path))).forEach(path -> {
          Directories.create(Directories.of(target.resolve(path)));
          AtomicFile.copy(directory.resolve(path), target.resolve(path));
        });
    AtomicFile.writeText(target.resolve(ConfigLoader.FILE_NAME), header + GivenSettings.lines(settings));
  }
}
