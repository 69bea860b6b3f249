package io.entrain.job.learning;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.fit.teacher.CopiedWeights;
import io.entrain.fit.teacher.Recurrence;
import io.entrain.fit.teacher.TeacherDesign;
import io.entrain.network.SynapseTable;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TestRunner;
import io.entrain.training.TestedNetwork;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.FiringRate;
import io.entrain.training.readout.OutputRecorder;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutFile;
import io.entrain.training.readout.ReadoutPlan;
import io.entrain.training.readout.ReadoutTrials;
import io.entrain.training.readout.ReadoutWeights;
import io.entrain.training.readout.WantedOutputs;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A spiking network with the weights of a teacher, in memory. Its trials take the scored inputs in turn. */
record TaskNetwork(CopiedWeights weights, Experiment experiment, ReadoutFile readout) {
  /** A network with its scored trials. */
  record Scored(TaskNetwork network, OutputRecorder recorder, TaskScore score) {
    /** The outputs of each trial, {@code [step][channel]}. */
    List<float[][]> outputs() {
      ReadoutTrials all = recorder.trials();
      return all.trials().stream().map(all::outputs).toList();
    }
  }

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
        weights, Experiment.of(config, ConstantsFactory.of(config, directory.plugins()), null, synapses, null, List.of(tables)),
        new ReadoutFile(readout, new WantedOutputs(List.of(data.scoredOutputs()))));
  }

  /** Simulates one trial for each stored input, with the noise of a test without a seed. */
  Scored score(LocalExperiment hardware, int threads, ProgressListener progress) {
    TimeConfig time = experiment.config().time();
    int[] spikes = new int[readout.wanted().ofTasks().getFirst().size()];
    OutputRecorder recorder = new OutputRecorder(ReadoutPlan.of(readout));
    TestedNetwork network = TestedNetwork.ofPart(hardware, experiment, threads);
    try {
      network.run(TrialBatch.of(TestRunner.STREAM, false, spikes.length, 1), (index, trial) -> {
        recorder.add(experiment, 0, index, trial.spikes());
        return trial.spikes().size() - trial.spikes().firstAfter(time.stimOffStep());
      }, (count, index) -> {
        spikes[index] = count;
        progress.advanced("trials", index + 1, spikes.length);
      });
    } finally {
      network.release();
    }
    long all = IntStream.of(spikes).asLongStream().sum();
    double rateHz = FiringRate.hz(all, weights.neurons(), time.dtMs(), time.steps() - time.stimOffStep()) / spikes.length;
    return new Scored(this, recorder, TaskScore.of(recorder.trials().score().orElseThrow(), rateHz));
  }
}
