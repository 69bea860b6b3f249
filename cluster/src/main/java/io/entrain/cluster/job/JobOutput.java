package io.entrain.cluster.job;

import io.entrain.job.JobListener;
import io.entrain.request.Submittable;
import java.util.function.Consumer;

/** Prints what a submitted job reports, and draws its figures, as its command would.  */
public interface JobOutput extends JobListener, AutoCloseable {
  /** Prints and draws nothing. */
  JobOutput NONE = new JobOutput() {};

  /** Shows the result that the job has returned. */
  default void ended(Object result) {}

  @Override
  default void close() {}

  /** Found by {@link java.util.ServiceLoader}. Without one, jobs write their results, but no lines and no figures. */
  interface Provider {
    /** {@code lines}: receives the output; it may be called by several threads. */
    JobOutput open(Submittable request, Consumer<String> lines);
  }
}
