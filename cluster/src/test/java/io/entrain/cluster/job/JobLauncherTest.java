package io.entrain.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.memory.HeapBudget;
import io.entrain.cluster.run.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobLauncherTest {
  private static final JobOrder ORDER =
      new JobOrder(
          1, "run", Path.of("net"), Job.Fit.of("s.h5"), 0, false, "n1",
          new JobHardware(1, 0, List.of(), false, HeapBudget.ofThisProcess(80, 0)));

  @TempDir
  Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"-agentlib:jdwp=server=y", "-Xrunjdwp:server=y", "-agentpath:/profiler.so", "-javaagent:exporter.jar=9404"})
  void shouldPassOnOptionsButNoAgents(String agent) {
    assertThat(new JobLauncher(List.of(agent, "-Xmx1g"), "classes").builder(ORDER).command()).contains("-Xmx1g").doesNotContain(agent);
  }

  @Test
  void shouldUseTheModuleOfTheVectorApiIfItsCopyWasDeleted() throws IOException {
    Path copy = Files.createFile(folder.resolve("vectors.jar"));
    JobLauncher launcher = new JobLauncher(List.of("-Xbootclasspath/a:" + copy), "classes");
    assertThat(launcher.builder(ORDER).command()).contains("-Xbootclasspath/a:" + copy);
    Files.delete(copy);
    assertThat(launcher.builder(ORDER).command()).contains("--add-modules=jdk.incubator.vector");
  }

  @ParameterizedTest
  @ValueSource(strings = {"entrain.jar", "entrain.digest"})
  void shouldRefuseAnInstallationThatHasChanged(String file) throws IOException {
    Files.writeString(folder.resolve("entrain.digest"), "old");
    JobLauncher launcher = new JobLauncher(List.of(), Files.createFile(folder.resolve("entrain.jar")).toString());
    Files.writeString(folder.resolve(file), "new");
    assertThatThrownBy(() -> launcher.builder(ORDER)).hasMessageContaining("updated or rebuilt after node n1 had started");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldKeepTheReleaseOfItsNodeIfALinkIsChanged() throws IOException {
    Path old = Files.createFile(folder.toRealPath().resolve("old.jar"));
    Path link = Files.createSymbolicLink(folder.resolve("current.jar"), old);
    JobLauncher launcher = new JobLauncher(List.of(), link.toString());
    Files.delete(link);
    assertThat(launcher.builder(ORDER).command()).contains(old.toString());
  }
}
