package io.entrain.cli.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.ExitCode;
import io.entrain.client.ControlClient;
import io.entrain.client.JobSubmitter;
import io.entrain.client.Submission;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.request.OptionConverters;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Submits a run. */
@Command(
    name = "submit",
    description = {
      "Submit a run to a cluster.",
      "It is queued, and trained by the cluster even after this command has ended.",
      "If only this machine has DIR, or a newer checkpoint of it, that is sent first: up to 16 GiB, without links and plugins. 'entrain "
          + "fetch' brings "
          + "the results back."
    },
    exitCodeList = {
      "0:submitted; with --wait: completed", "1:rejected; with --wait: failed, stopped or cancelled",
      "130:interrupted while waiting; the run continues"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain submit my-data -n 1000",
      "  entrain submit my-data --until 1000                 the same for the first start and after an interruption",
      "  entrain submit my-data -n 1000 --as my-data-2       if the cluster has another my-data",
      "  entrain submit large-data -n 100 --init",
      "  entrain submit my-data -n 1000 -r latest --wait --address https://n1:25580 --ca ca.pem"
    })
public final class SubmitCommand extends ClientCommand {
  @Mixin
  private SharedOptions.Training training;

  @Parameters(
      paramLabel = "DIR",
      description = "Data directory, relative to the root directory of the nodes, or else on this machine. It must be initialised, unless "
          + "--init is given.")
  private String directory;

  @Option(
      names = "--as",
      paramLabel = "NAME",
      description = "Send the local DIR under this name (default: its own name, and only if the nodes do not have DIR).")
  private @Nullable String as;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "Submitting twice with the same key starts only one run (default: a new key for each command).")
  private @Nullable String key;

  @Option(
      names = "--priority",
      paramLabel = "N",
      defaultValue = "0",
      description = "Runs with a higher priority are trained first (default: ${DEFAULT-VALUE}).")
  private int priority;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      converter = OptionConverters.Positive.class,
      description = "Train on exactly N nodes (default: on the free nodes that make the run faster, some of which it gives up when "
          + "others wait).")
  private @Nullable Integer nodes;

  @Option(
      names = "--init",
      description = {
        "Let the nodes initialise DIR first, if necessary. Each node creates only its part, so the network can be too large for one "
            + "machine.",
        "The result is the same as with 'entrain init', but the network is not saved to files."
      })
  private boolean init;

  @Option(
      names = "--tasks",
      paramLabel = "T",
      converter = OptionConverters.Positive.class,
      description = "With --init: number of conditions (default: 1).")
  private @Nullable Integer tasks;

  @Option(names = "--wait", description = "Show the progress until the run ends. Ctrl-C ends this command, but not the run.")
  private boolean wait;

  @Option(
      names = "--settings",
      paramLabel = "JSON",
      description = "For programs: the settings of a training or a job as the control API takes them, in place of the options of the "
          + "training.")
  private @Nullable String settings;

  @Mixin
  private TransferProgress.Options progressOption;

  @Override
  public Integer call() {
    ObjectNode body = settings();
    Submission submission = new Submission(as, priority, key == null ? null : new SubmitKey(key).value(), nodes == null ? 0 : nodes);
    ControlClient client = connect();
    JsonNode run;
    try (TransferProgress progress = progressOption.on(screen(json()))) {
      run = new JobSubmitter(client, progress).submit(directory, body, submission);
    }
    runOutput().printSubmitted(run, wait);
    return wait ? runOutput().follow(client, run.path("id").asText(), 0) : ExitCode.OK;
  }

  private int initTasks() {
    if (tasks != null && !init) {
      throw new ParameterException(spec().commandLine(), "--tasks: only with --init; an initialised directory has its conditions already");
    }
    return init ? tasks == null ? 1 : tasks : 0;
  }

  private ObjectNode settings() {
    try {
      return settings == null
          ? SharedOptions.runOptions(training, initTasks()).toJson()
          : new ObjectMapper().readValue(settings, ObjectNode.class);
    } catch (JsonProcessingException e) {
      throw new ParameterException(spec().commandLine(), "--settings: must be a JSON object", e);
    }
  }
}
