package io.entrain.request;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ConfigException;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Parameters;

/** A request that a cluster can take. It works in one data directory, and can be repeated with the same result. */
public abstract sealed class Submittable extends Request
    permits CrossValidateRequest, EmbedRequest, FitRequest, InitRequest, PerturbRequest, SweepRequest, TestRequest, TrainTaskRequest {
  private static final String KIND = "kind";

  @JsonIgnore
  @Parameters(index = "0", paramLabel = "DIR", description = "Data directory.")
  public Path directory;

  /** The name of the command and its options, as the control API takes them. The directory is no part of this. */
  public final ObjectNode toJson() {
    ObjectNode options = Json.of(this);
    return options.objectNode().put(KIND, command()).setAll(options);
  }

  /**
   * Inverse of {@link #toJson}. What is absent or null has its default. The values are not {@linkplain #check checked}.
   *
   * @throws ConfigException if the command or a field is unknown, or if a value has another type. The message begins with the field
   */
  public static Submittable ofJson(ObjectNode json, Path directory) {
    Map<String, Submittable> commands = new TreeMap<>();
    all(Submittable.class).forEach(request -> commands.put(request.command(), request));
    Submittable defaults = commands.get(json.path(KIND).asText());
    if (defaults == null) {
      throw new ConfigException(KIND + " = " + SafeText.quoted(json.path(KIND).asText()) + ": must be one of " + commands.keySet());
    }
    ObjectNode options = json.deepCopy().without(KIND);
    options.removeNulls();
    Set<String> known = new TreeSet<>();
    RequestOption.sent(defaults).forEach(option -> known.add(option.jsonPath().getFirst()));
    options.forEachEntry((name, _) -> {
      if (!known.contains(name)) {
        throw new ConfigException(SafeText.printable(name) + ": unknown field; known fields are " + String.join(", ", known));
      }
    });
    Submittable request = Json.readStrictly(options, defaults.getClass());
    request.directory = directory;
    return request;
  }

  /** The same request with each file replaced that it reads. */
  public final Submittable withFiles(UnaryOperator<Path> rename) {
    Submittable renamed = copy(this);
    renamed.renameFiles(rename);
    return renamed;
  }

  /** Whether the job creates its data directory if there is none. */
  public final boolean createsDirectory() {
    return this instanceof InitRequest || this instanceof FitRequest || this instanceof CrossValidateRequest
        || this instanceof EmbedRequest || this instanceof TrainTaskRequest;
  }
}
