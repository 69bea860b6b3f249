package io.entrain.result.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.config.Parameter;
import io.entrain.fit.teacher.Teacher;
import io.entrain.result.Words;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.experiment.ExperimentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the paragraph for the methods section of a paper about a network that has learned a task. */
final class TaskMethods {
  private TaskMethods() {}

  /** Empty until the training is complete. */
  static Optional<String> of(StoredNetwork network, List<String> perturbations) {
    Path file = network.path().resolve(ExperimentFiles.TASK);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    JsonNode summary = ReportData.read(file);
    List<String> clauses = new ArrayList<>(training(network, summary));
    clauses.addAll(scoring(summary));
    if (!perturbations.isEmpty()) {
      clauses.add("we simulated these perturbations: " + perturbations.stream().distinct().collect(Collectors.joining("; ")));
      clauses.add("their times count from the start of the trial");
      clauses.add("their effects are differences between pairs of simulated trials with the same inputs and the same noise");
    }
    clauses.add("the network is one of many that could solve the task, and was not fitted to a recording");
    return Optional.of(MethodsParagraph.sentences(clauses));
  }

  private static List<String> training(StoredNetwork network, JsonNode summary) {
    JsonNode settings = summary.path("settings");
    String step = network.directory().loaded().parameters().stream().filter(each -> each.key().equals("dt")).map(Parameter::text)
        .findFirst().orElseThrow();
    return List.of(
        "we trained a recurrent network of %d leaky integrate-and-fire neurons on the task with Entrain %s, at a time step of %s"
            .formatted(settings.path("neurons").asInt(), String.join(" and ", network.provenance().versions()), step),
        "the task had %s, %s and %s, in steps of %d ms".formatted(
            Words.counted(settings.path("input_names").size(), "input"), Words.counted(settings.path("output_names").size(), "output"),
            Words.counted(summary.path("training_trials").asInt(), "training trial"), settings.path("step").asInt()),
        "inputs were coded by the rates of regularly firing input neurons",
        "a rate network of " + Teacher.UNITS + " units, with the transfer function, the synapses and the noise of the spiking neurons, was "
            + "trained by backpropagation through time with Adam, on the squared error of its outputs and a penalty on its mean rates",
        settings.path("dale").asBoolean()
            ? "its recurrent weights obeyed Dale's law, with three excitatory units for each inhibitory one"
            : "its weights could have either sign",
        "each unit was then replaced by a group of spiking neurons with its weights, which were not trained further",
        "the outputs were linear in the filtered spike trains of all neurons");
  }

  private static List<String> scoring(JsonNode summary) {
    List<String> clauses = new ArrayList<>();
    switch (summary.at("/settings/choice").asText()) {
      case "sign" -> clauses.add("the choice in a trial was the sign of the mean output while an output was asked");
      case "largest" -> clauses.add("the choice in a trial was the output with the largest mean while outputs were asked");
      default -> {}
    }
    String measures = (clauses.isEmpty() ? "" : "the share of right choices and ") + "the R\u00b2 of the outputs";
    int heldOut = summary.path("held_out_trials").asInt();
    clauses.add(
        "we report %s in single spiking trials %s, beside a network that was trained without recurrent synapses".formatted(
            measures, heldOut > 0 ? "with " + Words.counted(heldOut, "held-out input") : "with inputs that the network had learned"));
    return clauses;
  }
}
