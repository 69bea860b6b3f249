package io.entrain.job.fit;

import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.request.FitSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A combination of the features of a recording and of the options of its fit.
 *
 * @param paradoxical whether the learned light lowers the rates of the cells that it excites, and the table states its direction
 */
record FitCase(Inputs inputs, Set<Feature> features, long seed, boolean paradoxical) {
  enum Feature {
    POOLED, LEARNED_STIMULATION, PREDICTED_STIMULATION, RARE_CONDITION, NO_FOLDS, GIVEN_TYPES, IMAGING, MEAN_RATES_ONLY, COUPLED_UNITS
  }

  static final int HIDDEN = 96;
  private static final List<Inputs> INPUTS = List.of(Inputs.TILED, Inputs.NONE, Inputs.PULSES);

  static final String EXCITATORY = "type == 'pyr'";

  FitCase(Inputs inputs, Set<Feature> features, long seed) {
    this(inputs, features, seed, false);
  }

  /** Paradoxical light with each feature, and with each kind of input. */
  static List<FitCase> withParadoxicalLight(RandomGenerator random) {
    Stream<FitCase> features = Arrays.stream(Feature.values())
        .map(feature -> new FitCase(Inputs.TILED, EnumSet.of(Feature.LEARNED_STIMULATION, feature), random.nextInt(1000), true));
    Stream<FitCase> inputs = Stream.of(Inputs.PULSES, Inputs.NONE)
        .map(kind -> new FitCase(kind, EnumSet.of(Feature.LEARNED_STIMULATION), random.nextInt(1000), true));
    return Stream.concat(features, inputs).toList();
  }

  /** Each kind of input with each feature, and each pair of features with tiled inputs. No third feature can mask a fault. */
  static List<FitCase> allPairs(RandomGenerator random) {
    List<FitCase> cases = new ArrayList<>();
    for (Feature feature : Feature.values()) {
      for (Inputs inputs : INPUTS) {
        cases.add(new FitCase(inputs, EnumSet.of(feature), random.nextInt(1000)));
      }
      for (Feature other : Feature.values()) {
        if (feature.compareTo(other) < 0) {
          cases.add(new FitCase(Inputs.TILED, EnumSet.of(feature, other), random.nextInt(1000)));
        }
      }
    }
    return cases;
  }

  /** Two cases for each kind of input: one with a random half of the features, and one with the other half. */
  static List<FitCase> sample(RandomGenerator random) {
    List<FitCase> cases = new ArrayList<>();
    List<Feature> shuffled = Arrays.asList(Feature.values());
    for (Inputs inputs : INPUTS) {
      Collections.shuffle(shuffled, random);
      EnumSet<Feature> half = EnumSet.copyOf(shuffled.subList(0, shuffled.size() / 2));
      cases.add(new FitCase(inputs, half, random.nextInt(1000)));
      cases.add(new FitCase(inputs, EnumSet.complementOf(half), random.nextInt(1000)));
    }
    return cases;
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  FitSpec spec() {
    FitSpec spec = new FitSpec().withInputs(inputs).withSeed(seed).withHidden(inputs == Inputs.PULSES ? HIDDEN : null);
    spec.predict = has(Feature.PREDICTED_STIMULATION) ? List.of(CaseRecording.PREDICTED) : List.of();
    spec.excitatory = has(Feature.GIVEN_TYPES) ? EXCITATORY : null;
    return spec;
  }
}
