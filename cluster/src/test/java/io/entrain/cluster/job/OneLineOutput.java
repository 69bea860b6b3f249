package io.entrain.cluster.job;

import io.entrain.cluster.run.Job;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Lets the jobs of these tests print a line, because the output of the commands is in a later module. */
public final class OneLineOutput implements JobOutput.Provider {
  @Override
  public JobOutput open(Job job, Path directory, Consumer<String> lines) {
    lines.accept(job.command() + " begins");
    return JobOutput.NONE;
  }
}
