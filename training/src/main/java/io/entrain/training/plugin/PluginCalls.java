package io.entrain.training.plugin;

import io.entrain.config.ConfigException;
import io.entrain.config.PluginConfig;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.stream.Stream;

/** Forwards calls to a plugin. If the plugin throws, the exception names the plugin. */
record PluginCalls(Object plugin, PluginFailures failures) implements InvocationHandler {
  /**
   * Wraps a plugin. Every exception that its methods throw becomes a {@link ConfigException} that names the plugin. The result also
   * implements the extensions of {@code type} that the plugin implements.
   */
  static <T> T to(Object plugin, Class<T> type, PluginConfig config) {
    PluginCalls calls = new PluginCalls(plugin, new PluginFailures(config));
    Class<?>[] interfaces =
        Stream.concat(Stream.of(type), Stream.of(plugin.getClass().getInterfaces()).filter(type::isAssignableFrom))
            .distinct()
            .toArray(Class<?>[]::new);
    return type.cast(Proxy.newProxyInstance(plugin.getClass().getClassLoader(), interfaces, calls));
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(plugin, arguments);
    } catch (InvocationTargetException e) {
      throw failures.in(method.getName(), Objects.requireNonNullElse(e.getCause(), e));
    }
  }
}
