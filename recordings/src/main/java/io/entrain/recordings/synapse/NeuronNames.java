package io.entrain.recordings.synapse;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives each name of a neuron in a file a code, from 0, in the order in which the names first occur. */
final class NeuronNames {
  private final Map<String, Integer> codes = new LinkedHashMap<>();

  int code(String name) {
    return codes.computeIfAbsent(name, _ -> codes.size());
  }

  List<String> names() {
    return List.copyOf(codes.keySet());
  }
}
