package io.entrain.cluster.control;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.entrain.cluster.job.JobResult;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.operation.Operation;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Uploads;
import io.entrain.result.report.ReportData;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives the JSON Schemas of the records that the API reads and writes.
 *
 * @param schemas receives them by name. A schema that it has already is kept
 * @param texts the block {@code records} of {@code description.conf}
 */
record RecordSchemas(ObjectNode schemas, JsonNode texts) {
  /** Other schemas have the name of their class, without the ending {@code View}. */
  private static final Map<Class<?>, String> NAMES = Map.of(
      RunOptions.class, "RunSettings", ReportData.class, "Results", Problem.Fields.class, "Problem", JobResult.Score.class, "FitScore",
      JobResult.Measures.class, "TestMeasures", DirectoryOwners.Listed.class, "ListedDirectory", Uploads.State.class, "UploadState",
      FileTree.class, "FileList", FileTree.Entry.class, "ListedFile");
  private static final Map<Class<?>, String> TYPES = Map.of(
      String.class, "string", Instant.class, "string", Boolean.class, "boolean", Integer.class, "integer", Long.class, "integer",
      Double.class, "number", List.class, "array", Map.class, "object", ObjectNode.class, "object");
  private static final Map<Class<?>, String> FORMATS = Map.of(Instant.class, "date-time", Long.class, "int64");
  /** The enumerations to which later releases add no values. */
  private static final Set<Class<?>> COMPLETE = Set.of(OperationKind.class, Operation.State.class);

  static ObjectNode reference(String name) {
    return JsonNodeFactory.instance.objectNode().put("$ref", "#/components/schemas/" + name);
  }

  /** Adds the schema of a record or of a sealed interface, and those of its parts. {@code closed}: unknown fields are refused. */
  ObjectNode reference(Class<?> type, boolean closed) {
    String name = NAMES.getOrDefault(type, type.getSimpleName().replace("View", ""));
    if (!schemas.has(name)) {
      ObjectNode schema = schemas.putObject(name).put("type", "object");
      JsonNode text = texts.path(name);
      text.optional("about").ifPresent(about -> schema.set("description", about));
      if (closed) {
        schema.put("additionalProperties", false);
      }
      if (type.isRecord()) {
        addFields(schema, type, text, closed);
      } else {
        addKinds(schema, type);
      }
    }
    return reference(name);
  }

  private void addKinds(ObjectNode schema, Class<?> type) {
    for (JsonSubTypes.Type kind : type.getAnnotation(JsonSubTypes.class).value()) {
      schema.withArrayProperty("oneOf").add(reference(kind.value(), false));
      ObjectNode variant = schemas.withObjectProperty(kind.value().getSimpleName());
      variant.withObject("/properties/kind").put("type", "string").putArray("enum").add(kind.name());
      variant.withArrayProperty("required").add("kind");
    }
  }

  private void addFields(ObjectNode schema, Class<?> type, JsonNode text, boolean closed) {
    for (RecordComponent field : type.getRecordComponents()) {
      if (field.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
        addFields(schema, field.getType(), text, closed);
        continue;
      }
      String name = PropertyNamingStrategies.SnakeCaseStrategy.INSTANCE.translate(field.getName());
      ObjectNode property = of(field.getAnnotatedType(), closed);
      text.optional(name).ifPresent(given -> addKeywords(property, given));
      schema.withObjectProperty("properties").set(name, property);
      if (text.path("optional").valueStream().noneMatch(optional -> optional.asText().equals(name))) {
        schema.withArrayProperty("required").add(name);
      }
    }
  }

  private static void addKeywords(ObjectNode property, JsonNode given) {
    if (given.isTextual()) {
      property.set("description", given);
    }
    given.forEachEntry((keyword, value) -> {
      if (value.isObject()) {
        addKeywords(property.withObjectProperty(keyword), value);
      } else {
        property.set(keyword, value);
      }
    });
  }

  private ObjectNode of(AnnotatedType use, boolean closed) {
    Class<?> type = MethodType.methodType(TypeFactory.rawClass(use.getType())).wrap().returnType();
    boolean nullable = use.isAnnotationPresent(Nullable.class);
    ObjectNode schema = schemas.objectNode();
    if (type.isEnum()) {
      for (Object constant : type.getEnumConstants()) {
        schema.withArrayProperty("enum").add(constant.toString().toLowerCase(Locale.ROOT));
      }
      return COMPLETE.contains(type)
          ? schema
          : anyOf(
              schema,
              schemas.objectNode().put("type", "string").put("description", "A value that a later release adds. Clients must accept it."));
    }
    if (!TYPES.containsKey(type)) {
      return nullable ? anyOf(reference(type, closed), schema.put("type", "null")) : reference(type, closed);
    }
    schema.set("type", ApiJson.tree(nullable ? List.of(TYPES.get(type), "null") : TYPES.get(type)));
    if (FORMATS.containsKey(type)) {
      schema.put("format", FORMATS.get(type));
    }
    if (use instanceof AnnotatedParameterizedType container) {
      AnnotatedType element = List.of(container.getAnnotatedActualTypeArguments()).getLast();
      schema.set(type == List.class ? "items" : "additionalProperties", of(element, closed));
    }
    return schema;
  }

  private ObjectNode anyOf(ObjectNode first, ObjectNode second) {
    return schemas.objectNode().set("anyOf", schemas.arrayNode().add(first).add(second));
  }
}
