package io.entrain.cluster.run;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ConfigException;
import io.entrain.files.PortablePaths;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.Submittable;
import io.entrain.request.SweepRequest;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A request as the cluster keeps it: immutable, and without its data directory. Files are named by their paths below the root. A job can
 * be repeated with the same result, which is how it recovers from the loss of its node.
 */
public final class Job {
  /** Where the control API has the job, for messages. */
  public static final String FIELD = "settings.job";

  private final Submittable request;

  private Job(Submittable request) {
    this.request = request;
  }

  /** The job that does what a request asks for, in whatever directory it is submitted. */
  public static Job of(Submittable request) {
    return ofJson(request.toJson());
  }

  /** The values are checked when a job is submitted and when it starts, so that a stored run opens even if it had a wrong one. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  private static Job ofJson(ObjectNode json) {
    try {
      return new Job(Submittable.ofJson(json, Path.of("")));
    } catch (ConfigException e) {
      throw new ConfigException(FIELD + "." + e.getMessage(), e);
    }
  }

  /** The jobs that fit a recording. */
  public static final class Fit {
    private Fit() {}

    /** A fit with the default options. */
    public static Job of(String recording) {
      return Job.of(FitRequest.of(Path.of(""), Path.of(recording), new FitSpec()));
    }
  }

  /** The request for a data directory. */
  public Submittable in(Path directory) {
    return Submittable.ofJson(toJson(), directory);
  }

  /** Name of the command. */
  public String command() {
    return request.command();
  }

  /** The same job with other names for the files that it reads. */
  public Job withFiles(UnaryOperator<String> rename) {
    return new Job(request.withFiles(file -> Path.of(rename.apply(PortablePaths.text(file)))));
  }

  /** Whether the job creates its data directory if there is none. */
  public boolean createsDirectory() {
    return request.createsDirectory();
  }

  /** Whether the job consists of independent networks, which the nodes take as tasks. */
  public boolean hasTasks() {
    return request instanceof SweepRequest || request instanceof CrossValidateRequest;
  }

  @JsonValue
  private ObjectNode toJson() {
    return request.toJson();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Job job && request.equals(job.request);
  }

  @Override
  public int hashCode() {
    return request.hashCode();
  }

  @Override
  public String toString() {
    return toJson().toString();
  }
}
