package io.entrain.engine.simulation;

import io.entrain.config.CovarianceConfig;
import io.entrain.engine.learning.DoubleCovariance;
import io.entrain.engine.learning.DoubleCovarianceMatrix;
import io.entrain.engine.learning.DoubleGainSolver;
import io.entrain.engine.learning.DoubleHistorySolver;
import io.entrain.engine.learning.DoubleMixedCovariance;
import io.entrain.engine.learning.DoublePackedKernel;
import io.entrain.engine.learning.DoublePlasticSynapses;
import io.entrain.engine.learning.DoubleQuantizedCovariance;
import io.entrain.engine.learning.DoubleRowCovariance;
import io.entrain.engine.learning.FloatCovariance;
import io.entrain.engine.learning.FloatCovarianceMatrix;
import io.entrain.engine.learning.FloatGainSolver;
import io.entrain.engine.learning.FloatHistorySolver;
import io.entrain.engine.learning.FloatMixedCovariance;
import io.entrain.engine.learning.FloatPackedKernel;
import io.entrain.engine.learning.FloatPlasticSynapses;
import io.entrain.engine.learning.FloatQuantizedCovariance;
import io.entrain.engine.learning.FloatRowCovariance;
import io.entrain.engine.learning.GainState;
import io.entrain.engine.learning.InitialCovariance;
import io.entrain.engine.learning.InputPenalties;
import io.entrain.engine.learning.LaneLayout;
import io.entrain.engine.learning.NarrowedCovariance;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.learning.WidenedCovariance;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Creates the solver for each combination of the precisions of state and P, with the initial covariances P. */
final class GainSolvers {
  private GainSolvers() {}

  /** Creates the solver for a state in single precision. {@code shared}: the P of a neuron, in case it is stored as a square. */
  static FloatGainSolver floatSolver(NetworkModel model, FloatPlasticSynapses synapses, IntFunction<FloatCovarianceMatrix> shared) {
    LaneLayout layout = synapses.layout();
    return switch (model.numerics().covariance()) {
      case CovarianceConfig.FromHistory(int updates) -> new FloatHistorySolver(synapses, penalties(model), updates);
      case CovarianceConfig.Stored _ when model.numerics().byRows() ->
          initialised(model, layout, new FloatRowCovariance(synapses, (float) model.traceDecay()));
      case CovarianceConfig.Stored stored -> initialised(model, layout, switch (stored.format()) {
        case FLOAT32 -> FloatMixedCovariance.fastest(layout, shared);
        case FLOAT64 -> new WidenedCovariance(layout, new DoubleCovariance(layout, DoublePackedKernel.create()));
        case FLOAT16, INT32, INT16 -> new FloatQuantizedCovariance(layout, FloatPackedKernel.create(), stored);
      });
    };
  }

  /** Creates the solver for a state in double precision. */
  static DoubleGainSolver doubleSolver(NetworkModel model, DoublePlasticSynapses synapses, IntFunction<DoubleCovarianceMatrix> shared) {
    LaneLayout layout = synapses.layout();
    return switch (model.numerics().covariance()) {
      case CovarianceConfig.FromHistory(int updates) -> new DoubleHistorySolver(synapses, penalties(model), updates);
      case CovarianceConfig.Stored _ when model.numerics().byRows() ->
          initialised(model, layout, new DoubleRowCovariance(synapses, model.traceDecay()));
      case CovarianceConfig.Stored stored -> initialised(model, layout, switch (stored.format()) {
        case FLOAT32 -> new NarrowedCovariance(layout, new FloatCovariance(layout, FloatPackedKernel.create()));
        case FLOAT64 -> DoubleMixedCovariance.fastest(layout, shared);
        case FLOAT16, INT32, INT16 -> new DoubleQuantizedCovariance(layout, DoublePackedKernel.create(), stored);
      });
    };
  }

  /** Which neurons can share a covariance, or the gain that replaces it. */
  static Sharing sharing(NetworkModel model) {
    return Sharing.of(model.numerics().covariance(), penalties(model));
  }

  private static InputPenalties penalties(NetworkModel model) {
    return InputPenalties.of(model.learning(), model.feedForward());
  }

  private static <T extends GainState> T initialised(NetworkModel model, LaneLayout layout, T solver) {
    InitialCovariance initial = new InitialCovariance(penalties(model), model.changePenalty());
    double scale = ((CovarianceConfig.Stored) model.numerics().covariance()).scale();
    SynapseTable synapses = model.plasticSynapses();
    int from = layout.range().from();
    int[] needed =
        IntStream.range(0, layout.range().size()).filter(local -> layout.inDegree(local) > 0 && solver.needsInitialValue(local)).toArray();
    for (int first = 0; first < needed.length;) {
      int neuron = from + needed[first];
      double[] signs = signs(synapses, neuron);
      int end = first + 1;
      // Without a penalty on changes, P depends only on the signs of the weights, which most neurons have in common.
      while (end < needed.length && model.changePenalty() == null && Arrays.equals(signs, signs(synapses, from + needed[end]))) {
        end++;
      }
      double[] triangle = new double[signs.length * (signs.length + 1) / 2];
      initial.fill(Arrays.copyOfRange(synapses.partners(), synapses.begin(neuron), synapses.end(neuron)), signs, triangle);
      for (int i = 0; i < triangle.length; i++) {
        triangle[i] *= scale;
      }
      solver.setAll(Arrays.copyOfRange(needed, first, end), RealArray.copyOf(solver.precision(), triangle, triangle.length));
      first = end;
    }
    return solver;
  }

  private static double[] signs(SynapseTable synapses, int neuron) {
    int begin = synapses.begin(neuron);
    double[] signs = new double[synapses.end(neuron) - begin];
    for (int input = 0; input < signs.length; input++) {
      signs[input] = Math.signum(synapses.weights().get(begin + input));
    }
    return signs;
  }
}
