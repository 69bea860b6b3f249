package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the archive with a Java runtime for this platform. */
@EnabledOnOs(OS.LINUX)
class ArchiveWithJavaIT {
  /**
   * Runs its arguments in a root directory that has the programs of this machine, but no JDK. The mounts end with the process, and nobody
   * else sees them.
   */
  private static final String WITHOUT_JAVA =
      """
      mkdir -p root/proc root/tmp
      for folder in bin dev etc lib lib64 usr; do
        if [ -L "/$folder" ]; then
          ln -sfn "$(readlink "/$folder")" "root/$folder"
        elif [ -d "/$folder" ]; then
          mkdir -p "root/$folder"
          mount --rbind "/$folder" "root/$folder"
        fi
      done
      mount --rbind /proc root/proc
      for folder in root/usr/lib/jvm root/usr/lib64/jvm root/usr/local; do
        if [ -d "$folder" ]; then
          mount -t tmpfs none "$folder"
        fi
      done
      exec chroot root /usr/bin/env -i PATH=/usr/bin:/bin HOME=/tmp "$@"
      """;

  @TempDir
  Path folder;

  private record Result(int exitCode, String output) {}

  private Result run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  private Result runWithoutJava(String... command) throws IOException, InterruptedException {
    String[] all = new String[command.length + 7];
    System.arraycopy(new String[] {"unshare", "--map-root-user", "--mount", "sh", "-ec", WITHOUT_JAVA, "sh"}, 0, all, 0, 7);
    System.arraycopy(command, 0, all, 7, command.length);
    return run(all);
  }

  @Test
  void shouldHaveLessThan115Megabytes() throws IOException {
    assertThat(Files.size(Archives.WITH_JAVA)).isLessThan(115_000_000);
  }

  /** Akka loads classes by their names, so its libraries are starting points, too. */
  @Test
  @Tag("slow")
  void shouldHaveEveryModuleOfJavaThatTheLibrariesUse() throws IOException, InterruptedException {
    List<String> jars;
    try (Stream<Path> files = Files.list(Path.of("target/lib").toAbsolutePath())) {
      jars = files.map(Path::toString).filter(file -> file.endsWith(".jar")).toList();
    }
    List<String> jdeps = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "jdeps").toString()));
    jdeps.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
    jdeps.addAll(List.of("-summary", "--recursive", "--ignore-missing-deps", "--multi-release", "25", "-cp", String.join(":", jars)));
    jars.stream().filter(jar -> jar.matches(".*/(entrain|akka)[^/]*")).forEach(jdeps::add);
    List<String> used =
        Pattern.compile("(?m)-> ((?:java|jdk)\\.\\S+)$").matcher(run(jdeps.toArray(String[]::new)).output()).results()
            .map(match -> match.group(1)).distinct().toList();
    String packed = run(Path.of("target/runtime/bin/java").toAbsolutePath().toString(), "--list-modules").output();
    assertThat(used).contains("jdk.httpserver", "jdk.jshell", "jdk.jfr")
        .isSubsetOf(packed.lines().map(module -> module.split("@")[0]).toList());
  }

  @Test
  void shouldRefuseToPackAJavaThatIsTooOld() throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Result result = run(java, Path.of("src/main/assembly/LinkRuntime.java").toAbsolutePath().toString(), "runtime", "99");
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.output()).contains("cannot pack Java " + Runtime.version(), "needs release 99 or newer");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  @Tag("slow")
  void shouldDrawAFigureWhereThereIsNoJava() throws IOException, InterruptedException {
    Files.createDirectory(folder.resolve("root"));
    assertThat(run("tar", "-xzf", Archives.WITH_JAVA.toString(), "-C", "root").exitCode()).isZero();
    Result java = runWithoutJava("sh", "-c", "command -v java || echo none");
    assumeTrue(java.exitCode() == 0, () -> "another root directory is not permitted here: " + java.output());
    assertThat(java.output()).isEqualToIgnoringNewLines("none");
    Result result =
        runWithoutJava(
            "ENTRAIN_JAVA_OPTS=-XX:AOTMode=off", "sh", "-c", "cd /tmp && exec /entrain-*/entrain quickstart -n 1 first");
    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(folder.resolve("root/tmp/first/learning-curve.pdf")).isNotEmptyFile();
  }
}
