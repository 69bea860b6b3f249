package io.entrain.result.table;

import io.entrain.analysis.Agreement;
import io.entrain.analysis.GroupCurrents;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.analysis.PrincipalComponents;
import io.entrain.analysis.Selectivity;
import io.entrain.analysis.WeightSimilarity;
import io.entrain.attributes.NeuronRole;
import io.entrain.result.Attachment;
import io.entrain.result.CsvTable;
import io.entrain.training.metrics.RecordedUnits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The results of an analysis as CSV files. */
public final class AnalysisTables {
  private AnalysisTables() {}

  public static List<Attachment.OfTable> of(NetworkAnalysis analysis) {
    List<Attachment.OfTable> tables = new ArrayList<>();
    tables.add(Attachment.table("analysis-neurons", () -> neurons(analysis.neurons())));
    tables.add(Attachment.table("analysis-weights", () -> weights(analysis)));
    tables.add(Attachment.table("analysis-similarity", () -> similarity(analysis)));
    tables.add(Attachment.table("analysis-eigenvalues", () -> eigenvalues(analysis)));
    tables.add(Attachment.table("analysis-currents", () -> currents(analysis.currents())));
    if (!analysis.components().isEmpty()) {
      tables.add(Attachment.table("analysis-components", () -> components(analysis.components())));
    }
    if (!analysis.selectivity().isEmpty()) {
      tables.add(Attachment.table("analysis-selectivity", () -> selectivity(analysis.selectivity())));
    }
    return tables;
  }

  /** {@code names}: one for each network. */
  public static CsvTable agreement(List<Agreement> agreement, List<String> names) {
    CsvTable table = new CsvTable("correlation", "expected", "what", "first", "second");
    agreement.forEach(
        pair -> table.add(pair.correlation(), pair.expected(), pair.what(), names.get(pair.first()), names.get(pair.second())));
    return table;
  }

  private static CsvTable neurons(NetworkAnalysis.Neurons neurons) {
    CsvTable table =
        new CsvTable("neuron", "plastic_inputs", "excitation", "inhibition", "fixed_directions", "input_dimensions", "population");
    RecordedUnits units = RecordedUnits.of(neurons.inputs().length, neurons.hidden());
    for (int neuron = 0; neuron < units.allNeurons(); neuron++) {
      table.add(
          neuron + 1, neurons.inputs()[neuron], neurons.excitation()[neuron], neurons.inhibition()[neuron],
          neurons.fixedDirections()[neuron], neurons.inputDimensions()[neuron],
          units.isHidden(neuron) ? NeuronRole.HIDDEN : neurons.excitatory()[neuron] ? "excitatory" : "inhibitory");
    }
    return table;
  }

  private static CsvTable weights(NetworkAnalysis analysis) {
    CsvTable table = new CsvTable("percent", "excitatory", "inhibitory");
    double[] excitatory = analysis.weights().excitatory();
    double[] inhibitory = analysis.weights().inhibitory();
    for (int percent = 0; percent < Math.max(excitatory.length, inhibitory.length); percent++) {
      table.add(
          percent, excitatory.length == 0 ? Double.NaN : excitatory[percent], inhibitory.length == 0 ? Double.NaN : inhibitory[percent]);
    }
    return table;
  }

  private static CsvTable similarity(NetworkAnalysis analysis) {
    CsvTable table = new CsvTable("similarity", "weight", "weight_error", "chance_lower", "chance_upper", "from");
    Map<String, WeightSimilarity> measured = new LinkedHashMap<>();
    measured.put("excitatory", analysis.fromExcitatory());
    measured.put("inhibitory", analysis.fromInhibitory());
    measured.forEach((from, bins) -> {
      for (int bin = 0; bin < bins.weight().length; bin++) {
        table.add(
            bins.similarity()[bin], bins.weight()[bin], bins.error()[bin], bins.chance()[bin].lower(), bins.chance()[bin].upper(), from);
      }
    });
    return table;
  }

  private static CsvTable eigenvalues(NetworkAnalysis analysis) {
    CsvTable table = new CsvTable("real", "imaginary", "magnitude");
    analysis.eigenvalues().forEach(value -> table.add(value.real(), value.imaginary(), value.magnitude()));
    return table;
  }

  private static CsvTable currents(GroupCurrents currents) {
    CsvTable table = new CsvTable("task", "time_ms", "current", "onto", "from");
    for (int task = 0; task < currents.currents().length; task++) {
      for (int onto : currents.receiving()) {
        for (int from = 0; from < currents.groups().size(); from++) {
          double[] current = currents.currents()[task][onto][from];
          for (int row = 0; row < current.length; row++) {
            table.add(task + 1, (row + 1) * currents.rowMs(), current[row], currents.groups().get(onto), currents.groups().get(from));
          }
        }
      }
    }
    return table;
  }

  private static CsvTable selectivity(List<Selectivity> populations) {
    CsvTable table = new CsvTable("neuron", "rate_hz", "selectivity", "task", "population");
    for (Selectivity each : populations) {
      for (int i = 0; i < each.neurons().length; i++) {
        table.add(each.neurons()[i] + 1, each.ratesHz()[i], each.values()[i], each.preferredTasks()[i] + 1, each.population());
      }
    }
    return table;
  }

  private static CsvTable components(List<PrincipalComponents> populations) {
    CsvTable table = new CsvTable("task", "component", "time_ms", "score_hz", "variance_share", "correlation", "population");
    for (PrincipalComponents each : populations) {
      for (int k = 0; k < each.scores().length; k++) {
        for (int bin = 0; bin < each.timesMs().length; bin++) {
          table.add(
              each.task() + 1, k + 1, each.timesMs()[bin], each.scores()[k][bin], each.shares()[k], each.correlations()[k],
              each.population());
        }
      }
    }
    return table;
  }
}
