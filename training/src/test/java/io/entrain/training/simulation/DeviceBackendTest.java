package io.entrain.training.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.PartitionFactory;
import io.entrain.engine.simulation.RangeView;
import io.entrain.engine.simulation.RollingAverage;
import io.entrain.engine.simulation.RunningCorrelation;
import io.entrain.engine.simulation.TrainablePartition;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.network.NeuronRange;
import io.entrain.training.verify.RandomNetwork;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Trains a network on a backend that measures correlations where it keeps its state, as one on a device would. */
class DeviceBackendTest {
  private final RandomNetwork network = new RandomNetwork(5);
  private final NetworkModel model = network.model();
  private int stepsSeen;

  @AfterEach
  void useProcessors() {
    System.clearProperty(Backend.PROPERTY);
  }

  /** Computes the correlations of a range itself; nothing else observes the trial. */
  private final class InternalMeter implements TrialObserver.RangeObserver {
    private final CorrelationMeter.OfRange asked;
    private final RunningCorrelation correlation;
    private final RollingAverage average;
    private final double[] sample;

    InternalMeter(CorrelationMeter.OfRange asked, NeuronRange range) {
      this.asked = asked;
      correlation = new RunningCorrelation(asked.targets(), range);
      average = new RollingAverage(asked.window(), range.size(), correlation);
      sample = new double[range.size()];
    }

    @Override
    public boolean observes(int step) {
      return asked.window().samples(step);
    }

    @Override
    public void stepped(int step, RangeView view) {
      stepsSeen++;
      view.copyCurrents(asked.current(), sample);
      average.add(step, sample);
    }

    @Override
    public void ended(RangeView view) {
      average.end();
      correlation.copyTo(sample);
      asked.complete(sample);
    }
  }

  /** Partitions of processors, except that {@code begin} replaces the observer. */
  private final class Device implements Backend {
    @Override
    public String name() {
      return "device";
    }

    @Override
    public String description() {
      return "device of a test";
    }

    @Override
    public Optional<String> unavailable() {
      return Optional.empty();
    }

    @Override
    public PartitionFactory partitions(NetworkModel model) {
      PartitionFactory processors = Backend.processors().partitions(model);
      return (PartitionFactory) Proxy.newProxyInstance(
          getClass().getClassLoader(),
          new Class<?>[] {PartitionFactory.class},
          (_, method, arguments) -> method.getName().equals("forTraining")
              ? onDevice(processors.forTraining((NeuronRange) arguments[0], (int) arguments[1]))
              : method.invoke(processors, arguments));
    }

    private TrainablePartition onDevice(TrainablePartition partition) {
      return (TrainablePartition) Proxy.newProxyInstance(
          getClass().getClassLoader(),
          new Class<?>[] {TrainablePartition.class},
          (_, method, arguments) -> {
            if (method.getName().equals("begin") && arguments[2] instanceof CorrelationMeter.OfRange asked) {
              arguments[2] = new InternalMeter(asked, partition.range());
            }
            try {
              return method.invoke(partition, arguments);
            } catch (InvocationTargetException e) {
              throw e.getCause();
            }
          });
    }
  }

  private double[] correlations(LocalNetworkPart part) {
    TrialInputs inputs = network.inputs(0);
    CorrelationMeter meter =
        new CorrelationMeter(io.entrain.config.RollingWindow.of(model.time()), SynapticCurrent.TOTAL, inputs.targets(), model.neurons());
    part.run(TrialKind.TRAINING, inputs, meter);
    return meter.correlations();
  }

  @Test
  void shouldGiveTheResultsOfProcessors() {
    LocalNetworkPart processors = OnProcessors.forTraining(model, 2);
    LocalNetworkPart device =
        LocalNetworkPart.forTraining(new Device(), model, List.of(new NeuronRange(0, model.neurons())), null);
    assertThat(correlations(device)).isEqualTo(correlations(processors)).doesNotContain(0);
    assertThat(WeightDigest.of(device.learned())).isEqualTo(WeightDigest.of(processors.learned()));
    assertThat(stepsSeen).isPositive();
  }

  @Test
  void shouldNameTheBackendsIfTheChosenOneDoesNotExist() {
    System.setProperty(Backend.PROPERTY, "abacus");
    assertThatThrownBy(Backend::selected)
        .isInstanceOf(ConfigException.class)
        .hasMessage("entrain.backend = abacus: must be one of cpu");
  }
}
