package io.entrain.sweep;

import com.typesafe.config.ConfigUtil;
import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.config.Parameter;
import io.entrain.config.loading.BaseParameters;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.NamedFile;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.experiment.NeuronAttributes;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The folder {@value #NAME} of a data directory: the networks of all its sweeps. Each has the parameters of the
 * directory, except for those that the sweep changed.
 */
public final class SweepFolder {
  /** Name of the folder in a data directory. */
  public static final String NAME = "sweep";

  /** Records the parameters that the networks have in common. */
  private static final String COMMON = "common.json";

  private static final String HEADER =
      "# What the networks of a sweep have in common. The other parameters are in %s.\n".formatted(GivenSettings.FILE_NAME);
  private static final GivenSettings ANY_SEED = new GivenSettings("", List.of(Setting.seed(0).line()));
  private static final String OPTION = "--set";

  private final Path directory;
  private final Path folder;
  private final BaseParameters base;
  private final ParameterSnapshot common;

  private SweepFolder(Path directory, BaseParameters base, ParameterSnapshot common) {
    this.directory = directory;
    this.folder = directory.resolve(NAME);
    this.base = base;
    this.common = common;
  }

  /**
   * Opens the folder of a data directory, which need not exist yet.
   *
   * @param options how the networks are initialised, besides the parameters, for display
   * @throws ConfigException if a parameter of the directory is invalid, or has changed since the first sweep
   */
  public static SweepFolder open(Path directory, String options) {
    BaseParameters base = BaseParameters.of(directory);
    List<Parameter> parameters = new ArrayList<>(base.with(ANY_SEED).parameters());
    parameters.add(new Parameter("options of init", options.isEmpty() ? "none" : options, "", Parameter.DERIVED));
    SweepFolder opened = new SweepFolder(directory, base, ParameterSnapshot.of(parameters));
    opened.requireUnchanged(parameters);
    return opened;
  }

  private void requireUnchanged(List<Parameter> parameters) {
    Path file = folder.resolve(COMMON);
    if (!Files.exists(file)) {
      return;
    }
    List<String> differences;
    try {
      differences = ParameterSnapshot.parse(Files.readString(file)).differences(parameters);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
    if (!differences.isEmpty()) {
      throw new ConfigException(
          "%s: the networks in it cannot be compared with new ones, because %s; rename or delete it, or give the earlier values with %s"
              .formatted(folder, String.join("; ", differences), OPTION));
    }
  }

  public Path path() {
    return folder;
  }

  void create() {
    Directories.create(folder);
    AtomicFile.writeText(folder.resolve(COMMON), common.json());
  }

  /**
   * The network with these settings. Creates nothing.
   *
   * @throws ConfigException if a setting is invalid
   */
  SweptNetwork network(Combination combination) {
    List<NamedFile> files = NamedFile.in(base.with(combination.given(OPTION)).parameters());
    List<String> lines = new ArrayList<>(combination.given(OPTION).lines());
    for (NamedFile file : files) {
      if (file.path().isAbsolute() && DatasetReference.isMeantBy(file.parameter().value())) { // it may have been relative to the directory
        lines.add(file.parameter().key() + " = " + ConfigUtil.quoteString(file.parameter().value()));
      }
    }
    Path target = folder.resolve(combination.name());
    return new SweptNetwork(combination, target, new GivenSettings(OPTION, lines), () -> write(target, files));
  }

  private void write(Path target, List<NamedFile> files) {
    Directories.create(target);
    files.stream().map(NamedFile::path).filter(path -> !path.isAbsolute()).forEach(path -> copy(path, target));
    if (Files.exists(directory.resolve(NeuronAttributes.FILE))) {
      copy(Path.of(NeuronAttributes.FILE), target);
    }
    AtomicFile.writeText(target.resolve(ConfigLoader.FILE_NAME), HEADER + base.lines());
  }

  private void copy(Path path, Path target) {
    Path copy = target.resolve(path);
    try {
      Files.createDirectories(Directories.of(copy));
      Files.copy(directory.resolve(path), copy, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw IoFailures.writing(copy, e);
    }
  }
}
