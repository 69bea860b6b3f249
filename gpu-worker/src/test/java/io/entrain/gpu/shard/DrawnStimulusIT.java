package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.NeuronRange;
import io.entrain.training.simulation.OnProcessors;
import io.entrain.training.verify.ChangedInputs;
import io.entrain.training.verify.RandomNetwork;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stimulus that is too large to be stored: its rows are drawn once, and stay on the device as long as the task is the same. */
@Tag("slow")
class DrawnStimulusIT {
  /** Rows of a table, in an array that is used for all of them, as if they were drawn. */
  private record DrawnRows(StimulusRows table, @Nullable Object source, RealArray shown, List<Integer> drawn) implements StimulusRows {
    @Override
    public RealArray row(int row) {
      drawn.add(row);
      shown.copyFrom(table.row(row), 0);
      return shown;
    }

    @Override
    public int column() {
      return table.column();
    }
  }

  /** The inputs of a trial with such a stimulus. */
  private static final class DrawnInputs extends ChangedInputs {
    private final @Nullable Object source;
    private final List<Integer> drawn = new ArrayList<>();

    DrawnInputs(TrialInputs inputs, @Nullable Object source) {
      super(inputs);
      this.source = source;
    }

    @Override
    public StimulusRows stimulus(NeuronRange range) {
      StimulusRows table = super.stimulus(range);
      RealArray first = table.row(0);
      return new DrawnRows(table, source, RealArray.allocate(first.precision(), first.length()), drawn);
    }
  }

  private final RandomNetwork network = new RandomNetwork(8);
  private final LocalNetworkPart processors = OnProcessors.forTraining(network.model(), 1);
  private final LocalNetworkPart device =
      LocalNetworkPart.forTraining(new TestBackend(), network.model(), List.of(new NeuronRange(0, network.model().neurons())), null);

  /** Runs a trial on both, and returns the rows that were drawn for the device. */
  private List<Integer> rowsDrawn(int task, @Nullable Object source) {
    TrialInputs inputs = network.inputs(task);
    DrawnInputs drawn = new DrawnInputs(inputs, source);
    int[] spikes = processors.run(TrialKind.TRAINING, inputs, TrialObserver.NONE);
    assertThat(device.run(TrialKind.TRAINING, drawn, TrialObserver.NONE)).isEqualTo(spikes);
    return drawn.drawn;
  }

  @Test
  void shouldDrawTheRowsAgainOnlyIfTheyAreOthers() {
    List<Integer> all = rowsDrawn(0, "first");
    assertThat(all).isNotEmpty().doesNotHaveDuplicates();
    assertThat(rowsDrawn(0, "first")).isEmpty();
    assertThat(rowsDrawn(1, "second")).isEqualTo(all);
    assertThat(rowsDrawn(0, "first")).isEqualTo(all);
    assertThat(rowsDrawn(1, null)).isEqualTo(all);
    assertThat(rowsDrawn(1, null)).isEqualTo(all);
    assertThat(rowsDrawn(0, "first")).isEqualTo(all);
    assertThat(DevicePartitionIT.learned(device.learned())).isEqualTo(DevicePartitionIT.learned(processors.learned()));
  }
}
