package io.entrain.recordings.synapse;

import io.entrain.recordings.session.Spelling;
import java.util.List;

/** How a file names neurons. */
enum Naming {
  /** By their numbers from 1, or by their ids if it has other names. */
  UNSTATED,
  /** By their numbers from 1. */
  NUMBER,
  /** By their numbers from 0. */
  INDEX,
  /** By the column {@code id} of the table of neurons. Without one, the ids are the numbers. */
  ID;

  /** What the name of a column or an axis states by its last word. */
  static Naming of(String name) {
    List<String> words = Spelling.of(name).words();
    String last = words.isEmpty() ? "" : words.getLast();
    return last.endsWith("id") ? ID : last.endsWith("number") ? NUMBER : last.endsWith("index") ? INDEX : UNSTATED;
  }

  /** What the names of both ends of the synapses state together. */
  static Naming of(SynapseSource source, List<String> ends) {
    List<Naming> stated = ends.stream().map(Naming::of).filter(naming -> naming != UNSTATED).distinct().toList();
    if (stated.size() > 1) {
      throw source.refusal("has " + String.join(" and ", ends), "must name the neurons at both ends in the same way");
    }
    return stated.isEmpty() ? UNSTATED : stated.getFirst();
  }
}
