package io.entrain.request;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Describes requests as JSON Schema, for the control API. */
public final class RequestSchema {
  private RequestSchema() {}

  /** The schema of {@link Submittable#toJson}. */
  public static ObjectNode of(Submittable request) {
    ObjectNode schema = closedObject().put(
        "description",
        "The options of 'entrain %s', from which this schema is generated. What is absent or null has the default of the command. %s"
            .formatted(request.command(), "Files are named by their paths below the root."));
    ArrayNode required = schema.putArray("required").add("kind");
    ObjectNode properties = schema.putObject("properties");
    properties.putObject("kind").put("type", "string").putArray("enum").add(request.command());
    for (RequestOption option : RequestOption.sent(request)) {
      List<String> path = option.jsonPath();
      if (path.size() == 1) {
        properties.set(path.getFirst(), property(option, request));
      } else if (request.toJson().path(path.getFirst()).isArray()) {
        properties.putObject(path.getFirst()).put("type", "array")
            .put("description", "The other options, as the command line has them, such as --rates=rates.h5.")
            .putObject("items").put("type", "string");
      } else {
        properties.putIfAbsent(path.getFirst(), closedObject());
        properties.withObjectProperty(path.getFirst()).withObjectProperty("properties").set(path.getLast(), property(option, request));
      }
      if (option.declaration() == null) {
        required.add(path.getFirst());
      }
    }
    return schema;
  }

  private static ObjectNode closedObject() {
    return JsonNodeFactory.instance.objectNode().put("type", "object").put("additionalProperties", false);
  }

  /** The schema of one option. {@code defaults}: a group that has it. */
  public static ObjectNode property(RequestOption option, OptionGroup defaults) {
    ArgSpec argument = CommandSpec.forAnnotatedObject(defaults).args().stream().filter(each -> option.field().equals(each.userObject()))
        .findFirst().orElseThrow();
    ObjectNode property = JsonNodeFactory.instance.objectNode();
    String type = option.kind().replace("file", "string");
    if (argument.required()) {
      property.put("type", type);
    } else {
      property.putArray("type").add(type).add("null");
    }
    if (type.equals("array")) {
      property.putObject("items").put("type", "string");
    }
    option.minimum().ifPresent(minimum -> property.put("minimum", minimum));
    String unit = option.isTime() ? " Here, it is a number of seconds." : "";
    return property.put("description", String.join(" ", argument.description()).replace("%%", "%") + unit);
  }
}
