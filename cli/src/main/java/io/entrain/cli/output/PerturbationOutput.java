package io.entrain.cli.output;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.WeightSign;
import io.entrain.files.SafeText;
import io.entrain.fit.method.FitMethod;
import io.entrain.job.PerturbJob;
import io.entrain.metrics.TestResults;
import io.entrain.perturbation.Effect;
import io.entrain.perturbation.Effect.PeriodEffect;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationResults.NeuronSet;
import io.entrain.perturbation.TaskEffects;
import io.entrain.perturbation.TaskPosition;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.recording.RecordedTrials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Prints what a perturbation changes in each condition. */
public final class PerturbationOutput {
  private static final int MAX_NAMES = 8;

  private static final String COLUMNS =
      "Neurons that are silenced or driven are not counted. BEYOND 3 S.E. is the share of neurons whose own rate changes clearly, SHAM "
          + "the share that seems to by chance. CONTROLS is that share if random sets are perturbed instead (--controls). A small "
          + "change of many neurons shows only in CHANGE OF RATE. TARGETS are the currents that the network has learned; the "
          + "correlation with them is that of single trials, and is low in a period in which they hardly change.";

  private PerturbationOutput() {}

  /**
   * Names the neurons that were silenced or driven, and the areas of the others; empty if there are none, or if they are feed-forward
   * neurons. Their kind is left out if it is only a name, as in a network that has learned recorded trials with free signs.
   */
  private static Optional<String> neurons(PerturbJob.Effect effect) {
    PerturbationResults results = effect.results();
    ExperimentConfig config = effect.config();
    AttributeTable attributes = effect.neurons();
    int allNeurons = results.networkNeurons();
    int[] neurons = results.perturbed().neurons();
    if (neurons.length == 0 || neurons[neurons.length - 1] >= allNeurons) {
      return Optional.empty();
    }
    List<Integer> perturbed = Arrays.stream(neurons).boxed().toList();
    StringBuilder text = new StringBuilder("perturbed neurons, counted from 1: ");
    text.append(SafeText.list(perturbed, MAX_NAMES, neuron -> String.valueOf(neuron + 1)));
    if ((effect.recorded().isEmpty() && !FitMethod.of(config).hasHiddenPopulation())
        || config.dynamics().learning().bounds().sign() == WeightSign.DALE) {
      long excitatory = Arrays.stream(neurons).filter(config.population()::isExcitatory).count();
      text.append(" (").append(excitatory).append(" excitatory, ").append(neurons.length - excitatory).append(" inhibitory)");
    }
    List<Integer> units = perturbed.stream().filter(neuron -> neuron < results.recordedNeurons()).toList();
    if (attributes.has(TestResults.ID) && !units.isEmpty()) {
      text.append("; your units ").append(SafeText.list(units, MAX_NAMES, neuron -> attributes.text(TestResults.ID, neuron)));
    }
    List<String> areas = IntStream.range(0, allNeurons).filter(neuron -> Arrays.binarySearch(neurons, neuron) < 0)
        .mapToObj(neuron -> attributes.textOr(TestResults.AREA, neuron, "")).filter(area -> !area.isEmpty()).distinct().sorted().toList();
    return Optional.of(text + (areas.isEmpty() ? "" : "; the others are in " + SafeText.list(areas, MAX_NAMES, area -> area)));
  }

  static void printMeasures(PerturbJob.Effect effect, Screen screen) {
    PerturbationResults results = effect.results();
    Optional<RecordedTrials> recorded = effect.recorded();
    screen.line("");
    for (int task = 0; task < results.tasks().size(); task++) {
      TaskEffects effects = results.tasks().get(task);
      List<String> conditions = recorded.map(RecordedTrials::conditions).orElse(List.of());
      if (task < conditions.size() && !conditions.get(task).isEmpty()) {
        screen.line("task #" + (task + 1) + ": " + conditions.get(task));
      }
      table(task, effects).lines().forEach(screen::line);
      if (!Double.isNaN(effects.halfTimeMs())) {
        screen.line(
            "half of the effect is gone " + (Double.isInfinite(effects.halfTimeMs())
                ? "only after the trial"
                : String.format(Locale.ROOT, "after %.0f ms", effects.halfTimeMs())));
      }
      if (results.tasks().size() > 1) {
        positions(task, effects.perturbation().position()).forEach(screen::line);
      }
      if (effects.perturbation().events() > 0) {
        screen.line(
            "not included: " + effects.perturbation().events() + " pairs with a population event, in which the rate changed by "
                + hz(effects.perturbation().eventChangeHz()));
      }
    }
    neurons(effect).ifPresent(screen::text);
    screen.text(COLUMNS);
  }

