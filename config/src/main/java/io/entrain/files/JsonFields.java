package io.entrain.files;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a JSON file. For a field that is missing, has the wrong type or is out of range, all methods throw a
 * {@link DamagedFileException}.
 */
public final class JsonFields {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
          .build();

  private static final String DAMAGED = "is damaged";

  private final Path file;
  private final ObjectNode node;

  private JsonFields(Path file, ObjectNode node) {
    this.file = file;
    this.node = node;
  }

  /**
   * Parses the content of a file.
   *
   * @param file path of the file, for messages
   * @throws DamagedFileException if it is not a JSON object
   */
  public static JsonFields parse(Path file, String json) {
    try {
      if (JSON.readTree(json) instanceof ObjectNode object) {
        return new JsonFields(file, object);
      }
    } catch (JsonProcessingException e) {
      throw new DamagedFileException(file, DAMAGED, "it is not JSON: " + e.getOriginalMessage(), e);
    }
    throw new DamagedFileException(file, DAMAGED, json.isEmpty() ? "it is empty" : "it is not a JSON object");
  }

  /** Converts the text of a field. */
  @FunctionalInterface
  public interface Parser<T> {
    T of(String text);
  }

  public boolean has(String name) {
    return node.has(name);
  }

  public String text(String name) {
    JsonNode value = node.path(name);
    if (!value.isTextual()) {
      throw invalid(name);
    }
    return value.textValue();
  }

  public int integer(String name) {
    return Math.toIntExact(longInteger(name, Integer.MIN_VALUE, Integer.MAX_VALUE));
  }

  public long longInteger(String name) {
    return longInteger(name, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** A number. JSON null gives NaN. */
  public double real(String name) {
    return real(name, node.path(name));
  }

  /** A list of numbers. JSON null gives NaN. */
  public List<Double> reals(String name) {
    JsonNode list = node.path(name);
    if (!list.isArray()) {
      throw invalid(name);
    }
    return list.valueStream().map(each -> real(name, each)).toList();
  }

  private double real(String name, JsonNode value) {
    if (value.isNull()) {
      return Double.NaN;
    }
    if (!value.isNumber()) {
      throw invalid(name);
    }
    return value.doubleValue();
  }

  public Duration duration(String name) {
    return read(name, Duration::parse);
  }

  public Instant instant(String name) {
    return read(name, Instant::parse);
  }

  /** A point in time. JSON null gives null. */
  public @Nullable Instant instantOrNull(String name) {
    return node.path(name).isNull() ? null : instant(name);
  }

  /** A text field, converted by a parser. */
  public <T> T read(String name, Parser<T> parser) {
    String text = text(name);
    try {
      return parser.of(text);
    } catch (IllegalArgumentException | DateTimeException | ConfigException e) {
      throw damage("field " + name + " is " + SafeText.quoted(text), e);
    }
  }

  /** An object inside this one. */
  public JsonFields object(String name) {
    return object(name, node.path(name));
  }

  public List<JsonFields> objects(String name) {
    JsonNode list = node.path(name);
    if (!list.isArray()) {
      throw invalid(name);
    }
    return list.valueStream().map(each -> object(name, each)).toList();
  }

  /** The exception for content that is damaged in another way. */
  public DamagedFileException damage(String problem) {
    return new DamagedFileException(file, DAMAGED, problem);
  }

  /** As {@link #damage(String)}, with the exception that reported it. */
  public DamagedFileException damage(String problem, Throwable cause) {
    return new DamagedFileException(file, DAMAGED, problem, cause);
  }

  /** The fields as a JSON object. Only an upgrade may modify it. */
  public ObjectNode node() {
    return node;
  }

  private JsonFields object(String name, JsonNode value) {
    if (value instanceof ObjectNode object) {
      return new JsonFields(file, object);
    }
    throw invalid(name);
  }

  private long longInteger(String name, long min, long max) {
    JsonNode value = node.path(name);
    if (!value.isIntegralNumber() || !value.canConvertToLong() || value.longValue() < min || value.longValue() > max) {
      throw invalid(name);
    }
    return value.longValue();
  }

  private DamagedFileException invalid(String name) {
    return damage("field " + name + " is " + (node.has(name) ? SafeText.quoted(node.get(name).toString()) : "missing"));
  }
}
