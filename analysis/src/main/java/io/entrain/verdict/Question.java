package io.entrain.verdict;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.BitSets;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.training.experiment.SynapseCut;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * A perturbation in the terms in which recorded stimulations are described.
 *
 * @param sources the neurons that are silenced or driven, or that lose some of their outputs
 * @param isLikeLight false if it changes inputs, or cuts only a part of what the sources send to the other units. A stimulation does not
 *     tell which of their paths carries its effect. Nor does it tell the effect of a current that differs between neurons or times
 * @param fromMs the beginning of the part of it that lies in the recorded window
 * @param units the number of neurons, the first ones, that are not hidden
 */
record Question(Change change, BitSet sources, boolean isLikeLight, double fromMs, double toMs, int units) {
  static Question of(PerturbationResults results) {
    int[] all = IntStream.range(0, results.networkNeurons()).toArray();
    SynapseCut cut = results.cut().orElse(null);
    BitSet sources = BitSets.of(
        cut == null ? Arrays.stream(results.perturbed().neurons()) : Arrays.stream(all).filter(neuron -> cut.fraction(neuron, all) > 0));
    int[] others = Indices.where(results.recordedNeurons(), unit -> !sources.get(unit));
    boolean isLikeLight = !sources.isEmpty() && (cut == null || sources.stream().allMatch(source -> cut.fraction(source, others) == 1));
    isLikeLight &= !(results.choice().change() instanceof Change.Drive drive && drive.pattern() != null);
    double fromMs = Math.max(0, results.fromMs());
    return new Question(results.choice().change(), sources, isLikeLight, fromMs, results.toMs(), results.recordedNeurons());
  }
}
