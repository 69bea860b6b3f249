package io.entrain.cluster.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.control.Contract.Content;
import io.entrain.request.Request;
import io.entrain.request.RequestOption;
import io.entrain.request.RequestSchema;
import io.entrain.request.Submittable;
import io.entrain.request.TrainingChoices;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The OpenAPI description of the server. It follows from {@link Endpoint}, and from the texts in the resource {@code description.conf}. */
public final class ApiDescription {
  private final ObjectNode api;
  private final RecordSchemas schemas;

  private ApiDescription(JsonNode texts) {
    api = texts.withObjectProperty("document");
    schemas = new RecordSchemas(api.withObject("/components/schemas"), texts.required("records"));
  }

  public static ObjectNode create() {
    Config resource = ConfigFactory.parseResources(ApiDescription.class, "description.conf");
    ApiDescription description = new ApiDescription(ApiJson.tree(resource.root().unwrapped()));
    Stream.of(Endpoint.values()).forEach(description::add);
    description.api.at("/components/responses")
        .forEach(refusal -> description.addContent((ObjectNode) refusal, new Content("", Problem.MEDIA_TYPE, Problem.Fields.class), false));
    description.addRunSettings();
    return description.api;
  }

  private void add(Endpoint endpoint) {
    Contract contract = endpoint.contract;
    String id = Pattern.compile("_(.)").matcher(endpoint.name().toLowerCase(Locale.ROOT))
        .replaceAll(initial -> initial.group(1).toUpperCase(Locale.ROOT));
    ObjectNode operation = api.withObjectProperty("paths").withObjectProperty(contract.path)
        .putObject(contract.method.value().toLowerCase(Locale.ROOT)).put("operationId", id).put("summary", contract.summary);
    operation.putArray("tags").add(endpoint.tag);
    contract.parameters.forEach(parameter -> operation.withArrayProperty("parameters").add(ApiJson.tree(parameter)));
    if (contract.body != null) {
      addContent(operation.putObject("requestBody").put("required", true), contract.body, true);
    }

    ObjectNode responses = operation.putObject("responses");
    contract.answers.forEach((status, content) -> {
      ObjectNode response = responses.putObject(status.toString()).put("description", content.description());
      addContent(response, content, false);
      contract.headers.forEach(
          (name, text) -> response.withObjectProperty("headers").putObject(name).put("description", text).putObject("schema")
              .put("type", "string"));
    });
    Set<Integer> refusals = new TreeSet<>(List.of(400, 413));
    refusals.addAll(contract.refusals);
    if (contract.needsToken) {
      refusals.addAll(List.of(401, 421, 503));
    } else {
      operation.putArray("security");
    }
    if (contract.path.contains("{")) {
      refusals.add(404);
    }
    refusals.forEach(status -> responses.putObject(status.toString()).put("$ref", "#/components/responses/" + status));
  }

  private void addContent(ObjectNode message, Content content, boolean ofRequest) {
    if (content.mediaType().isEmpty()) {
      return;
    }
    ObjectNode media = message.putObject("content").putObject(content.mediaType());
    if (content.type() != null) {
      media.set("schema", schemas.reference(content.type(), ofRequest));
    } else if (!content.mediaType().equals(Contract.BYTES)) {
      media.putObject("schema").put("type", content.mediaType().equals(Contract.JSON) ? "object" : "string");
    }
  }

  /** The options of trainings and jobs are declared by their requests. */
  private void addRunSettings() {
    ObjectNode settings = api.withObject("/components/schemas/RunSettings/properties");
    for (Submittable request : Request.all(Submittable.class)) {
      String name = request.getClass().getSimpleName().replace("Request", "Job");
      api.withObject("/components/schemas").set(name, RequestSchema.of(request));
      settings.withArray("/job/oneOf").add(RecordSchemas.reference(name));
    }
    TrainingChoices defaults = new TrainingChoices();
    for (RequestOption option : RequestOption.of(TrainingChoices.class)) {
      settings.set(option.jsonPath().getFirst(), RequestSchema.property(option, defaults).putPOJO("default", option.valueIn(defaults)));
    }
  }
}
