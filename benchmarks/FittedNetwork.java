import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.network.NeuronRange;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Measures a trial of a fitted network on one thread, and a training loop on each given number of threads, after warming up. After any call
 * of ./entrain, run it with the JDK that Entrain uses, and on processors with AVX-512 also with -XX:UseAVX=3:
 *
 * <pre>java @cli/compute.options -XX:+UseParallelGC -cp cli/target/quick/entrain.jar benchmarks/FittedNetwork.java DIR [THREADS...]</pre>
 */
final class FittedNetwork {
  private static final int TRIALS = 1600;
  private static final int LOOPS = 60;

  private FittedNetwork() {}

  public static void main(String[] args) {
    Path directory = Path.of(args[0]);
    Experiment experiment = Experiment.read(ExperimentDirectory.open(directory));
    LocalNetworkPart frozen = TestedNetwork.create(Backend.processors(), experiment.model());
    TestedNetwork.load(directory, experiment, null, frozen, System.err::println);
    System.out.printf(Locale.ROOT, "trial with frozen weights: %.2f ms%n", medianMs(experiment, frozen, TrialKind.TEST, TRIALS));
    for (String threads : List.of(args).subList(1, args.length)) {
      List<NeuronRange> partitions = new NeuronRange(0, experiment.model().neurons()).split(Integer.parseInt(threads));
      LocalNetworkPart network = LocalNetworkPart.forTraining(Backend.processors(), experiment.model(), partitions, null);
      double ms = medianMs(experiment, network, TrialKind.TRAINING, LOOPS);
      System.out.printf(Locale.ROOT, "training loop, threads %s: %.1f ms, digest %x%n", threads, ms, WeightDigest.of(network.learned()));
    }
  }

  /** The median over the second half of the trials. */
  private static double medianMs(Experiment experiment, LocalNetworkPart network, TrialKind kind, int trials) {
    TrialBatch batch = TrialBatch.of("benchmark", false, trials, experiment.tasks().size());
    double[] timesMs = new double[trials];
    for (int trial = 0; trial < trials; trial++) {
      long begin = System.nanoTime();
      network.run(kind, batch.inputs(experiment, trial), TrialObserver.NONE);
      timesMs[trial] = (System.nanoTime() - begin) / 1e6;
    }
    return Quantiles.of(Arrays.copyOfRange(timesMs, trials / 2, trials)).median();
  }
}
