package io.entrain.training.experiment;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.config.loading.UnfinishedFit;
import io.entrain.engine.parallel.Lazy;
import io.entrain.training.checkpoint.VisibilityTimeout;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of an experiment, with the settings to read it.
 *
 * @param plugins loads the generators that the parameters name
 * @param visibilityTimeout how long to wait for files that other machines have written
 * @param kept the whole experiment, if it is read only once; null: it is read whenever it is needed
 */
public record ExperimentDirectory(
    Path path, LoadedConfig loaded, PluginLoader plugins, VisibilityTimeout visibilityTimeout, @Nullable Supplier<Experiment> kept) {
  /**
   * Opens a directory that only this process uses, and reads its parameters. If they do not set a seed, one is drawn and saved.
   *
   * @throws io.entrain.config.ConfigException if a parameter is invalid, or if a fit has not made the network yet
   */
  public static ExperimentDirectory open(Path path) {
    UnfinishedFit.refuse(path);
    return local(path, ConfigLoader.loadOrDrawSeed(path));
  }

  /**
   * As {@link #open}, but with the parameters of a new initialisation: defaults apply also if the directory is initialised with others.
   *
   * @throws io.entrain.config.ConfigException if a parameter is invalid
   */
  public static ExperimentDirectory openForInitialisation(Path path) {
    return openForInitialisation(path, GivenSettings.NONE);
  }

  /** As the other method, with settings besides {@code entrain.conf}, which the initialisation keeps. */
  public static ExperimentDirectory openForInitialisation(Path path, GivenSettings given) {
    return local(path, ConfigLoader.loadForInitialisation(path, given));
  }

  /** A directory that only this process uses. Runs any plugin that the parameters name. */
  public static ExperimentDirectory local(Path path, LoadedConfig loaded) {
    return new ExperimentDirectory(path, loaded, PluginLoader.ofAnySource(), VisibilityTimeout.NONE, null);
  }

  /** Whether a directory has a parameter file, and all files that initialisation writes. */
  public static boolean isInitialised(Path path) {
    return ifInitialised(path).isPresent();
  }

  /** Opens a directory if it {@linkplain #isInitialised is initialised}. */
  public static Optional<ExperimentDirectory> ifInitialised(Path path) {
    return Files.exists(path.resolve(ConfigLoader.FILE_NAME))
        ? Optional.of(local(path, ConfigLoader.inspect(path))).filter(opened -> opened.files().complete())
        : Optional.empty();
  }

  /** A directory that several machines use. Waits for files that are not visible yet. */
  public static ExperimentDirectory shared(Path path, LoadedConfig loaded, PluginLoader plugins) {
    return new ExperimentDirectory(path, loaded, plugins, VisibilityTimeout.SHARED, null);
  }

  /** The same directory for several steps that share its experiment. The caller must hold its lock for all of them. */
  public ExperimentDirectory keepingExperiment() {
    return new ExperimentDirectory(path, loaded, plugins, visibilityTimeout, new Lazy<>(() -> Experiment.read(this)));
  }

  public ExperimentFiles files() {
    return new ExperimentFiles(path, loaded.experiment());
  }
}
