package io.entrain.job.learning;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.fit.teacher.CopiedWeights;
import io.entrain.fit.teacher.Recurrence;
import io.entrain.fit.teacher.TeacherDesign;
import io.entrain.job.Reporter;
import io.entrain.network.SynapseTable;
import io.entrain.training.TestRunner;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.FiringRate;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutScore;
import io.entrain.training.readout.ReadoutWeights;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A spiking network with the weights of a teacher, in memory. Its trials take the scored inputs in turn. */
record TaskNetwork(CopiedWeights weights, Experiment experiment, Readout readout) {
  /** The outputs of each scored trial, {@code [step][channel]}, and their score. */
  record Scored(List<float[][]> outputs, TaskScore score) {}

  private record Trial(float[][] outputs, int spikes) {}

  /** The parameter file. */
  static String parameters(TaskSettings settings, SignalCode code) {
    TeacherDesign design = settings.design();
    return ConfigTemplate.TASK.text(
        Map.of(
            "seed", String.valueOf(settings.seed()), "neurons", String.valueOf(settings.neurons()),
            "excitatory", settings.dale() ? "\"ceil(3*Ncells/4)\"" : "\"Ncells\"", "sign", settings.dale() ? "dale" : "free",
            "decay", Math.round(design.tauMs()) + " ms", "lead", Math.round(design.leadInMs()) + " ms", "step", settings.step() + " ms",
            "steps", String.valueOf(code.layout().timing().rows()), "count", String.valueOf(code.size() + 1)));
  }

  static TaskNetwork of(ExperimentDirectory directory, TaskTables tables, TaskData data, TeacherDesign design, CopiedWeights weights) {
    ExperimentConfig config = directory.loaded().experiment();
    int neurons = weights.neurons();
    int inputs = weights.inputs() + 1;
    int senders = design.recurrence() == Recurrence.NONE ? 0 : neurons;
    int[] sources = IntStream.concat(IntStream.range(neurons, neurons + inputs), IntStream.range(0, senders)).toArray();
    SynapseTable synapses = SynapseTable.fromSources(sources, neurons, config.numerics().state());
    for (int neuron = 0; neuron < neurons; neuron++) {
      for (int source = 0; source < sources.length; source++) {
        double weight = source < inputs ? weights.input(neuron, source) : weights.recurrent(neuron, source - inputs);
        synapses.weights().set(synapses.begin(neuron) + source, weight);
      }
    }
    double[][] ofNeurons = IntStream.range(0, neurons)
        .mapToObj(neuron -> Vectors.of(weights.outputs(), output -> weights.readout(output, neuron))).toArray(double[][]::new);
    Readout readout = new Readout(
        "outputs", data.outputNames(), Vectors.of(data.wanted().steps(), step -> (step + 1) * config.time().learnEveryMs()),
        new ReadoutWeights.Traces(design.tauMs(), ofNeurons, Vectors.of(weights.outputs(), weights::constant)), data.choice(), List.of(),
        List.of());
    return new TaskNetwork(
        weights, Experiment.of(config, ConstantsFactory.of(config, directory.plugins()), null, synapses, null, List.of(tables)), readout);
  }

  /** Simulates one trial for each of these wanted outputs, with the noise of a test without a seed. */
  Scored score(ExperimentDirectory directory, List<float[][]> wanted, String phase, Reporter reporter) {
    TimeConfig time = experiment.config().time();
    List<Trial> trials = reporter.context().onHardware(directory, wanted.size(), hardware -> {
      TestedNetwork network = TestedNetwork.ofPart(hardware, experiment, reporter.context().parallelism());
      List<Trial> done = new ArrayList<>();
      try {
        network.run(TrialBatch.of(TestRunner.STREAM, false, wanted.size(), 1), (_, trial) -> {
          SimulatedSpikes spikes = trial.spikes();
          return new Trial(readout.outputs(spikes, time), spikes.size() - spikes.firstAfter(time.stimOffStep()));
        }, (trial, index) -> {
          done.add(trial);
          reporter.advanced(phase, index + 1, wanted.size());
        });
      } finally {
        network.release();
      }
      return done;
    });
    List<float[][]> outputs = trials.stream().map(Trial::outputs).toList();
    long spikes = trials.stream().mapToLong(Trial::spikes).sum();
    double rateHz = FiringRate.hz(spikes, weights.neurons(), time.dtMs(), time.steps() - time.stimOffStep()) / trials.size();
    return new Scored(outputs, TaskScore.of(ReadoutScore.of(readout, outputs, wanted), rateHz));
  }
}
