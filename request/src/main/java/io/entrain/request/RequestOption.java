package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.entrain.config.ConfigException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * An option or an argument of a request, as its field declares it.
 *
 * @param groups the fields that lead from the request to the group that has the field; usually none
 */
public record RequestOption(List<Field> groups, Field field) {
  private static final PropertyNamingStrategies.SnakeCaseStrategy SNAKE_CASE = new PropertyNamingStrategies.SnakeCaseStrategy();

  /** The options of a request or of a group, with those of its inner groups. */
  public static List<RequestOption> of(Class<?> type) {
    List<RequestOption> options = new ArrayList<>();
    collect(type, List.of(), options);
    return options;
  }

  private static void collect(Class<?> type, List<Field> groups, List<RequestOption> options) {
    for (Field field : type.getFields()) {
      if (field.isAnnotationPresent(Mixin.class)) {
        collect(field.getType(), Stream.concat(groups.stream(), Stream.of(field)).toList(), options);
      } else if (field.isAnnotationPresent(Option.class) || field.isAnnotationPresent(Parameters.class)) {
        options.add(new RequestOption(groups, field));
      }
    }
  }

  /** The annotation of an option; null for an argument without a flag. */
  public @Nullable Option declaration() {
    return field.getAnnotation(Option.class);
  }

  /** The name in messages and in Python, such as {@code no_plot} for {@code --no-plot}. */
  public String name() {
    Option option = declaration();
    return option == null ? jsonName(field) : option.names()[option.names().length - 1].replaceFirst("^-+", "").replace('-', '_');
  }

  /** The names that lead to its value in the JSON of the request. */
  public List<String> jsonPath() {
    return Stream.concat(groups.stream().filter(group -> !group.isAnnotationPresent(JsonUnwrapped.class)), Stream.of(field))
        .map(RequestOption::jsonName).toList();
  }

  private static String jsonName(Field field) {
    return SNAKE_CASE.translate(field.getName());
  }

  /** Whether a cluster gets the value. It does not get the places on this machine to which results are written. */
  public boolean isSent() {
    return isSent(field);
  }

  static boolean isSent(Field field) {
    return !Modifier.isStatic(field.getModifiers()) && !field.isAnnotationPresent(JsonIgnore.class);
  }

  /** Its value in a request. */
  public @Nullable Object valueIn(OptionGroup request) {
    Object owner = request;
    for (Field group : groups) {
      owner = Objects.requireNonNull(get(group, owner));
    }
    return get(field, owner);
  }

  /** The smallest number that it takes; empty if there is no such limit. */
  public OptionalInt minimum() {
    return converter() instanceof OptionConverters.WholeNumber number ? OptionalInt.of(number.minimum) : OptionalInt.empty();
  }

  /** Applies the rules of the command line to a value that has come from JSON or from Java. */
  void check(OptionGroup request) {
    Option option = declaration();
    Object value = valueIn(request);
    String name = String.join(".", jsonPath());
    if (value == null && (option == null ? !field.getAnnotation(Parameters.class).arity().startsWith("0") : option.required())) {
      throw new ConfigException(name + ": is missing");
    } else if (value instanceof List<?> values && values.stream().anyMatch(Objects::isNull)) {
      throw new ConfigException(name + ": must contain only texts");
    } else if (value instanceof Integer number) {
      minimum().ifPresent(minimum -> ConfigException.requireAtLeast(minimum, name, number));
    } else if (value instanceof String text && converter() instanceof OptionConverters.CheckedText rule) {
      rule.check("`" + name() + "`: ", text);
    }
  }

  private @Nullable Object converter() {
    Option option = declaration();
    return option == null || option.converter().length == 0 ? null : create(option.converter()[0]);
  }

  static <T> T create(Class<T> type) {
    try {
      return type.getDeclaredConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(type + " needs a constructor without parameters", e);
    }
  }

  static @Nullable Object get(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new LinkageError(field + " must be public", e);
    }
  }

  static void set(Field field, Object owner, Object value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      throw new LinkageError(field + " must be public", e);
    }
  }

  /** The options of a request that are sent to a cluster. */
  public static List<RequestOption> sent(Request request) {
    return of(request.getClass()).stream().filter(RequestOption::isSent).toList();
  }

  /** The type of its value in JSON, or {@code file} for a text that names a file, which a client may have to send. */
  public String kind() {
    return switch (field.getType().getSimpleName()) {
      case "boolean", "Boolean" -> "boolean";
      case "int", "Integer", "long", "Long" -> "integer";
      case "double", "Double" -> "number";
      case "String", "Inputs" -> "string";
      case "List" -> "array";
      case "Path" -> "file";
      default -> throw new IllegalArgumentException(field + ": has a type that neither JSON nor Python knows");
    };
  }

  /** Whether it is a time, which has a unit on the command line and is a number of seconds in JSON. */
  public boolean isTime() {
    Option declared = declaration();
    return declared != null && Stream.of(declared.converter()).anyMatch(converter -> converter.getSimpleName().endsWith("Seconds"));
  }
}
