package io.entrain.config.loading;

import io.entrain.config.Formula;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Follows the lines of a step, to find the variables that decide whether a cell is above its threshold. */
final class StepDependencies {
  /** For each variable that a line has assigned, those from whose values before the step it follows. */
  private final Map<Integer, BitSet> sources = new HashMap<>();

  void assign(int variable, Formula value) {
    BitSet all = new BitSet();
    variablesOf(value).stream().forEach(read -> all.or(sourcesOf(read)));
    sources.put(variable, all);
  }

  /**
   * The variables that a formula reads after the step. One that does not follow from its own earlier value also stands for its sources, as
   * {@code gap} does after {@code gap = v - theta}.
   */
  BitSet readBy(Formula formula) {
    BitSet all = variablesOf(formula);
    variablesOf(formula).stream().filter(read -> !sourcesOf(read).get(read)).forEach(read -> all.or(sourcesOf(read)));
    return all;
  }

  private BitSet sourcesOf(int variable) {
    return sources.getOrDefault(variable, variablesOf(new Formula.Variable(variable)));
  }

  private static BitSet variablesOf(Formula formula) {
    BitSet variables = new BitSet();
    switch (formula) {
      case Formula.Constant _ -> {}
      case Formula.Variable(int index) -> variables.set(index);
      case Formula.Applied applied -> {
        variables.or(variablesOf(applied.left()));
        variables.or(variablesOf(applied.right()));
      }
    }
    return variables;
  }
}
