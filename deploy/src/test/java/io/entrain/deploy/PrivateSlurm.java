package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A real Slurm for one test, with its own key and ports. Its hosts are addresses of the loopback interface, with three pretended GPUs. */
final class PrivateSlurm implements AutoCloseable {
  /** Not 127.0.0.1: each node also listens there if it can, and could take the port from the node of that host. */
  static final List<String> HOSTS = List.of("127.0.0.2", "127.0.0.3");
  static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final String CONFIGURATION = """
      ClusterName=test
      SlurmctldHost=%1$s(127.0.0.1)
      SlurmctldPort=%2$d
      SlurmUser=%3$s
      SlurmdUser=%3$s
      AuthInfo=socket=%4$s/munge.socket,cred_expire=5
      StateSaveLocation=%4$s/state
      SlurmdSpoolDir=%4$s/spool-%%n
      SlurmctldPidFile=%4$s/slurmctld.pid
      SlurmdPidFile=%4$s/slurmd-%%n.pid
      ProctrackType=proctrack/linuxproc
      TaskPlugin=task/none
      MpiDefault=none
      SelectType=select/cons_tres
      GresTypes=gpu
      ReturnToService=2
      SlurmdParameters=config_overrides
      SchedulerParameters=sched_interval=2,batch_sched_delay=0
      PartitionName=all Nodes=ALL Default=YES State=UP
      """;

  private final Path folder;
  private final Map<String, String> environment;
  private final List<Process> daemons = new ArrayList<>();

  /** {@code variables}: the environment of jobs, besides that of this process. */
  PrivateSlurm(Path folder, Map<String, String> variables) {
    this.folder = folder;
    environment = new HashMap<>(variables);
    environment.put("SLURM_CONF", folder.resolve("slurm.conf").toString());
  }

  /** Starts the daemons, and waits until all hosts are idle. */
  void start() throws IOException, InterruptedException {
    Files.createDirectories(folder.resolve("state"));
    StringBuilder text =
        new StringBuilder(CONFIGURATION.formatted(run("hostname", "-s"), freePort(), System.getProperty("user.name"), folder));
    for (String host : HOSTS) {
      text.append("NodeName=%1$s NodeAddr=%1$s Port=%2$d CPUs=1 Gres=gpu:a100:3\n".formatted(host, freePort()));
    }
    Files.writeString(folder.resolve("slurm.conf"), text);
    Files.writeString(folder.resolve("gres.conf"), "Name=gpu Type=a100 File=/dev/null,/dev/zero,/dev/full\n");
    run("/usr/sbin/mungekey", "--keyfile=munge.key");
    daemon(
        "/usr/sbin/munged", "--foreground", "--force", "--key-file=" + folder.resolve("munge.key"),
        "--socket=" + folder.resolve("munge.socket"),
        "--pid-file=" + folder.resolve("munge.pid"), "--seed-file=" + folder.resolve("munge.seed"));
    await().atMost(PATIENCE).until(() -> Files.exists(folder.resolve("munge.socket")));
    daemon("/usr/sbin/slurmctld", "-D", "-c");
    for (String host : HOSTS) {
      daemon("/usr/sbin/slurmd", "-D", "-N", host);
    }
    await().atMost(PATIENCE).until(() -> run("sinfo", "--noheader", "--format=%t %D").equals("idle " + HOSTS.size()));
  }

  /** Runs a command that must succeed, and returns its output. */
  String run(String... command) throws IOException, InterruptedException {
    Process process = builder(command).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    assertThat(process.waitFor()).as("%s: %s", String.join(" ", command), output).isZero();
    return output;
  }

  /** A field of {@code scontrol show job}, such as {@code JobState}. */
  String field(String job, String name) throws IOException, InterruptedException {
    return run("scontrol", "show", "job", job).replaceFirst("(?s).*?\\s" + name + "=(\\S+).*", "$1");
  }

  private void daemon(String... command) throws IOException {
    daemons.add(builder(command).redirectOutput(folder.resolve("daemon-" + daemons.size() + ".log").toFile()).start());
  }

  private ProcessBuilder builder(String... command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("SLURM") || name.startsWith("SBATCH"));
    builder.environment().putAll(environment);
    return builder;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  /** Ends the jobs, and then the daemons. */
  @Override
  public void close() throws IOException {
    try {
      if (daemons.size() > 2 && daemons.stream().allMatch(Process::isAlive)) {
        builder("scancel", "--partition=all").start().onExit().join();
        await().atMost(PATIENCE).until(() -> run("squeue", "--noheader").isEmpty());
      }
    } finally {
      for (Process daemon : daemons.reversed()) {
        daemon.destroy();
        daemon.onExit().join();
      }
    }
  }
}
