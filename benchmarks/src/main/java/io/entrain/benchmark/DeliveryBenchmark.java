package io.entrain.benchmark;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.synapse.FloatStaticSynapses;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures the delivery of the spikes of one step through the static synapses onto half of a network of 4096 neurons with 410 synapses
 * each.
 */
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class DeliveryBenchmark extends KernelBenchmark {
  private static final int NEURONS = 4096;
  private static final int OUT_DEGREE = 410;
  private static final int LISTS = 997;
  private static final int SPIKES = 2;

  /** Whether all synapses between two populations have the same weight; otherwise each synapse has its own. */
  @Param({"true", "false"})
  public boolean equalWeights;

  private FloatStaticSynapses synapses;
  private FloatSynapticCurrents currents;
  private SpikeList[] spikes;
  private int next;

  @Setup
  public void fill() {
    Random random = new Random(1);
    int[] offsets = new int[NEURONS + 1];
    Arrays.setAll(offsets, i -> i * OUT_DEGREE);
    int[] partners = IntStream.range(0, NEURONS).flatMap(_ -> random.ints(0, NEURONS).distinct().limit(OUT_DEGREE)).toArray();
    float[] weights = new float[partners.length];
    for (int i = 0; i < weights.length; i++) {
      int sign = i / OUT_DEGREE < NEURONS / 2 ? 1 : -1;
      weights[i] = sign * (equalWeights ? partners[i] < NEURONS / 2 ? 1.5f : 0.5f : random.nextFloat(1, 2));
    }
    NeuronRange all = new NeuronRange(0, NEURONS);
    NeuronRange half = new NeuronRange(0, NEURONS / 2);
    synapses = new FloatStaticSynapses(new SynapseTable(all, offsets, partners, new RealArray.Float32(weights)), half);
    double[] ones = new double[NEURONS];
    Arrays.fill(ones, 1);
    currents = new FloatSynapticCurrents(new SynapseConstants(0.1, 1, 3, 3, ones, ones), half, false);
    spikes = new SpikeList[LISTS];
    for (int list = 0; list < LISTS; list++) {
      spikes[list] = new SpikeList(SPIKES);
      random.ints(SPIKES, 0, NEURONS).sorted().forEach(spikes[list]::add);
    }
  }

  @Benchmark
  public float[] deliver() {
    currents.prefetched = synapses.prefetch(spikes[next]);
    synapses.deliver(spikes[next], currents, 0);
    next = (next + 1) % LISTS;
    return currents.inE[0];
  }
}
