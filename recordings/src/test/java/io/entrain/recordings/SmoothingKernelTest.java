package io.entrain.recordings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SmoothingKernelTest {
  @ParameterizedTest
  @EnumSource(SmoothingKernel.Shape.class)
  void shouldSmoothSparseSeriesAsAllOthers(SmoothingKernel.Shape shape) {
    SmoothingKernel kernel = new SmoothingKernel(shape, 0.025);
    double[] series = {100, 0, 0, 0, 200, 100, 0, 0, 0, 0, 0, 0, 0, 100};

    assertThat(kernel.forSparseSeries(series.length, 0.01).apply(series)).isEqualTo(kernel.smoothWithin(series, 0.01));
  }
}
