package io.entrain.cluster.control;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.request.Request;
import io.entrain.request.RequestOption;
import io.entrain.request.RequestSchema;
import io.entrain.request.Submittable;
import io.entrain.request.TrainingChoices;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * The OpenAPI description of the server. The resource {@code openapi.json} has what is particular to each operation. This class adds the
 * refusals that all of them share, and the options of trainings and jobs, which their requests declare.
 */
public final class ApiDescription {
  private ApiDescription() {}

  public static ObjectNode create() {
    ObjectNode api;
    try (InputStream resource = ApiDescription.class.getResourceAsStream("openapi.json")) {
      api = (ObjectNode) new ObjectMapper().readTree(resource);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    api.required("paths").forEachEntry((path, operations) -> operations.forEach(operation -> addRefusals(path, (ObjectNode) operation)));
    for (Submittable request : Request.all(Submittable.class)) {
      api.withObject("/components/schemas").set(request.getClass().getSimpleName().replace("Request", "Job"), RequestSchema.of(request));
    }
    TrainingChoices defaults = new TrainingChoices();
    for (RequestOption option : RequestOption.of(TrainingChoices.class)) {
      api.withObject("/components/schemas/RunSettings/properties")
          .set(option.jsonPath().getFirst(), RequestSchema.property(option, defaults).putPOJO("default", option.valueIn(defaults)));
    }
    return api;
  }

  private static void addRefusals(String path, ObjectNode operation) {
    Map<String, String> refusals = new TreeMap<>(Map.of("400", "BadRequest", "413", "TooLarge"));
    if (!operation.has("security")) {
      refusals.putAll(Map.of("401", "Unauthorised", "421", "Misdirected", "503", "Unavailable"));
    }
    if (path.contains("{")) {
      refusals.put("404", "NotFound");
    }
    if (operation.at("/requestBody/content").has("application/json")) {
      refusals.put("415", "WrongType");
    }
    ObjectNode responses = operation.withObjectProperty("responses");
    refusals.forEach((status, name) -> responses.putObject(status).put("$ref", "#/components/responses/" + name));
  }
}
