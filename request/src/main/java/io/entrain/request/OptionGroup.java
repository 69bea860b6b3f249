package io.entrain.request;

import io.entrain.files.Json;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Options as public fields, which picocli and Jackson fill. Whoever is given a group does not modify it, but makes a {@link #copy}. Two
 * groups are equal if their JSON is.
 */
public abstract class OptionGroup implements Cloneable {
  /** A shallow copy. Lists and inner groups are shared, so replace them instead of modifying them. */
  @SuppressWarnings("unchecked")
  public static <T extends OptionGroup> T copy(T group) {
    try {
      return (T) ((OptionGroup) group).clone();
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  /** The options that do not have their defaults, as a command line has them, such as {@code --fold=1}. A list repeats its option. */
  public final List<String> flags() {
    OptionGroup defaults = RequestOption.create(getClass());
    List<String> flags = new ArrayList<>();
    for (RequestOption option : RequestOption.of(getClass())) {
      Object value = option.valueIn(this);
      if (option.declaration() == null || value == null || value.equals(option.valueIn(defaults))) {
        continue;
      }
      String name = option.name().replace('_', '-');
      if (value instanceof Boolean wanted) {
        flags.add((wanted ? "--" : "--no-") + name);
      } else {
        for (Object each : value instanceof List<?> values ? values : List.of(value)) {
          flags.add("--" + name + "=" + Json.of(Map.of(name, each)).path(name).asText());
        }
      }
    }
    return flags;
  }

  /** Modifies this group: replaces each file that a cluster would read. */
  void renameFiles(UnaryOperator<Path> rename) {
    for (Field field : getClass().getFields()) {
      Object value = RequestOption.isSent(field) ? RequestOption.get(field, this) : null;
      if (value instanceof Path file) {
        RequestOption.set(field, this, rename.apply(file));
      } else if (value instanceof OptionGroup inner) {
        OptionGroup renamed = copy(inner);
        renamed.renameFiles(rename);
        RequestOption.set(field, this, renamed);
      }
    }
  }

  @Override
  @SuppressWarnings("EqualsGetClass")
  public final boolean equals(@Nullable Object other) {
    return other != null && getClass() == other.getClass() && Json.of(this).equals(Json.of(other));
  }

  @Override
  public final int hashCode() {
    return Json.of(this).hashCode();
  }

  @Override
  public final String toString() {
    return Json.of(this).toString();
  }
}
