package io.entrain.cluster.control;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonMappingException.Reference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** JSON of the API: names in snake case, times as ISO 8601 in UTC. Unknown fields and wrong types in requests are refused. */
final class ApiJson {
  private static final int MAX_DEPTH = 20;
  private static final ObjectMapper MAPPER = mapper();

  private ApiJson() {}

  /** Returns the value as a line of JSON with its end, so that the responses to several calls of curl do not run together. */
  static byte[] line(Object value) {
    return (text(value) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** Refuses a body without this field. */
  static void require(String field, @Nullable Object value) {
    if (value == null || (value instanceof String text && text.isBlank())) {
      throw new ConfigException(field + ": is missing");
    }
  }

  /** Returns the value as JSON on one line. */
  static String text(Object value) {
    try {
      return MAPPER.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot be written as JSON: " + value.getClass(), e);
    }
  }

  static JsonNode tree(Object value) {
    return MAPPER.valueToTree(value);
  }

  static HttpResponse response(int status, Object value) {
    return HttpResponse.create().withStatus(StatusCodes.get(status)).withEntity(ContentTypes.APPLICATION_JSON, line(value));
  }

  /**
   * Parses the body of a request.
   *
   * @throws Problem with status 400, naming the field and the position
   */
  static <T> T read(byte[] body, Class<T> type) {
    try {
      T value = MAPPER.readValue(body, type);
      if (value == null) {
        throw Problem.of(400, "the body is null: must be a JSON object");
      }
      return value;
    } catch (UnrecognizedPropertyException e) {
      String known = e.getKnownPropertyIds().stream().map(Object::toString).sorted().collect(Collectors.joining(", "));
      throw Problem.of(400, path(e) + ": unknown field; known fields are " + known + position(e.getLocation()));
    } catch (JsonMappingException e) {
      if (e.getCause() instanceof ConfigException invalid) {
        throw Problem.of(400, invalid.getMessage());
      }
      String field = path(e);
      throw Problem.of(400, (field.isEmpty() ? "" : field + ": ") + reason(e) + position(e.getLocation()));
    } catch (JsonProcessingException e) {
      throw Problem.of(400, "not JSON: " + reason(e) + position(e.getLocation()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read from memory", e);
    }
  }

  private static String path(JsonMappingException e) {
    return e.getPath().stream()
        .map(Reference::getFieldName)
        .map(name -> name == null ? "[]" : SafeText.ascii(name))
        .collect(Collectors.joining("."));
  }

  /** Returns the message of the parser without class names, which it gives in quotation marks, in parentheses or on further lines. */
  private static String reason(JsonProcessingException e) {
    String first = e.getOriginalMessage().lines().findFirst().orElse("cannot be read");
    return SafeText
        .ascii(first.replaceAll("`?(?:java|io|com)\\.[A-Za-z0-9_.$]*?([A-Za-z0-9_]+)`", "$1").replaceAll("\\(start marker.*", "").strip());
  }

  private static String position(@Nullable JsonLocation at) {
    return at == null ? "" : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")";
  }

  private static ObjectMapper mapper() {
    JsonMapper mapper =
        JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();
    mapper.getFactory().setStreamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build());
    return mapper;
  }
}