  static String changed(PerturbationResults results) {
    if (results.choice().change() instanceof InputChange) {
      return "other inputs";
    }
    NeuronSet neurons = results.perturbed();
    int all = results.networkNeurons();
    long hidden = Arrays.stream(neurons.neurons()).filter(neuron -> neuron >= results.recordedNeurons() && neuron < all).count();
    boolean mixed = hidden > 0 && hidden < neurons.neurons().length;
    double rateHz = neurons.rateHz();
    return results.synapses() > 0
        ? results.synapses() + " synapses"
        : neurons.neurons().length + " neurons" + (hidden > 0 ? ", " + hidden + " of them hidden" : "")
            + (Double.isNaN(rateHz) ? "" : String.format(Locale.ROOT, " (mean rate %.2f Hz%s)", rateHz, mixed ? " without these" : ""));
  }

  private static TextTable table(int task, TaskEffects effects) {
    String neurons = effects.perturbation().neurons() + " NEURONS";
    TextTable table =
        new TextTable(
            "TASK #" + (task + 1), "CHANGE OF RATE (" + neurons + ")", "BEYOND 3 S.E.", "SHAM", "CONTROLS", "CORRELATION WITH TARGETS");
    for (Period period : Period.values()) {
      PeriodEffect effect = effects.perturbation().in(period);
      if (!Double.isNaN(effect.changeHz().mean())) {
        table.add(
            period.name().toLowerCase(Locale.ROOT), hz(effect.changeHz()), percent(effect.beyond()),
            percent(effects.sham().in(period).beyond()), controls(effects.controls(), period),
            String.format(Locale.ROOT, "%.3f -> %.3f", effect.correlationAlone().mean(), effect.correlationChanged().mean()));
      }
    }
    return table;
  }

  /** How far the activity moves towards another task. */
  private static List<String> positions(int task, TaskPosition position) {
    List<String> lines = new ArrayList<>();
    String periods = Stream.of(Period.values()).filter(period -> !Double.isNaN(position.in(period).mean()))
        .map(
            period -> period.name().toLowerCase(Locale.ROOT) + " "
                + RunText.withError("%.2f", position.in(period).mean(), position.in(period).error()))
        .collect(Collectors.joining(", "));
    if (position.other() >= 0 && !periods.isEmpty()) {
      lines.add("between task #%d (0) and task #%d (1): %s".formatted(position.other() + 1, task + 1, periods));
    } else {
      lines.add("between the tasks: not known, because their activity does not differ more than by chance; more trials (-n) may show it");
    }
    if (!Double.isNaN(position.nearerChanged())) {
      lines.add(
          "%s of the trials end nearer to another task, %s without the perturbation"
              .formatted(percent(position.nearerChanged()), percent(position.nearerAlone())));
    } else if (!periods.isEmpty()) {
      lines.add("near which task the trials end is not known: the tasks do not differ enough at their end");
    }
    return lines;
  }

  private static String controls(List<Effect> controls, Period period) {
    DoubleSummaryStatistics shares = controls.stream().mapToDouble(control -> control.in(period).beyond()).summaryStatistics();
    return controls.isEmpty()
        ? "-"
        : percent(shares.getAverage()) + " (" + percent(shares.getMin()) + " to " + percent(shares.getMax()) + ")";
  }

  private static String percent(double share) {
    return RunText.number("%.1f %%", 100 * share);
  }

  private static String hz(Estimate rate) {
    return RunText.withError("%+.3f", rate.mean(), rate.error()) + " Hz";
  }
}
