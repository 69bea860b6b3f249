package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.training.TrainingForecast.LoopTime;
import io.entrain.training.TrainingForecast.Speed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrainingForecastIT {
  @TempDir
  Path directory;

  @Test
  void shouldMeasureALargeNetworkWithFewerNeurons() throws IOException {
    new SmallExperiment(directory, "Ncells = 100000, Ne = 80000, K = 10");
    TrainingForecast forecast = new TrainingForecast(directory, 1);
    assertThat(forecast.sizes().neurons()).isEqualTo(100_000);
    assertThat(forecast.sizes().plasticInputs()).isEqualTo(16);
    Speed speed = forecast.measure(1);
    assertThat(speed.measuredNeurons()).isEqualTo(10_240);
    assertThat(speed.times()).singleElement().satisfies(time -> assertThat(time.seconds()).isPositive());
  }

  @Test
  void shouldRecommendMoreThreadsOnlyIfTheySaveTime() {
    LoopTime one = new LoopTime(1, 2);
    LoopTime two = new LoopTime(2, 1.02);
    LoopTime four = new LoopTime(4, 1);
    assertThat(new Speed(100, List.of(one, two, four)).best()).isEqualTo(two);
    assertThat(new Speed(100, List.of(one, two, new LoopTime(4, 0.6))).best().threads()).isEqualTo(4);
  }
}
