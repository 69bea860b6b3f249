package io.entrain.training.verify;

import io.entrain.config.ConfigException;
import io.entrain.input.RicciardiTransfer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the trials of a case, or evaluates its functions, and compares each result with the expected one. */
final class CaseRunner {
  /** Voltages and currents of the first steps of loop 1; they are at the root of {@code /expected}. */
  private static final List<String> TRACES = List.of("v_trace", "u_trace");

  private final CaseFile file;
  private final ComparisonRules rules;
  private final Verdict verdict;

  CaseRunner(CaseFile file, ComparisonRules rules, Verdict verdict) {
    this.file = file;
    this.rules = rules;
    this.verdict = verdict;
  }

  void train(CaseSimulation simulation, int loops) {
    CaseSection.requireGroups(file, IntStream.rangeClosed(1, loops).mapToObj(loop -> "loop" + loop).toList());
    WeightSpread weightSpread = WeightSpread.beside(file.path());
    Map<String, CaseArray> root = CaseSection.root(file, "root").datasets();
    Map<String, CaseArray> covariance = pick(root, false);
    rules.compare(new CaseSection("covariance", covariance, WeightSpread.DEFAULT), simulation.initialCovariance(), verdict);
    for (int loop = 1; loop <= loops; loop++) {
      Map<String, CaseArray> traces = loop == 1 ? pick(root, true) : Map.of();
      CaseSection section = CaseSection.group(file, "loop" + loop, traces, weightSpread.ofLoop(loop));
      CaseOutcome outcome = simulation.trainingLoop(loop);
      boolean same = rules.compare(section, outcome, verdict);
      if (!same && loop < loops) {
        restoreFromFile(simulation, section, outcome);
      }
    }
  }

  /** Runs test trials of each task. */
  void test(CaseSimulation simulation, int trials, int tasks) {
    List<String> labels =
        IntStream.range(0, trials * tasks).mapToObj(index -> "trial" + index / tasks + "_task" + index % tasks).toList();
    CaseSection.requireGroups(file, labels);
    for (int index = 0; index < labels.size(); index++) {
      CaseSection section = CaseSection.group(file, labels.get(index), Map.of(), WeightSpread.DEFAULT);
      rules.compare(section, simulation.testTrial(index / tasks, index % tasks), verdict);
    }
  }

  void initialPass(CaseSimulation simulation) {
    CaseSection.requireGroups(file, List.of());
    rules.compare(CaseSection.root(file, "initial pass"), simulation.initialPass(), verdict);
  }

  /** Evaluates Ricciardi's transfer function and its inverse. */
  void transfer() {
    CaseSection.requireGroups(file, List.of());
    CaseSection expected = CaseSection.root(file, "transfer");
    CaseOutcome outcome = new CaseOutcome();
    if (file.has("input/x")) {
      outcome.with("f", map("input/x", RicciardiTransfer::f)).with("g", map("input/x", RicciardiTransfer::g));
    }
    for (int set = 0; file.has("input/params" + set); set++) {
      String dataset = "input/params" + set;
      double[] values = file.finite(dataset, 4);
      try {
        RicciardiTransfer transfer = new RicciardiTransfer(values[0], values[1], values[2], values[3]);
        outcome.with("rate" + set, map("input/mu" + set, transfer::rate)).with("utarg" + set, map("input/psth", transfer::meanInput));
      } catch (ConfigException e) {
        throw new ConfigException(dataset + ": " + e.getMessage(), e);
      }
    }
    rules.compare(expected, outcome, verdict);
  }

  /**
   * Lets the next loop start from the weights and P of the file. If the spikes of a loop differ, so do its weights, and the margin of the
   * next loop would not apply to them.
   */
  private void restoreFromFile(CaseSimulation simulation, CaseSection section, CaseOutcome outcome) {
    CaseOutcome learned = new CaseOutcome();
    for (String name : List.of(CaseSection.WEIGHTS, CaseSection.FEED_FORWARD_WEIGHTS, CaseSection.COVARIANCE)) {
      CaseArray given = section.datasets().get(name);
      if (outcome.has(name) && given != null && given.values().length == outcome.array(name).length) {
        learned.with(name, given.values());
      } else if (outcome.has(name) || !name.equals(CaseSection.FEED_FORWARD_WEIGHTS)) {
        return;
      }
    }
    simulation.startFrom(learned);
    verdict.note(section.label() + ": the next loop starts from the weights and P of the file");
  }

  /** Returns the traces or, if {@code traces} is false, all other datasets. */
  private static Map<String, CaseArray> pick(Map<String, CaseArray> root, boolean traces) {
    return root.entrySet().stream()
        .filter(entry -> TRACES.contains(entry.getKey()) == traces)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private double[] map(String dataset, DoubleUnaryOperator function) {
    return Arrays.stream(file.array(dataset).values()).map(function).toArray();
  }
}
