package io.entrain.training.plugin;

import io.entrain.cell.ScalarCellModel;
import io.entrain.config.ConfigException;
import io.entrain.config.PluginConfig;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Loads plugins. A plugin is a public class with exactly one public constructor. The constructor's parameters are chosen from the available
 * objects by type. The configuration names the class, or the path of a {@code .java} file, which is compiled in memory.
 */
public final class PluginLoader {
  static final String SOURCE_SUFFIX = ".java";

  private final UnaryOperator<Path> sources;

  private PluginLoader(UnaryOperator<Path> sources) {
    this.sources = sources;
  }

  /** A loader that compiles any source file. For users who run their own code. */
  public static PluginLoader ofAnySource() {
    return new PluginLoader(named -> named);
  }

  /**
   * A loader that only compiles source files of one folder. If an experiment names a source file, the folder must contain a file with the
   * same name and content. For processes that run experiments of other users.
   *
   * @param folder the folder; empty: source files are not allowed
   */
  public static PluginLoader ofSourcesIn(Optional<Path> folder) {
    return new PluginLoader(named -> TrustedSource.of(named, folder));
  }

  /**
   * Loads a plugin and constructs it.
   *
   * @param type interface that the plugin must implement
   * @param config name of the plugin; not passed to the constructor unless it is also in {@code available}
   * @param available objects for the constructor's parameters, all of different types; nulls are ignored
   * @return the plugin; every exception that its methods throw becomes a {@link ConfigException} that names the plugin
   * @throws ConfigException if the plugin cannot be found, compiled or constructed, or does not implement {@code type}
   */
  public <T> T load(Class<T> type, PluginConfig config, Object... available) {
    return PluginCalls.to(construct(type, config, available), type, config);
  }

  /** As {@link #load}, for a cell model. Exceptions of its cells also name the plugin. */
  public ScalarCellModel loadCellModel(PluginConfig config, Object... available) {
    return new PluginCellModel(construct(ScalarCellModel.class, config, available), new PluginFailures(config));
  }

  private <T> T construct(Class<T> type, PluginConfig config, Object... available) {
    try {
      return type.cast(new PluginConstructor(config, implementation(type, config.plugin())).construct(available));
    } catch (ConfigException e) {
      throw new ConfigException(config.block() + ": " + e.getMessage(), e);
    }
  }

  private Class<?> implementation(Class<?> type, String name) {
    Class<?> found = name.endsWith(SOURCE_SUFFIX) ? SourcePlugin.compile(sources.apply(Path.of(name))) : find(name, type);
    if (!type.isAssignableFrom(found)) {
      throw new ConfigException("plugin " + name + ": must implement " + type.getName() + ", but " + found.getName() + " does not");
    }
    return found;
  }

  private static Class<?> find(String name, Class<?> type) {
    try {
      return Class.forName(name, false, type.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new ConfigException(
          "plugin " + name + ": no such class on the class path; give the class name with its package, or the path of a .java file", e);
    } catch (LinkageError e) {
      throw new ConfigException("plugin " + name + ": cannot be loaded: " + e, e);
    }
  }
}
