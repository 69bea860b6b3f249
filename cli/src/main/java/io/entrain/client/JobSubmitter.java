package io.entrain.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.config.ConfigException;
import io.entrain.job.fit.DirectoryIdentity;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.EmbedRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.InitRequest;
import io.entrain.request.InitSources;
import io.entrain.request.PerturbRequest;
import io.entrain.request.Submittable;
import io.entrain.request.SweepRequest;
import io.entrain.request.TrainTaskRequest;
import io.entrain.result.provenance.ProvenanceFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Submits a training or a job to a cluster, and first sends the files that only this machine has. */
public final class JobSubmitter {
  private final ControlClient client;
  private final DirectorySender sender;

  public JobSubmitter(ControlClient client, TransferListener listener) {
    this.client = client;
    sender = new DirectorySender(client, listener);
  }

  /**
   * Submits a job, and returns its run as the control API describes it.
   *
   * @param directory data directory, below the root of the nodes or on this machine; a fit creates it
   * @param job its files are on this machine, or below the root
   * @throws ControlException if the cluster refuses the job or its files
   */
  public JsonNode submit(String directory, Job job, Submission submission) {
    String key = key(submission);
    Optional<Path> local = DirectorySender.local(directory);
    Submittable request = job.in(Path.of(""));
    request.check();
    String name = switch (request) {
      case FitRequest fit when fit.recording != null -> sender.provideForFit(directory, submission.as(), fit.recording, fit.spec);
      case CrossValidateRequest all when all.recording != null ->
          sender.provideForFit(directory, submission.as(), all.recording, all.spec());
      case FitRequest _,CrossValidateRequest _ ->
          sender.provide(directory, submission.as(), true, local.flatMap(JobSubmitter::learnedRecording).stream().toList());
      case InitRequest _,EmbedRequest _,TrainTaskRequest _ when local.isEmpty() -> Objects.requireNonNullElse(submission.as(), directory);
      case SweepRequest _ -> sender.provide(directory, submission.as(), true, local.map(JobSubmitter::sourcesOutside).orElse(List.of()));
      default -> sender.provide(directory, submission.as(), request.createsDirectory());
    };
    if (request instanceof PerturbRequest perturb && perturb.recording == null && !perturb.each) {
      perturb.recording = local.flatMap(JobSubmitter::learnedRecording).orElse(null);
    }
    return post(name, RunOptions.of(Job.of(request).withFiles(file -> sender.provideFile(file, name))).toJson(), submission, key);
  }

  /** As the other method, for settings as the control API takes them: those of a training, or a job. */
  public JsonNode submit(String directory, ObjectNode settings, Submission submission) {
    if (settings.path("job").isObject()) {
      try {
        return submit(directory, Objects.requireNonNull(RunOptions.ofJson(settings).job()), submission);
      } catch (JsonProcessingException e) {
        throw e.getCause() instanceof ConfigException invalid ? invalid : new ConfigException("settings: " + e.getOriginalMessage(), e);
      }
    }
    String key = key(submission);
    return post(sender.provide(directory, submission.as(), settings.path("init_tasks").asInt() > 0), settings, submission, key);
  }

  private static String key(Submission submission) {
    String given = submission.key();
    return given == null ? UUID.randomUUID().toString() : new SubmitKey(given).value();
  }

  private JsonNode post(String directory, ObjectNode settings, Submission submission, String key) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("directory", directory).put("priority", submission.priority());
    body.set("settings", settings);
    return client.retrying(() -> client.post("/api/v1/runs", key, body.put("nodes", submission.nodes())));
  }

  /** The recording that the network in a directory has learned, or the fits of its cross-validation, if it is still there. */
  private static Optional<Path> learnedRecording(Path directory) {
    return DirectoryIdentity.of(directory).networks().stream().filter(Files::isDirectory)
        .flatMap(fit -> Stream.ofNullable(ProvenanceFile.read(fit).recording())).findFirst()
        .filter(recording -> Files.isRegularFile(recording.file()) && FileTree.fingerprint(recording.file()).equals(recording.sha256()))
        .map(recording -> recording.file());
  }

  /** The files outside of a directory from which its network was made. */
  private static List<Path> sourcesOutside(Path directory) {
    List<Path> files = new ArrayList<>();
    for (Path file : Optional.ofNullable(ProvenanceFile.read(directory).sources()).map(InitSources::files).orElse(List.of())) {
      if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && !file.startsWith(directory)) {
        files.add(file);
      }
    }
    return files;
  }
}
