package io.entrain.cluster.job;

import io.entrain.request.Submittable;
import java.util.function.Consumer;

/** Lets the jobs of these tests print a line, because the output of the commands is in a later module. */
public final class OneLineOutput implements JobOutput.Provider {
  @Override
  public JobOutput open(Submittable request, Consumer<String> lines) {
    lines.accept(request.command() + " begins");
    return JobOutput.NONE;
  }
}
