package io.entrain.cli.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.output.ExitCode;
import io.entrain.cli.output.Logging;
import io.entrain.cli.output.Screen;
import io.entrain.cli.output.TerminationSignals;
import io.entrain.cluster.node.ApiServerFactory;
import io.entrain.cluster.node.EntrainNode;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.security.Addresses;
import io.entrain.cluster.security.HostUnavailableException;
import io.entrain.config.ConfigException;
import io.entrain.job.SlowProcessor;
import io.entrain.result.provenance.Release;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a node of a cluster. */
@Command(
    name = "node",
    description = {
      "Run a node of a cluster.",
      "It joins the other nodes, simulates its share of the submitted runs, and answers clients."
    },
    sortOptions = false,
    exitCodeList = {
      "0:shut down on request; work was saved", "1:failure; start the node again",
      ExitCode.BAD_INPUT_TEXT, "130:interrupted by Ctrl-C during startup",
      "143:ended by SIGTERM during startup"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  entrain node --root runs                                      a cluster of one node",
      "  entrain node --root runs --gpus 1                             the same, on a GPU",
      "  entrain node --root runs --port 25521 --api-port 25581 --data-port 25531 --join 127.0.0.1:25520",
      "On SIGTERM, Ctrl-C, SIGHUP, and the signals of batch systems (SIGUSR1, SIGUSR2, SIGXCPU), the node finishes its loop, saves a "
          + "checkpoint and shuts down.",
      "All options can also be set in a file (--config FILE), in the block entrain.node."
    })
