package io.entrain.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessorEnergyTest {
  @TempDir
  private Path folder;

  @Test
  void shouldAddUpThePackagesAndContinueWhenACounterStartsAgain() throws IOException {
    zone("intel-rapl:0", "package-0", 5_000_000);
    zone("intel-rapl:1", "package-1", 9_000_000);
    zone("intel-rapl:2", "psys", 1_000_000);
    ProcessorEnergy energy = ProcessorEnergy.find(folder);
    assertThat(energy.problem()).isEmpty();
    assertThat(energy.joules()).isEmpty();
    zone("intel-rapl:0", "package-0", 7_000_000);
    zone("intel-rapl:1", "package-1", 1_000_000);
    zone("intel-rapl:2", "psys", 4_000_000);
    assertThat(energy.joules()).hasValue(2 + 2);
  }

  @Test
  void shouldSayWhyThereIsNoPower() {
    ProcessorEnergy energy = ProcessorEnergy.find(folder.resolve("none"));
    assertThat(energy.problem()).contains("no energy counters");
    assertThat(energy.joules()).isEmpty();
  }

  private void zone(String zone, String name, long microjoules) throws IOException {
    Path directory = Files.createDirectories(folder.resolve(zone));
    Files.writeString(directory.resolve("name"), name + "\n");
    Files.writeString(directory.resolve("max_energy_range_uj"), "10000000\n");
    Files.writeString(directory.resolve("energy_uj"), microjoules + "\n");
  }
}
