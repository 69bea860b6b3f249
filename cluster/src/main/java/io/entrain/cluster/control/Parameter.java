package io.entrain.cluster.control;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.cluster.transfer.Parts;
import io.entrain.files.SafeText;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A parameter of requests. The server checks values by it, and its JSON is its description in OpenAPI.
 *
 * @param in {@code path}, {@code query} or {@code header}
 */
record Parameter(String name, String in, String description, boolean required, Schema schema) {
  private static final Schema TEXT = text(null);
  private static final Schema ID = text("^[A-Za-z0-9][A-Za-z0-9._:-]{0,127}$");
  private static final Schema COUNT = range(0, Long.MAX_VALUE, null);
  private static final String MAX_ITEMS = "Maximum number of items.";

  static final Parameter RUN = path("id", "Id of the run.", ID);
  static final Parameter OPERATION = path("id", "Id of the operation.", ID);
  static final Parameter NODE = path("name", "Name of the node.", ID);
  static final Parameter UPLOAD = path("id", "Id of the upload.", TEXT);
  static final Parameter PART =
      path("part", "Number of the part, counted from 0 through all files in their order.", range(0, Integer.MAX_VALUE, null));

  static final Parameter KEY = header(
      "Idempotency-Key", "Any text chosen by the client. Repeated requests with the same key are executed once.",
      text("^[\\x21-\\x7e]{1,128}$"));
  static final Parameter LAST_EVENT = header("Last-Event-ID", "Same as the parameter after, which it overrides.", COUNT);
  static final Parameter KNOWN_CHECKSUM = header(Parts.KNOWN_HEADER, "SHA-256 of what the client has in place of the part.", TEXT);

  static final Parameter OF_DIRECTORY = query("directory", "Only runs of this data directory, in the same form as in a submission.", TEXT);
  static final Parameter RUN_LIMIT = query("limit", MAX_ITEMS, range(1, 100_000, 100));
  static final Parameter EVENT_LIMIT = query("limit", MAX_ITEMS, range(1, 1000, 1000));
  static final Parameter AFTER = query("after", "Number of the last known event; 0: from the beginning.", range(0, Long.MAX_VALUE, 0));
  static final Parameter WAIT = query("wait", "Seconds to wait for an event if there is no new one.", range(0, 20, 0));
  static final Parameter ALL = query("all", "1: those of everybody.", range(0, 1, 0));
  static final Parameter DIRECTORY = requiredQuery("name", "The directory, in the same form as in a submission.", TEXT);
  static final Parameter LOOP = query("loop", "A loop whose digest is wanted.", range(0, Integer.MAX_VALUE, 0));
  static final Parameter FILE = requiredQuery("name", "Name of the file, as listed.", TEXT);
  static final Parameter SIZE = requiredQuery("size", "Its size, as listed.", COUNT);
  static final Parameter MODIFIED = requiredQuery("modified", "Its time, as listed.", COUNT);
  static final Parameter OFFSET = query("offset", "First byte of the part.", range(0, Long.MAX_VALUE, 0));
  static final Parameter LENGTH = query("length", "Maximum length of the part.", range(1, Parts.BYTES, Parts.BYTES));

  /** The allowed values, as JSON Schema. Null: does not apply. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Schema(
      String type, @Nullable String format, @Nullable String pattern, @Nullable Long minimum, @Nullable Long maximum,
      @JsonProperty("default") @Nullable Integer fallback) {}

  private static Schema text(@Nullable String pattern) {
    return new Schema("string", null, pattern, null, null, null);
  }

  /** The largest long is not stated as a maximum, because many readers of JSON would round it. */
  private static Schema range(long min, long max, @Nullable Integer fallback) {
    boolean unlimited = max == Long.MAX_VALUE;
    return new Schema("integer", unlimited ? "int64" : null, null, min, unlimited ? null : max, fallback);
  }

  private static Parameter path(String name, String description, Schema schema) {
    return new Parameter(name, "path", description, true, schema);
  }

  private static Parameter header(String name, String description, Schema schema) {
    return new Parameter(name, "header", description, false, schema);
  }

  private static Parameter query(String name, String description, Schema schema) {
    return new Parameter(name, "query", description, false, schema);
  }

  private static Parameter requiredQuery(String name, String description, Schema schema) {
    return new Parameter(name, "query", description, true, schema);
  }

  /** The same query parameter with a smaller maximum. */
  Parameter upTo(long max) {
    return query(name, description, range(Objects.requireNonNull(schema.minimum), max, schema.fallback));
  }

  /** Parses a value of a numerical parameter, or refuses with status 400. */
  long number(String text) {
    long min = Objects.requireNonNull(schema.minimum);
    long max = Objects.requireNonNullElse(schema.maximum, Long.MAX_VALUE);
    long value = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    if (value < min || value > max) {
      throw Problem.of(400, name + " = " + SafeText.ascii(text) + ": must be a number from " + min + " to " + max);
    }
    return value;
  }
}
