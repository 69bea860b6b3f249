package io.entrain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.Screen;
import io.entrain.client.ControlClient;
import io.entrain.client.JobSubmitter;
import io.entrain.client.Submission;
import io.entrain.cluster.run.Job;
import io.entrain.config.ConfigException;
import io.entrain.request.OptionConverters;
import io.entrain.request.RequestOption;
import io.entrain.request.Section;
import io.entrain.request.Submittable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options with which a command leaves its work to a cluster. */
public final class SubmitOptions extends ClusterConnection {
  private static final List<String> ONLY_WITH_SUBMIT =
      List.of("--wait", "--as", "--nodes", "--priority", "--key", "--address", "--token", "--ca", "--insecure");
  private static final List<String> ONLY_WITHOUT_SUBMIT = List.of("--threads", "--gpu", "--progress");

  @Section("On a cluster")
  @Option(
      names = "--submit",
      description = "Let a cluster do this. Files that only this machine has are sent; 'entrain fetch' brings the results back.")
  private boolean submit;

  @Option(names = "--wait", description = "Show the output until the run ends. Ctrl-C ends this command, but not the run.")
  private boolean wait;

  @Option(names = "--as", paramLabel = "NAME", description = "Name of DIR on the cluster (default: its own name).")
  private @Nullable String as;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Use exactly N nodes (default: those that the network needs, and free ones that make the job faster).")
  private int nodes;

  @Option(names = "--priority", paramLabel = "N", description = "Runs with a higher priority go first (default: 0).")
  private int priority;

  @Option(names = "--key", paramLabel = "KEY", description = "Submitting twice with the same key starts only one run.")
  private @Nullable String key;

  /**
   * Whether the user wants to submit the job.
   *
   * @throws ParameterException if another option contradicts this
   */
  public boolean given(CommandSpec command) {
    for (String option : submit ? ONLY_WITHOUT_SUBMIT : ONLY_WITH_SUBMIT) {
      if (command.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new ParameterException(command.commandLine(), option + (submit ? ": cannot be combined with --submit" : ": needs --submit"));
      }
    }
    Object form = command.commandLine().getParseResult().matchedOptionValue("--output", (Object) "");
    if (submit && Screen.Form.BRIEF.equals(form)) {
      throw new ParameterException(command.commandLine(), "--output brief: cannot be combined with --submit, because nodes write text");
    }
    return submit;
  }

  /** Submits a job, and returns the exit code. {@code json}: whether the user wants JSON. */
  public int submit(BaseCommand command, Submittable request, boolean json) {
    for (RequestOption option : RequestOption.of(request.getClass())) {
      Object value = option.valueIn(request);
      if (!option.isSent() && option.declaration() != null && value != null && !value.equals(List.of())) {
        throw new ConfigException("`" + option.name() + "`: applies only to a job on this machine");
      }
    }
    ControlClient client = connect(command.spec());
    JsonNode run;
    try (TransferProgress progress = new TransferProgress(command.screen(json))) {
      run = new JobSubmitter(client, progress)
          .submit(request.directory.toString(), Job.of(request), new Submission(as, priority, key, nodes));
    }
    RunOutput output = new RunOutput(command.out(), command.err(), json);
    output.printSubmitted(run, wait);
    return wait ? output.follow(client, run.path("id").asText(), 0) : ExitCode.OK;
  }
}
