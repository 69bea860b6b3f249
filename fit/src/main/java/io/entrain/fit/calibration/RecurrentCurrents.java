package io.entrain.fit.calibration;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.fit.data.RateTable;
import io.entrain.network.SynapseTable;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * The mean currents that recurrent synapses carry if the neurons of a network fire at given rates. All results are at the ends of the bins,
 * {@code [condition][bin]}.
 *
 * <pre>tau dr_j/dt = -r_j + rate_j(t);  u_i = sum_j w_ij r_j</pre>
 */
final class RecurrentCurrents {
  /** The mean spike trace r of each neuron, 1/ms. */
  private final List<double[][]> traces;

  /** {@code afterMs}: the time of the rates after the centres of their bins. */
  RecurrentCurrents(NetworkModel model, RateTable rates, double afterMs) {
    traces = Parallel.map(model.neurons(), neuron -> meanTrace(model, neuron, rates, afterMs));
  }

  /** Before the first bin, the neuron has rested at the rate of that bin. */
  private static double[][] meanTrace(NetworkModel model, int neuron, RateTable rates, double afterMs) {
    int bins = rates.bins();
    double binMs = model.time().learnEveryMs();
    double decay = StrictMath.exp(-binMs / model.constants().synapses().tauPlasMs()[neuron]);
    double[][] trace = new double[rates.conditions()][bins];
    for (int condition = 0; condition < trace.length; condition++) {
      double filteredHz = rates.hz(condition, 0, neuron);
      for (int bin = 0; bin < bins; bin++) {
        double centre = Math.clamp(bin - afterMs / binMs, 0, bins - 1);
        int before = (int) centre;
        double beforeHz = rates.hz(condition, before, neuron);
        double afterHz = rates.hz(condition, Math.min(before + 1, bins - 1), neuron);
        double centreHz = beforeHz + (centre - before) * (afterHz - beforeHz);
        filteredHz = decay * filteredHz + (1 - decay) * centreHz;
        trace[condition][bin] = filteredHz / 1000;
      }
    }
    return trace;
  }

  /** The trace r of a neuron; not copied. */
  double[][] trace(int neuron) {
    return traces.get(neuron);
  }

  /** The current u onto a neuron. */
  double[][] onto(int neuron, SynapseTable plastic) {
    return onto(neuron, plastic, plastic.weights()::get);
  }

  /** The current u onto a neuron if its recurrent synapses had other weights. */
  double[][] onto(int neuron, SynapseTable plastic, IntToDoubleFunction weightOfSynapse) {
    double[][] current = new double[trace(0).length][trace(0)[0].length];
    for (int synapse = plastic.begin(neuron); synapse < plastic.end(neuron); synapse++) {
      int source = plastic.partners()[synapse];
      double weight = source < traces.size() ? weightOfSynapse.applyAsDouble(synapse) : 0;
      if (weight != 0) {
        for (int condition = 0; condition < current.length; condition++) {
          Vectors.addScaled(current[condition], trace(source)[condition], weight);
        }
      }
    }
    return current;
  }
}
