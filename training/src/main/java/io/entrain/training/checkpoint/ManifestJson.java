package io.entrain.training.checkpoint;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.Precision;
import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.files.JsonFields;
import io.entrain.network.NeuronRange;
import io.entrain.random.NormalField;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Converts manifests to JSON and back. The JSON includes a checksum of its content. */
final class ManifestJson {
  private static final int FORMAT_VERSION = 2;
  /** Digests of synapses, stimulus and targets. They are optional, and have a separate checksum. */
  private static final String EXPERIMENT = "experiment_digests";
  private static final String EXPERIMENT_CHECKSUM = "experiment_checksum";
  /** Missing for the first version. */
  private static final String NOISE_VERSION = "noise_version";
  /** Correlations of several tasks, with a separate checksum, too. */
  private static final String TASKS = "task_correlations";
  private static final String TASKS_CHECKSUM = "task_checksum";

  private ManifestJson() {}

  static String render(Manifest manifest) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("format_version", FORMAT_VERSION);
    json.put("loop", manifest.loop());
    json.put("revision", manifest.epoch());
    json.put("rank", manifest.effectiveEpoch());
    json.put("sequence", manifest.sequence());
    TaskCorrelations correlations = manifest.checkpoint().correlations();
    json.put("correlation", Double.isNaN(correlations.mean()) ? null : correlations.mean());
    if (correlations.tasks() > 1) {
      ArrayNode tasks = json.putArray(TASKS);
      correlations.last().forEach(correlation -> tasks.add(correlation.isNaN() ? null : correlation));
      json.put(TASKS_CHECKSUM, checksum(List.of(correlations.toString())));
    }
    json.put("weights_digest", HexFormat.of().toHexDigits(manifest.checkpoint().weightsDigest()));
    json.put("parameters_digest", manifest.parametersDigest());
    manifest.experiment().ifPresent(experiment -> {
      Map<String, String> digests = digests(experiment);
      ObjectNode object = json.putObject(EXPERIMENT);
      digests.forEach(object::put);
      json.put(EXPERIMENT_CHECKSUM, checksum(digests.values()));
    });
    json.put("weight_precision", lower(manifest.format().weights()));
    json.put("covariance_precision", lower(manifest.format().covariance()));
    json.put("neurons", manifest.format().neurons());
    put(json.putArray("weights"), manifest.weights());
    put(json.putArray("covariance"), manifest.covariance());
    json.put("checksum", checksum(lines(manifest)));
    return Json.pretty(json) + "\n";
  }

  private static void put(ArrayNode list, List<NeuronFile> files) {
    for (NeuronFile file : files) {
      list.addObject()
          .put("name", file.name())
          .put("first_neuron", file.neurons().from())
          .put("neurons", file.neurons().size())
          .put("size", file.file().size())
          .put("crc32c", file.file().crc32c());
    }
  }

  /**
   * Parses a manifest.
   *
   * @param file path of the manifest, for messages
   * @throws DamagedFileException if it is damaged
   * @throws DataFileException if this release does not support its format
   */
  static Manifest parse(Path file, String json) {
    JsonFields fields;
    Manifest manifest;
    try {
      fields = JsonFields.parse(file, json);
      int version = fields.integer("format_version");
      if (version != FORMAT_VERSION) {
        throw new DataFileException(file, "has format version " + version, "this release only reads version " + FORMAT_VERSION);
      }
      manifest = manifest(fields);
    } catch (DamagedFileException | IllegalArgumentException e) {
      throw new DamagedFileException(file, "is not a manifest", "it is damaged or incomplete", e);
    }
    requireChecksum(file, fields.text("checksum"), lines(manifest));
    if (fields.has(TASKS)) {
      requireChecksum(file, fields.text(TASKS_CHECKSUM), List.of(manifest.checkpoint().correlations().toString()));
    }
    manifest.experiment()
        .ifPresent(experiment -> requireChecksum(file, fields.text(EXPERIMENT_CHECKSUM), digests(experiment).values()));
    return manifest;
  }

  private static Manifest manifest(JsonFields fields) {
    return new Manifest(
        fields.longInteger("revision"),
        fields.longInteger("rank"),
        fields.longInteger("sequence"),
        checkpoint(fields),
        fields.text("parameters_digest"),
        experiment(fields),
        format(fields),
        new Manifest.Files(
            fields.objects("weights").stream().map(ManifestJson::neuronFile).toList(),
            fields.objects("covariance").stream().map(ManifestJson::neuronFile).toList()));
  }

  private static Checkpoint checkpoint(JsonFields fields) {
    return new Checkpoint(fields.integer("loop"), correlations(fields), digest(fields, "weights_digest"));
  }

  private static TaskCorrelations correlations(JsonFields fields) {
    return fields.has(TASKS) || fields.has(TASKS_CHECKSUM)
        ? new TaskCorrelations(fields.reals(TASKS))
        : TaskCorrelations.single(fields.real("correlation"));
  }

  private static Optional<ExperimentDigest> experiment(JsonFields fields) {
    if (!fields.has(EXPERIMENT) && !fields.has(EXPERIMENT_CHECKSUM)) {
      return Optional.empty();
    }
    JsonFields digests = fields.object(EXPERIMENT);
    return Optional.of(
        new ExperimentDigest(
            digest(digests, "stimulus"), digest(digests, "targets"), digest(digests, "static_synapses"),
            digest(digests, "plastic_synapses"),
            digests.has(NOISE_VERSION) ? Integer.parseInt(digests.text(NOISE_VERSION)) : NormalField.FIRST_VERSION));
  }

  private static Map<String, String> digests(ExperimentDigest experiment) {
    Map<String, String> digests = new LinkedHashMap<>();
    digests.put("stimulus", HexFormat.of().toHexDigits(experiment.stimulus()));
    digests.put("targets", HexFormat.of().toHexDigits(experiment.targets()));
    digests.put("static_synapses", HexFormat.of().toHexDigits(experiment.staticSynapses()));
    digests.put("plastic_synapses", HexFormat.of().toHexDigits(experiment.plasticSynapses()));
    if (experiment.noiseVersion() != NormalField.FIRST_VERSION) {
      digests.put(NOISE_VERSION, Integer.toString(experiment.noiseVersion()));
    }
    return digests;
  }

  private static long digest(JsonFields fields, String name) {
    return HexFormat.fromHexDigitsToLong(fields.text(name));
  }

  private static LearnedFormat format(JsonFields fields) {
    return new LearnedFormat(
        fields.integer("neurons"), precision(fields.text("weight_precision")), precision(fields.text("covariance_precision")));
  }

  private static NeuronFile neuronFile(JsonFields file) {
    int first = file.integer("first_neuron");
    return new NeuronFile(storedFile(file), new NeuronRange(first, first + file.integer("neurons")));
  }

  private static StoredFile storedFile(JsonFields file) {
    return new StoredFile(file.text("name"), file.longInteger("size"), file.text("crc32c"));
  }

  private static List<String> lines(Manifest manifest) {
    Checkpoint checkpoint = manifest.checkpoint();
    LearnedFormat format = manifest.format();
    List<String> lines = new ArrayList<>();
    lines.add(manifest.epoch() + " " + manifest.effectiveEpoch() + " " + manifest.weights().size());
    lines.add(manifest.sequence() + " " + checkpoint.loop() + " " + checkpoint.correlations().mean() + " " + checkpoint.weightsDigest());
    lines.add(manifest.parametersDigest() + " " + format.weights() + " " + format.covariance() + " " + format.neurons());
    manifest.files().all().map(NeuronFile::file).forEach(file -> lines.add(file.name() + " " + file.size() + " " + file.crc32c()));
    manifest.files().all().forEach(file -> lines.add(file.neurons().from() + " " + file.neurons().to()));
    return lines;
  }

  private static void requireChecksum(Path file, String stated, Collection<String> lines) {
    if (!stated.equals(checksum(lines))) {
      throw new DamagedFileException(file, "has a wrong checksum", "it is damaged or was changed");
    }
  }

  /** The checksum of the values. It does not depend on white space and order in the JSON text. */
  private static String checksum(Collection<String> lines) {
    CRC32C crc = new CRC32C();
    crc.update(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  private static String lower(Precision precision) {
    return precision.name().toLowerCase(Locale.ROOT);
  }

  private static Precision precision(String name) {
    return Precision.valueOf(name.toUpperCase(Locale.ROOT));
  }
}
