import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.WeightDigest;
import io.entrain.network.NeuronRange;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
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
    TestedNetwork frozen = TestedNetwork.open(LocalExperiment.open(directory, Backend.processors()), null, 1, System.err::println);
    int tasks = experiment.tasks().size();
    List<Double> trialsMs = frozen.results(TrialBatch.of("benchmark", false, TRIALS / tasks, tasks), (_, trial) -> 1000 * trial.seconds());
    System.out.printf(Locale.ROOT, "trial with frozen weights: %.2f ms%n", lateMedian(trialsMs));
    for (String threads : List.of(args).subList(1, args.length)) {
      List<NeuronRange> partitions = new NeuronRange(0, experiment.model().neurons()).split(Integer.parseInt(threads));
      LocalNetworkPart network = LocalNetworkPart.forTraining(Backend.processors(), experiment.model(), partitions, null);
      double ms = lateMedian(loopsMs(experiment, network));
      System.out.printf(Locale.ROOT, "training loop, threads %s: %.1f ms, digest %x%n", threads, ms, WeightDigest.of(network.learned()));
    }
  }

  private static List<Double> loopsMs(Experiment experiment, LocalNetworkPart network) {
    TrialBatch batch = TrialBatch.of("benchmark", false, LOOPS, experiment.tasks().size());
    List<Double> timesMs = new ArrayList<>();
    for (int loop = 0; loop < LOOPS; loop++) {
      long begin = System.nanoTime();
      network.run(TrialKind.TRAINING, batch.inputs(experiment, loop), TrialObserver.NONE);
      timesMs.add((System.nanoTime() - begin) / 1e6);
    }
    return timesMs;
  }

  /** The median over the second half of the times. */
  private static double lateMedian(List<Double> times) {
    return Quantiles.of(times.stream().skip(times.size() / 2).mapToDouble(Double::doubleValue).toArray()).median();
  }
}
