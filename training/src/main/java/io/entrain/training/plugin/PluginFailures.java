package io.entrain.training.plugin;

import io.entrain.config.ConfigException;
import io.entrain.config.PluginConfig;
import io.entrain.files.DataFileException;
import java.util.Objects;

/** Turns exceptions that a plugin throws into messages that name the block, the plugin, and the line of its source. */
record PluginFailures(PluginConfig config) {
  /** The exception to throw if a method of the plugin threw {@code cause}. An {@link OutOfMemoryError} is thrown again. */
  ConfigException in(String method, Throwable cause) {
    return new ConfigException(config.block() + ": " + describe("failed in " + method, cause), cause);
  }

  /** As {@link #in}, for the constructor. {@link PluginLoader#load} adds the block. */
  ConfigException inConstructor(Throwable cause) {
    Throwable initial = cause instanceof ExceptionInInitializerError ? Objects.requireNonNullElse(cause.getCause(), cause) : cause;
    return new ConfigException(describe("its constructor failed", initial), initial);
  }

  private String describe(String what, Throwable cause) {
    if (cause instanceof OutOfMemoryError error) {
      throw error;
    }
    boolean forUsers = cause instanceof ConfigException || cause instanceof DataFileException;
    String reason = forUsers ? String.valueOf(cause.getMessage()) : cause.toString();
    return "plugin " + config.plugin() + ": " + what + ": " + reason + place(cause);
  }

  /** The innermost call in the source of the plugin; an empty string if there is none. */
  private String place(Throwable cause) {
    for (StackTraceElement call : cause.getStackTrace()) {
      if (call.getFileName() != null && isInPlugin(call)) {
        return " (" + call.getFileName() + ":" + call.getLineNumber() + ")";
      }
    }
    return "";
  }

  private boolean isInPlugin(StackTraceElement call) {
    String plugin = config.plugin();
    return plugin.endsWith(PluginLoader.SOURCE_SUFFIX)
        ? CompiledClasses.LOADER_NAME.equals(call.getClassLoaderName())
        : call.getClassName().equals(plugin) || call.getClassName().startsWith(plugin + "$");
  }
}
