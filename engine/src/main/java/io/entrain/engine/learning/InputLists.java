package io.entrain.engine.learning;

import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the neurons of a range that have the same plastic inputs in the same order. P follows from the spike traces of the inputs and from
 * its initial value, not from weights and errors, so these neurons have the same P at all times.
 */
public final class InputLists {
  /** As {@link #listOfNeuron()}. */
  final int[] listOfNeuron;

  /** Number of neurons of each list. */
  final int[] members;

  /** For each list, the index in the range of its first neuron. */
  final int[] firstNeuron;

  /** Compares the neurons of {@code range}; {@code table} must have a row for each of them. */
  public InputLists(SynapseTable table, NeuronRange range, Sharing sharing) {
    listOfNeuron = new int[range.size()];
    int[] counts = new int[range.size()];
    int[] first = new int[range.size()];
    Map<Key, Integer> known = new HashMap<>();
    int lists = 0;
    for (int i = 0; i < range.size(); i++) {
      int neuron = range.from() + i;
      if (table.end(neuron) == table.begin(neuron)) {
        listOfNeuron[i] = -1;
        continue;
      }
      Integer list = !sharing.possible() ? null : known.putIfAbsent(new Key(table, sharing, neuron), lists);
      if (list == null) {
        first[lists] = i;
        list = lists++;
      }
      listOfNeuron[i] = list;
      counts[list]++;
    }
    members = Arrays.copyOf(counts, lists);
    firstNeuron = Arrays.copyOf(first, lists);
  }

  /** Whether several neurons have the same list. */
  public boolean isShared() {
    return Arrays.stream(members).anyMatch(count -> count > 1);
  }

  /** Number of different lists. */
  public int count() {
    return members.length;
  }

  /** Index in the range of the first neuron with a list. */
  public int firstNeuron(int list) {
    return firstNeuron[list];
  }

  /** List of each neuron of the range; -1 for neurons without plastic inputs. Lists are numbered from 0, by their first neuron. */
  public int[] listOfNeuron() {
    return listOfNeuron.clone();
  }

  /** The inputs of a neuron. Two neurons of one table have equal keys if they can share a P. */
  public static final class Key {
    private final SynapseTable table;
    private final Sharing sharing;
    private final int begin;
    private final int end;
    private final int hash;

    public Key(SynapseTable table, Sharing sharing, int neuron) {
      this.table = table;
      this.sharing = sharing;
      begin = table.begin(neuron);
      end = table.end(neuron);
      int sum = 1;
      for (int synapse = begin; synapse < end; synapse++) {
        sum = 31 * sum + table.partners()[synapse];
      }
      hash = sum;
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key row
          && Arrays.equals(table.partners(), begin, end, table.partners(), row.begin, row.end)
          && (!sharing.sameSigns() || hasSameSigns(row));
    }

    private boolean hasSameSigns(Key row) {
      for (int input = sharing.feedForward(); input < end - begin; input++) {
        if (Math.signum(table.weights().get(begin + input)) != Math.signum(table.weights().get(row.begin + input))) {
          return false;
        }
      }
      return true;
    }
  }
}
