package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.layout.Blocks;
import io.entrain.gpu.ptx.PtxDriver;
import io.entrain.network.NeuronRange;
import io.entrain.training.verify.RandomNetwork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Deletes barriers and fences from the kernels, one at a time: the interpreter must notice each. By default a few of them, because each
 * takes seconds; {@code -Dentrain.barriers=all} tries all.
 */
@Tag("slow")
final class MissingBarrierIT {
  private static final String BARRIERS = System.getProperty("entrain.barriers", "5");

  /** 82 leaky integrate-and-fire neurons in single precision: two blocks of two warps, which exchange the spikes of three steps. */
  private static final RandomNetwork WHOLE = new RandomNetwork(29, "synaptic_delay = 0.3 ms");

  /** A network whose parts exchange the spikes of seven steps at a time, by the host. */
  private static final RandomNetwork DIVIDED = new RandomNetwork(6);

  private static final int NEURONS_PER_BLOCK = 64;

  /** The kernels with barriers that these networks use; those for other networks have the same source. */
  private static final Pattern KERNEL = Pattern.compile("\\.entry (steps_lif_f32|steps_lif_alone_f32|deliver_f32)\\(");

  private static final Pattern BARRIER = Pattern.compile("\\s*(bar\\.sync\\s.*|membar\\.(gl|sys));");

  @Test
  void shouldNeedEveryBarrier() {
    List<String> lines = Device.ptx().lines().toList();
    List<Integer> barriers = new ArrayList<>();
    boolean used = false;
    for (int i = 0; i < lines.size(); i++) {
      used = lines.get(i).contains(".entry ") ? KERNEL.matcher(lines.get(i)).find() : used;
      if (used && BARRIER.matcher(lines.get(i)).matches()) {
        barriers.add(i);
      }
    }
    if (!BARRIERS.equals("all")) {
      Collections.shuffle(barriers, new Random(lines.size()));
      barriers.subList(Integer.parseInt(BARRIERS), barriers.size()).clear();
    }
    assertThat(fails(Device.ptx())).isFalse();
    List<String> notMissed = new ArrayList<>();
    for (int barrier : barriers) {
      List<String> changed = new ArrayList<>(lines);
      String deleted = changed.set(barrier, "");
      if (!fails(String.join("\n", changed))) {
        notMissed.add("line " + (barrier + 1) + ":" + deleted);
      }
    }
    assertThat(notMissed).isEmpty();
  }

  private static boolean fails(String ptx) {
    return fails(ptx, WHOLE, 1, 1, NEURONS_PER_BLOCK) || fails(ptx, WHOLE, 1, 1, WHOLE.model().neurons())
        || fails(ptx, DIVIDED, 2, 1, NEURONS_PER_BLOCK) || fails(ptx, WHOLE, 2, 2, Blocks.WARP);
  }

  /** Whether the interpreter refuses kernels when they train a network. */
  private static boolean fails(String ptx, RandomNetwork network, int partitions, int devices, int neuronsPerBlock) {
    List<NeuronRange> ranges = new NeuronRange(0, network.model().neurons()).split(partitions);
    SharedDevice[] used =
        IntStream.range(0, devices).mapToObj(i -> TestBackend.device(i, new PtxDriver(i + 1), ptx)).toArray(SharedDevice[]::new);
    try {
      LocalNetworkPart.forTraining(new TestBackend(neuronsPerBlock, used), network.model(), ranges, null)
          .run(TrialKind.TRAINING, network.inputs(0), TrialObserver.NONE);
      return false;
    } catch (DeviceFailedException e) {
      return true;
    }
  }
}
