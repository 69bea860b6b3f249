package io.entrain.fit.teacher;

import static io.entrain.fit.teacher.SmallTasks.CELL;
import static io.entrain.fit.teacher.SmallTasks.side;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.VectorSupport;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("a test chooses the kernels of the JVM")
class TeacherTest {
  private static final int LENGTH_MS = 200;
  private static final TeacherDesign BRIEF = TeacherDesign.of(1, 128, Recurrence.FREE).withBatches(2);

  private static CopiedWeights train(TeacherDesign design, double stepMs, int outputs, SmallTasks.Formula wanted) {
    Loss loss = new SquaredError(SmallTasks.series(outputs, stepMs, LENGTH_MS, wanted));
    return Teacher.train(design, CELL, SmallTasks.cues(stepMs, LENGTH_MS), loss, ProgressListener.NONE);
  }

  private static CopiedWeights train(TeacherDesign design) {
    return train(design, 10, 1, (trial, timeMs, _) -> timeMs > 100 ? side(trial) : Double.NaN);
  }

  private static double[] recurrent(CopiedWeights weights) {
    return Vectors.of(weights.neurons() * weights.neurons(), i -> weights.recurrent(i % weights.neurons(), i / weights.neurons()));
  }

  /** An output at the end of a trial, from the mean rates of neurons with the copied weights, in the units of the engine. */
  private static double finalOutput(CopiedWeights weights, int trial, int output) {
    double stepMs = 5;
    double gained = 1 - StrictMath.exp(-stepMs / 100);
    double[] traces = new double[weights.neurons()];
    double cue = 0;
    double tonic = 0;
    for (double timeMs = -100; timeMs < LENGTH_MS; timeMs += stepMs) {
      double[] before = traces.clone();
      for (int neuron = 0; neuron < traces.length; neuron++) {
        double current = weights.input(neuron, trial % 2) * cue + weights.tonic(neuron) * tonic;
        for (int source = 0; source < traces.length; source++) {
          current += weights.recurrent(neuron, source) * before[source];
        }
        traces[neuron] += gained * (CELL.rate(current) / 1000 - traces[neuron]);
      }
      cue += gained * ((timeMs < 50 ? 1 : 0) - cue);
      tonic += gained * (Teacher.TONIC_HZ / 1000 - tonic);
    }
    return weights.constant(output) + Vectors.dot(traces, Vectors.of(traces.length, neuron -> weights.readout(output, neuron)));
  }

  @ParameterizedTest
  @CsvSource({"FREE, 10, 200", "DALE, 2, 64", "NONE, 50, 40"})
  void shouldGiveOutputsOfAnySizeInTheUnitsOfTheEngine(Recurrence recurrence, double stepMs, int neurons) {
    double[] offsets = {5000, 0, 7, 0};
    double[] sizes = {100, 1e-6, 0, Double.NaN};

    CopiedWeights weights = train(
        TeacherDesign.of(1, neurons, recurrence).withBatches(100), stepMs, 4,
        (trial, timeMs, output) -> timeMs > 150 ? offsets[output] + sizes[output] * side(trial) : Double.NaN);

    for (int trial = 0; trial < 2; trial++) {
      for (int output = 0; output < 2; output++) {
        assertThat((finalOutput(weights, trial, output) - offsets[output]) / sizes[output]).isCloseTo(side(trial), within(0.2));
      }
      assertThat(finalOutput(weights, trial, 2)).as("constant").isEqualTo(7);
      assertThat(finalOutput(weights, trial, 3)).as("never asked").isZero();
    }
  }

  @Test
  void shouldHaveTheSameBitsOnAnyNumberOfThreadsAndWithoutVectors() {
    double[] expected = recurrent(Parallel.withThreads(1, () -> train(BRIEF)));

    assertThat(recurrent(Parallel.withThreads(2, () -> train(BRIEF)))).isEqualTo(expected);
    assertThat(recurrent(Parallel.withThreads(3, () -> train(BRIEF)))).isEqualTo(expected);
    String before = System.getProperty(VectorSupport.KERNELS_PROPERTY, "");
    System.setProperty(VectorSupport.KERNELS_PROPERTY, "scalar");
    try {
      assertThat(recurrent(train(BRIEF))).isEqualTo(expected);
    } finally {
      System.setProperty(VectorSupport.KERNELS_PROPERTY, before);
    }
    assertThat(recurrent(train(TeacherDesign.of(2, 128, Recurrence.FREE).withBatches(2)))).isNotEqualTo(expected);
  }

  @Test
  void shouldKeepDalesLaw() {
    CopiedWeights weights = train(TeacherDesign.of(1, 100, Recurrence.DALE).withBatches(20));

    double[] bySource = recurrent(weights);
    assertThat(IntStream.range(0, bySource.length)).allMatch(i -> i < 7500 ? bySource[i] >= 0 : bySource[i] <= 0);
  }

  @Test
  void shouldHaveNoRecurrentWeightsInTheControl() {
    assertThat(recurrent(train(TeacherDesign.of(1, 64, Recurrence.NONE).withBatches(5)))).containsOnly(0);
  }

  @Test
  void shouldGiveNoWeightToAnInputThatNeverVaries() {
    StepSeries inputs = SmallTasks.series(3, 10, LENGTH_MS, (trial, _, input) -> input == 2 ? 500 * (trial % 2) : 300 * input);
    Loss loss = new SquaredError(SmallTasks.series(1, 10, LENGTH_MS, (trial, _, _) -> side(trial)));

    CopiedWeights weights = Teacher.train(BRIEF, CELL, inputs, loss, ProgressListener.NONE);

    assertThat(Math.abs(weights.input(0, 0)) + Math.abs(weights.input(0, 1))).isZero();
    assertThat(weights.input(0, 2)).isFinite().isNotZero();
  }

  @ParameterizedTest
  @CsvSource({"1e3, 3, far worse than constant", "1e38, 15, no longer finite"})
  void shouldSayThatATrainingHasDiverged(double learningRate, int batches, String symptom) {
    TeacherDesign design = new TeacherDesign(1, 128, Recurrence.FREE, batches, BRIEF.tauMs(), BRIEF.leadInMs(), 0, learningRate);
    assertThatThrownBy(() -> train(design)).isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("the training diverged", symptom);
  }

  @Test
  void shouldRefuseOutputsThatAskNothingOrHaveOtherSteps() {
    Loss longer = new SquaredError(SmallTasks.series(1, 10, 300, (trial, _, _) -> trial));

    assertThatThrownBy(() -> train(BRIEF, 10, 1, (_, _, _) -> Double.NaN)).hasMessageContaining("all wanted outputs are NaN");
    assertThatThrownBy(() -> new Teacher(BRIEF, CELL, SmallTasks.cues(10, LENGTH_MS), longer)).hasMessageContaining("the same steps");
  }

  @Test
  void shouldEndWhenItsListenerThrows() {
    Loss loss = new SquaredError(SmallTasks.series(1, 10, LENGTH_MS, (trial, _, _) -> trial));
    ProgressListener cancelling = (_, _, _) -> {
      throw new CancellationException();
    };

    assertThatThrownBy(() -> Teacher.train(BRIEF, CELL, SmallTasks.cues(10, LENGTH_MS), loss, cancelling))
        .isInstanceOf(CancellationException.class);
  }
}
