package io.entrain.cluster.job;

import io.entrain.config.ConfigException;
import io.entrain.files.TextFile;
import io.entrain.fit.design.DesignOverrides;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the command for the process of a job, with the Java options and the classes that its node was started with. Immutable. */
final class JobLauncher {
  /** Set by the script {@code entrain}: the start-up cache of local fits, which may not exist. */
  private static final String CACHE_PROPERTY = "entrain.job-cache";

  /** With this option, the script {@code entrain} provides a copy of the Vector API from its cache. */
  private static final String BOOT_CLASS_PATH = "-Xbootclasspath/a:";

  /** Options that belong to the node alone. An agent may listen on a port, which a second process cannot have. */
  private static final Pattern NODE_OPTIONS = Pattern.compile(
      "-XX:\\+ExitOnOutOfMemoryError|-Xms.*|-(agentlib:|agentpath:|javaagent:|Xrun).*|"
          + "-Dcom\\.sun\\.management.*|-XX:(StartFlightRecording|AOTCacheOutput).*");

  /** Their options are among those of the node, and would otherwise bypass the filter. */
  private static final List<String> OPTION_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS");

  private final List<String> options;
  private final List<Path> classPath;
  private final List<String> build;

  /** Links in the class path are resolved now, so that an update that changes a link does not concern a running node. */
  JobLauncher(List<String> nodeOptions, String nodeClassPath) {
    options = nodeOptions.stream().filter(NODE_OPTIONS.asMatchPredicate().negate()).toList();
    classPath = Pattern.compile(File.pathSeparator).splitAsStream(nodeClassPath).map(Path::of).map(JobLauncher::resolved).toList();
    build = readBuild();
  }

  static JobLauncher ofThisProcess() {
    return new JobLauncher(ManagementFactory.getRuntimeMXBean().getInputArguments(), System.getProperty("java.class.path"));
  }

  private static Path resolved(Path entry) {
    try {
      return entry.toRealPath();
    } catch (IOException _) {
      return entry; // the JVM ignores it, too
    }
  }

  /** Identifies the code on the class path: by the sizes of its archives, and by the digest that the build writes beside them. */
  private List<String> readBuild() {
    List<Path> archives = classPath.stream().filter(Files::isRegularFile).toList();
    return Stream.concat(
        archives.stream().map(archive -> String.valueOf(archive.toFile().length())),
        archives.stream().map(archive -> archive.resolveSibling("entrain.digest")).distinct().filter(Files::exists).map(TextFile::read))
        .toList();
  }

  /**
   * Prepares the process for an order.
   *
   * @throws ConfigException if the installation has changed since the node was started
   */
  ProcessBuilder builder(JobOrder order) {
    if (!readBuild().equals(build)) {
      throw new ConfigException(
          "Entrain was updated or rebuilt after node %s had started, so the job would run with another version; restart the node, and "
              .formatted(order.node()) + "resume the run");
    }
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    options.stream().map(option -> isDeletedCopy(option) ? "--add-modules=jdk.incubator.vector" : option).forEach(command::add);
    File cache = new File(System.getProperty(CACHE_PROPERTY, ""));
    if (cache.isFile() && cache.length() > 0) {
      command.addAll(List.of("-Xlog:aot*=off:stderr", "-XX:AOTCache=" + cache));
    }
    // A program that embeds the node may have set these after its start.
    Stream.of(DesignOverrides.PROPERTY, SupervisorClient.SHARDED_TRIALS).filter(name -> System.getProperty(name) != null)
        .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
    command.add("-Xmx" + order.hardware().heaps().jobHeapBytes());
    String classes = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    command.addAll(List.of("-cp", classes, JobMain.class.getName()));
    ProcessBuilder builder = new ProcessBuilder(command);
    OPTION_VARIABLES.forEach(builder.environment()::remove);
    return builder;
  }

  /** Users may delete the cache at any time. Without the Vector API, the job would silently run the slow scalar kernels. */
  private static boolean isDeletedCopy(String option) {
    return option.startsWith(BOOT_CLASS_PATH) && option.endsWith("vectors.jar")
        && !Files.exists(Path.of(option.substring(BOOT_CLASS_PATH.length())));
  }
}
