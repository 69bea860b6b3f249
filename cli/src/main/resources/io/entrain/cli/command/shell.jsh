import io.entrain.*;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.stream.*;

Entrain network = io.entrain.cli.command.ShellSession.network();

String param(String name) { return network.parameter(name); }
Entrain.InitialRates init() { return network.init(); }
Entrain.InitialRates init(InitOptions options) { return network.init(options); }
LearningCurve train(int loops) { return network.train(TrainOptions.loops(loops)); }
LearningCurve train(TrainOptions options) { return network.train(options); }
TestTrials test(int trials) { return network.test(TestOptions.trials(trials)); }
TestTrials test(TestOptions options) { return network.test(options); }
List<Path> plot(int... neurons) { return network.plot("pdf", neurons); }
void help() {
  System.out.println("""
      param("dt")          a parameter; edit entrain.conf and restart to change it
      init()               create the network; init(InitOptions.rates(Path.of("rates.h5"))) learns recorded rates
      train(100)           train for 100 loops; train(TrainOptions.loops(100).restore("latest")) continues
      test(100)            simulate 100 trials without learning
      plot(0, 4, 8)        draw these neurons, counted from 0; plot() draws all tested neurons
      network              the experiment: network.weights(), .covariance(0), .targets(), .learningCurve(), .lastTest()
      /help /history /exit commands of the shell itself; the tabulator key completes names""");
}

System.out.println("Experiment " + network + ". help() shows the functions.");
