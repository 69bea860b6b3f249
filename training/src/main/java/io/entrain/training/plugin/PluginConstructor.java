package io.entrain.training.plugin;

import io.entrain.config.ConfigException;
import io.entrain.config.PluginConfig;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Calls the only public constructor of a plugin. */
final class PluginConstructor {
  private final PluginConfig config;
  private final Class<?> type;

  PluginConstructor(PluginConfig config, Class<?> type) {
    this.config = config;
    this.type = type;
  }

  /**
   * Calls the constructor. Each parameter gets the available object of its type.
   *
   * @param available objects of different types; nulls are ignored
   */
  Object construct(Object... available) {
    Constructor<?> constructor = publicConstructor();
    List<Object> present = Arrays.stream(available).filter(Objects::nonNull).toList();
    Object[] arguments = Arrays.stream(constructor.getParameterTypes()).map(parameter -> argument(parameter, present)).toArray();
    try {
      return constructor.newInstance(arguments);
    } catch (InvocationTargetException e) {
      throw new PluginFailures(config).inConstructor(Objects.requireNonNullElse(e.getCause(), e));
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new PluginFailures(config).inConstructor(e);
    }
  }

  private Constructor<?> publicConstructor() {
    if (!Modifier.isPublic(type.getModifiers()) || Modifier.isAbstract(type.getModifiers())) {
      throw refuse("must be a public class that is not abstract");
    }
    if (type.isMemberClass() && !Modifier.isStatic(type.getModifiers())) {
      throw refuse("must be a top-level or static class");
    }
    List<Constructor<?>> constructors = List.of(type.getConstructors());
    if (constructors.size() != 1) {
      throw refuse("must have exactly one public constructor, but has " + constructors.size());
    }
    return constructors.getFirst();
  }

  private Object argument(Class<?> parameter, List<Object> present) {
    List<Object> matching = present.stream().filter(parameter::isInstance).toList();
    if (matching.size() != 1) {
      String availableTypes = present.stream().map(object -> object.getClass().getSimpleName()).collect(Collectors.joining(", "));
      String problem = matching.isEmpty() ? "which is not available" : "which matches several objects";
      throw refuse(
          "its constructor needs a " + parameter.getName() + ", " + problem + "; available are: "
              + (availableTypes.isEmpty() ? "none" : availableTypes));
    }
    return matching.getFirst();
  }

  private ConfigException refuse(String rule) {
    return new ConfigException("plugin " + config.plugin() + ": " + rule);
  }
}
