package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardTimesFileTest {
  private static final long SECOND = 1_000_000_000;

  @TempDir
  Path directory;

  private static ShardTime shard(String node, int from, int to, long... seconds) {
    return new ShardTime(
        node, new NeuronRange(from, to), new TrialTime(seconds[0] * SECOND, seconds[1] * SECOND, seconds[2] * SECOND, seconds[3] * SECOND));
  }

  @Test
  void shouldAddUpWhatEachShardDid() {
    ShardTimesFile times = new ShardTimesFile();
    times.add(List.of(shard("n2", 48, 64, 10, 1, 0, 6), shard("n1", 0, 48, 10, 4, 2, 1)));
    times.add(List.of(shard("n2", 48, 64, 10, 1, 0, 7), shard("n1", 0, 48, 10, 4, 1, 0)));
    times.save(directory);
    assertThat(directory.resolve(ShardTimesFile.NAME)).hasContent("""
        node,first_neuron,last_neuron,loops,simulation_s,learning_s,threads_s,nodes_s
        n1,1,48,2,8,8,3,1
        n2,49,64,2,5,2,0,13
        """);
  }

  @Test
  void shouldWriteNothingBeforeTheFirstLoop() {
    new ShardTimesFile().save(directory);
    assertThat(directory).isEmptyDirectory();
  }
}