public final class NodeCommand extends BaseCommand {
  private static final String LOG_FILE = "entrain.node.log-file";

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "File with settings in the block entrain.node. Command-line options take precedence.")
  private @Nullable Path configFile;

  @Option(names = "--name", paramLabel = "NAME", description = "Name of the node (default: HOST-PORT).")
  private @Nullable String name;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      split = ",",
      description = "Roles of the node: 'controller' can lead runs, 'worker' simulates (default: both).")
  private @Nullable List<String> roles;

  @Option(
      names = "--root",
      paramLabel = "DIR",
      description = "Directory that contains the data directories of all runs; shared by all nodes (default: the current directory).")
  private @Nullable Path root;

  @Option(
      names = "--queue",
      paramLabel = "DIR",
      description = "Directory in which the cluster keeps its queue; shared by all nodes. Clusters with the same root need different ones "
          + "(default: the root).")
  private @Nullable Path queue;

  @Option(
      names = "--host",
      paramLabel = "HOST",
      description = "Address at which other nodes and clients reach this node (default: 127.0.0.1).")
  private @Nullable String host;

  @Option(names = "--port", paramLabel = "PORT", description = "Port for messages between nodes; 0: any free port (default: 25520).")
  private @Nullable Integer port;

  @Option(names = "--api-port", paramLabel = "PORT", description = "Port of the HTTP API for clients; 0: any free port (default: 25580).")
  private @Nullable Integer apiPort;

  @Option(names = "--data-port", paramLabel = "PORT", description = "Port for spikes from other nodes; 0: any free port (default: 25530).")
  private @Nullable Integer dataPort;

  @Option(
      names = "--join",
      paramLabel = "HOST:PORT",
      split = ",",
      description = "Nodes to join; the same list on all nodes (default: start a new cluster).")
  private @Nullable List<String> join;

  @Option(names = {"-t", "--threads"}, paramLabel = "N", description = "Number of compute threads (default: one per processor).")
  private @Nullable Integer threads;

  @Option(
      names = "--gpus",
      paramLabel = "N",
      description = "Number of NVIDIA GPUs that simulate in place of the threads (default: 0). If fewer work, those do, or else the "
          + "threads.")
  private @Nullable Integer gpus;

  @Option(
      names = "--gpu-ids",
      paramLabel = "ID",
      split = ",",
      description = "The GPUs of this node, numbered as by 'entrain devices'. It uses all of them, or as many as --gpus says, and no "
          + "others.")
  private @Nullable List<Integer> gpuIds;

  @Option(
      names = "--gpus-required",
      description = "End with an exit code other than 0 if the GPUs do not work or fail.")
  private boolean gpusRequired;

  @Option(names = "--shards", paramLabel = "S", description = "Preferred number of shards on this node (default: 1).")
  private @Nullable Integer shards;

  @Option(names = "--tls", paramLabel = "DIR", description = "Folder with the certificate of this node, created by 'entrain certs'.")
  private @Nullable Path tls;

  @Option(names = "--insecure", description = "Communicate with other machines without TLS. Only for networks in which you trust everyone.")
  private boolean insecure;

  @Option(
      names = "--token",
      paramLabel = "FILE",
      description = "File with the access token; created if missing (default: ~/.entrain/token).")
  private @Nullable Path token;

  @Option(
      names = "--people",
      paramLabel = "FILE",
      description = "File in which 'entrain access' lists the people with personal tokens (default: 'people' beside the token).")
  private @Nullable Path people;

  @Option(
      names = "--plugins",
      paramLabel = "DIR",
      description = "Folder with the Java source files that runs may use as plugins (default: none).")
  private @Nullable Path plugins;

  @Option(names = "--min-nodes", paramLabel = "N", description = "Number of nodes that must be available before a run starts (default: 1).")
  private @Nullable Integer minNodes;

  @Option(
      names = "--notify",
      paramLabel = "COMMAND",
      description = "Shell command that is run when a run ends, fails or waits for nodes. $ENTRAIN_RUN, $ENTRAIN_DIRECTORY, $ENTRAIN_STATE "
          + "and $ENTRAIN_TEXT say what happened.")
  private @Nullable String notify;

  @Option(
      names = "--leave-out-slower",
      paramLabel = "FACTOR",
      description = "Leave out a node if loops take FACTOR times longer because the others wait for it, until it is restarted (default: "
          + "never).")
  private @Nullable Double slowestFactor;

  @Option(
      names = "--quorum",
      paramLabel = "N",
      description = "Number of connected nodes needed to continue when others are unreachable; allows at most 2 N - 1 "
          + "nodes (default: more than "
          + "half).")
  private @Nullable Integer quorum;

  @Option(
      names = "--grace",
      paramLabel = "TIME",
      description = "Time to finish a loop and save a checkpoint at shutdown, such as 90s or 5m (default: 60s).")
  private @Nullable String grace;

  @Option(names = "--log", paramLabel = "FILE", description = "File for the log (default: standard error).")
  private @Nullable Path log;

  @Override
  public Integer call() {
    TerminationSignals.EndSignal.listen();
    Config given = options().withFallback(ConfigFactory.systemProperties()).withFallback(file());
    Logging.begin(logFile(given));
    Screen screen = screen();
    SlowProcessor.warning().ifPresent(warning -> screen.notice(warning + ". This node would hold up all others"));
    return RunningNode.until(given, screen);
  }

  private static @Nullable Path logFile(Config given) {
    String file = given.hasPath(LOG_FILE) ? given.getString(LOG_FILE) : "";
    return file.isBlank() ? null : Path.of(file);
  }

  private Config file() {
    if (configFile == null) {
      return ConfigFactory.empty();
    }
    if (!Files.isReadable(configFile)) {
      throw new ConfigException("--config " + configFile + ": no such file, or no permission to read it");
    }
    try {
      return ConfigFactory.parseFile(configFile.toFile()).resolve();
    } catch (com.typesafe.config.ConfigException e) {
      throw new ConfigException(String.valueOf(e.getMessage()), e);
    }
  }

  private Config options() {
    Map<String, Object> given = new HashMap<>();
    put(given, "name", name);
    put(given, "roles", roles);
    put(given, "root", root);
    put(given, "queue", queue);
    put(given, "host", host);
    put(given, "port", port);
    put(given, "api-port", apiPort);
    put(given, "data-port", dataPort);
    put(given, "join", join);
    put(given, "threads", threads);
    put(given, "gpus", gpus);
    put(given, "gpu-ids", gpuIds);
    put(given, "gpus-required", gpusRequired ? true : null);
    put(given, "shards", shards);
    put(given, "tls", tls);
    put(given, "insecure", insecure ? true : null);
    put(given, "token", token);
    put(given, "people", people);
    put(given, "plugins", plugins);
    put(given, "min-nodes", minNodes);
    put(given, "notify", notify);
    put(given, "leave-out-slower", slowestFactor);
    put(given, "quorum", quorum);
    put(given, "grace", grace);
    put(given, "log-file", log);
    return ConfigFactory.parseMap(given, "options of the command");
  }

  private static void put(Map<String, Object> given, String key, @Nullable Object value) {
    if (value != null) {
      given.put("entrain.node." + key, value instanceof Path path ? path.toString() : value);
    }
  }

  /** Runs a node of a cluster and reports its start and end to the user. */
  private static final class RunningNode {
    private RunningNode() {}

    /** Runs the node until it ends. Returns the exit code. */
    static int until(Config given, Screen screen) {
      if (TerminationSignals.EndSignal.received()) {
        return stoppedEarly(screen);
      }
      EntrainNode node;
      try {
        node = EntrainNode.start(given, Release.version(), ApiServerFactory::open, screen::notice, TerminationSignals.EndSignal::received);
      } catch (CancellationException _) {
        return stoppedEarly(screen);
      } catch (HostUnavailableException e) {
        screen.notice("the node could not start: " + e.getMessage());
        return ExitCode.FAILED;
      }
      return run(node, screen);
    }

    private static int stoppedEarly(Screen screen) {
      screen.notice("stopped before the node was started; nothing to save");
      return ExitCode.OK;
    }

    private static int run(EntrainNode node, Screen screen) {
      TerminationSignals.EndSignal.whenReceived(node::leave);
      node.haltAfterLongSuspension(() -> {
        Logging.end();
        Runtime.getRuntime().halt(ExitCode.FAILED);
      });
      try {
        screen.line(startMessage(node.started().join()));
        Logging.copyWarnings(node.warnings());
      } catch (CancellationException e) {
        node.awaitEnd();
        screen.notice("told to end before it had joined its cluster; there was nothing to save");
        return ExitCode.OK;
      } catch (CompletionException e) {
        Throwable reason = e.getCause() instanceof UncheckedIOException io ? io.getCause() : e.getCause();
        screen.notice("the node could not start: " + Objects.requireNonNullElse(reason, e).getMessage());
        node.leave();
        node.awaitEnd();
        return ExitCode.FAILED;
      }
      boolean requested = node.awaitEnd();
      screen.notice(requested ? "the node has shut down" : "the node has failed; see the log");
      return requested ? ExitCode.OK : ExitCode.FAILED;
    }

    private static String startMessage(NodeFacts facts) {
      NodeFacts.Membership node = Objects.requireNonNull(facts.membership());
      return "node %s is up: artery %s, api %s, data %s"
          .formatted(facts.name(), node.address(), node.api(), Addresses.text(node.links().host(), node.links().port()));
    }
  }
}
