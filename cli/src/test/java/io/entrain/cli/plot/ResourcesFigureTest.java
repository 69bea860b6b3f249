package io.entrain.cli.plot;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.resources.ResourceFile;
import io.entrain.cli.resources.ResourceSample;
import io.entrain.result.Figure;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

final class ResourcesFigureTest {
  private static final long GIB = 1L << 30;

  @Test
  void shouldLeaveOutWhatWasNotMeasured() {
    ResourceSample.Gpu gpu = new ResourceSample.Gpu(0.9, 2 * GIB, OptionalDouble.of(300), OptionalDouble.empty());
    assertThat(panels(OptionalDouble.empty(), List.of())).isEqualTo(2);
    assertThat(panels(OptionalDouble.of(80), List.of())).isEqualTo(3);
    assertThat(panels(OptionalDouble.of(80), List.of(gpu))).isEqualTo(5);
  }

  private static int panels(OptionalDouble watts, List<ResourceSample.Gpu> gpus) {
    ResourceSample sample = new ResourceSample(1.5, 2, 4, GIB, 2 * GIB, 8 * GIB, watts, gpus);
    Figure figure = ResourcesFigure.of(List.of(new ResourceFile.Row(10, sample), new ResourceFile.Row(20, sample)));
    return figure.pages().getFirst().getFirst().panels().size();
  }
}
