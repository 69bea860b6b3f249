package io.entrain.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the caches of the script {@code entrain} with a real JVM and the build step of the archives. A tiny program stands for Entrain. */
@DisabledOnOs(OS.WINDOWS)
class StartupCacheIT {
  private static final String DATE = "2026-11-24T00:00:00Z";

  private static final String FROM_THE_CACHE = "io.entrain.cli.Main source: shared objects file";
  private static final String PROGRAM =
      """
      package io.entrain.cli;
      class Main {
        public static void main(String[] args) { System.out.println("the %s code"); }
      }
      class StartupProfile {
        public static void main(String[] args) { Main.main(args); }
      }
      """;

  @TempDir
  Path folder;

  private String memory = "8g";

  private String run(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    builder.environment().put("ENTRAIN_CACHE", "now");
    builder.environment().put("ENTRAIN_JAVA_OPTS", "-Xlog:class+load -Xms16m -XX:MaxRAM=" + memory);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private static void runTool(String name, String... arguments) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments)).isZero();
  }

  /** Builds the program into the folder {@code lib}, with the fixed date of archives. Returns the size of its jar. */
  private long build(String word) throws IOException, InterruptedException {
    Path source = Files.writeString(folder.resolve("Main.java"), PROGRAM.formatted(word));
    String classes = folder.resolve("classes").toString();
    String jar = folder.resolve("entrain.jar").toString();
    runTool("javac", "-d", classes, source.toString());
    runTool("jar", "--create", "--date", DATE, "--file", jar, "-C", classes, ".");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    run(java, "src/main/assembly/StoreLibraries.java", folder.resolve("lib").toString(), jar);
    return Files.size(Files.setLastModifiedTime(folder.resolve("lib/entrain.jar"), FileTime.from(Instant.parse(DATE))));
  }

  /** Adds the launcher to what has been built, and returns it. */
  private String install() throws IOException {
    Files.copy(Path.of("../cli/toolchain.sh"), folder.resolve("lib/toolchain.sh"));
    Files.createFile(folder.resolve("lib/compute.options"));
    return Files.copy(Path.of("../entrain"), folder.resolve("entrain"), StandardCopyOption.COPY_ATTRIBUTES).toString();
  }

  @Test
  @Tag("slow")
  void shouldUseACacheOnMachinesOfAnySizeThatShareTheirHome() throws IOException, InterruptedException {
    build("same");
    String launcher = install();
    for (String size : List.of("8g", "64g", "42g", "41g")) {
      memory = size;
      assertThat(run(launcher, "param")).as(size).contains(FROM_THE_CACHE);
    }
  }

  @Test
  void shouldRunTheNewCodeOfARebuiltJarWithTheSameSizeAndDate() throws IOException, InterruptedException {
    long size = build("old");
    String launcher = install();
    assertThat(run(launcher, "param")).contains("the old code", FROM_THE_CACHE);

    assertThat(build("new")).isEqualTo(size);
    assertThat(run(launcher, "param")).contains("the new code", FROM_THE_CACHE);
  }

  @Test
  void shouldKeepWarningsOfTheJvmOutOfStandardOutput() throws IOException, InterruptedException {
    build("only");
    ProcessBuilder builder = new ProcessBuilder(install(), "param").redirectError(folder.resolve("errors").toFile());
    builder.environment().putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "XDG_CACHE_HOME", "/dev/null"));
    builder.environment().put("ENTRAIN_JAVA_OPTS", "-Xmx64m -XX:MaxNewSize=128m");
    Process process = builder.start();
    assertThat(process.getInputStream()).hasContent("the only code");
    assertThat(process.waitFor()).isZero();
    assertThat(folder.resolve("errors")).content().contains("[warning]");
  }
}
