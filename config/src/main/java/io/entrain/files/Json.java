package io.entrain.files;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Converts records to JSON and back. Names are in snake case, as in the control API, and constants of enums in lower case. Paths and
 * durations are texts. NaN and infinite numbers become null.
 */
public final class Json {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .addModule(
              new SimpleModule().addSerializer(Double.class, new FiniteNumbers()).addSerializer(double.class, new FiniteNumbers())
                  .addSerializer(Path.class, new PathSerializer()).addSerializer(Duration.class, ToStringSerializer.instance)
                  .addDeserializer(Path.class, new TextParser<>(Path::of))
                  .addDeserializer(Duration.class, new TextParser<>(Duration::parse)))
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .enable(DeserializationFeature.UNWRAP_SINGLE_VALUE_ARRAYS)
          .build();

  private static final ObjectMapper EXACT_MAPPER = JsonMapper.builder()
      .addModule(
          new SimpleModule().addSerializer(Path.class, new PathSerializer())
              .addSerializer(Duration.class, ToStringSerializer.instance).addSerializer(Instant.class, ToStringSerializer.instance)
              .addDeserializer(Instant.class, new TextParser<>(Instant::parse))
              .addDeserializer(Path.class, new TextParser<>(Path::of)).addDeserializer(Duration.class, new TextParser<>(Duration::parse)))
      .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
      .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
      .build();

  private Json() {}

  /** A record as one line for a log or another process of Entrain. Unlike {@link #of}, this keeps NaN and infinite numbers, as texts. */
  public static String exactText(Object value) {
    return EXACT_MAPPER.valueToTree(value).toString();
  }

  /**
   * Reads a file with an {@link #exactText}; empty if there is no such file.
   *
   * @throws DataFileException if it cannot be read, or is damaged
   */
  public static <T> Optional<T> readExact(Path file, Class<T> type) {
    try {
      return Files.exists(file) ? Optional.of(readExact(Files.readString(file), type)) : Optional.empty();
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    } catch (IllegalArgumentException e) {
      throw new DataFileException(file, "is damaged", "restore it, or use a new directory", e);
    }
  }

  /**
   * Inverse of {@link #exactText}.
   *
   * @throws IllegalArgumentException if the text is not such a record
   */
  public static <T> T readExact(String text, Class<T> type) {
    try {
      return EXACT_MAPPER.readValue(text, type);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Returns a record or map as a JSON object. Its text has no line breaks. */
  public static ObjectNode of(Object value) {
    return MAPPER.valueToTree(value);
  }

  /**
   * Inverse of {@link #of}. A list with one element is accepted in place of a single value.
   *
   * @throws IllegalArgumentException if a field is unknown, or its value is invalid
   */
  public static <T> T read(JsonNode json, Class<T> type) {
    return MAPPER.convertValue(json, type);
  }

  /**
   * As {@link #read}, for what a client has sent: no value is converted to another type.
   *
   * @throws ConfigException if a field is unknown, or its value is invalid. The message begins with the field
   */
  public static <T> T readStrictly(JsonNode json, Class<T> type) {
    try {
      return Strict.MAPPER.treeToValue(json, type);
    } catch (JsonMappingException e) {
      String field = e.getPath().stream().map(JsonMappingException.Reference::getFieldName).filter(Objects::nonNull)
          .collect(Collectors.joining("."));
      String problem = e instanceof UnrecognizedPropertyException ? ": unknown field" : ": has a value of another type";
      throw e.getCause() instanceof ConfigException invalid ? invalid : new ConfigException(SafeText.printable(field) + problem, e);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Only clusters need this mapper. */
  private static final class Strict {
    static final JsonMapper MAPPER = Json.MAPPER.rebuild().disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT, DeserializationFeature.UNWRAP_SINGLE_VALUE_ARRAYS).build();
  }

  /** Indented text with the same line ends on all systems, and without one at its end. */
  public static String pretty(JsonNode json) {
    return json.toPrettyString().replace("\r\n", "\n");
  }

  private static final class PathSerializer extends JsonSerializer<Path> {
    @Override
    public void serialize(Path path, JsonGenerator output, SerializerProvider provider) throws IOException {
      output.writeString(PortablePaths.text(path));
    }
  }

  private static final class TextParser<T> extends JsonDeserializer<T> {
    private final Function<String, T> parser;

    TextParser(Function<String, T> parser) {
      this.parser = parser;
    }

    @Override
    public T deserialize(JsonParser input, DeserializationContext context) throws IOException {
      return parser.apply(context.readValue(input, String.class));
    }
  }

  private static final class FiniteNumbers extends StdSerializer<Double> {
    private static final long serialVersionUID = 1;

    FiniteNumbers() {
      super(Double.class);
    }

    @Override
    public void serialize(Double value, JsonGenerator output, SerializerProvider provider) throws IOException {
      if (Double.isFinite(value)) {
        output.writeNumber(value);
      } else {
        output.writeNull();
      }
    }
  }
}
