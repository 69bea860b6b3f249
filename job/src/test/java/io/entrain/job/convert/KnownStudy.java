package io.entrain.job.convert;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Three sessions with four units each, two in each area. Each session has its own clock and its own order of conditions. */
final class KnownStudy {
  static final int SESSIONS = 3;
  static final int UNITS = 4;
  static final int TRIALS = 16;
  static final double TRIAL_S = 0.5;

  record Trial(int session, int index, double startS, int side) {}

  /** {@code timeS}: after the beginning of the trial. Spikes after its end lie in the pause before the next one. */
  record Spike(Trial trial, int unit, double timeS) {}

  final List<Trial> trials = new ArrayList<>();
  final List<Spike> spikes = new ArrayList<>();

  KnownStudy(double refractoryS) {
    SplittableRandom random = new SplittableRandom(1);
    for (int session = 0; session < SESSIONS; session++) {
      List<Integer> sides = new ArrayList<>(IntStream.range(0, TRIALS).mapToObj(trial -> trial % 2).toList());
      Collections.shuffle(sides, random);
      int startMs = 1000;
      for (int index = 0; index < TRIALS; index++) {
        Trial trial = new Trial(session, index, startMs / 1000.0, sides.get(index));
        int periodMs = random.nextInt(600, 1000);
        trials.add(trial);
        startMs += periodMs;
        for (int unit = 0; unit < UNITS; unit++) {
          double hz = (8 + 8 * ((unit + session) % UNITS)) * (trial.side == unit % 2 ? 2 : 0.5);
          for (double s = random.nextExponential() / hz; s < periodMs / 1000.0; s += refractoryS + random.nextExponential() / hz) {
            spikes.add(new Spike(trial, unit, s));
          }
        }
      }
    }
  }

  /** For each unit, its numbers of spikes in the two conditions. */
  List<List<Long>> counts() {
    return IntStream.range(0, SESSIONS * UNITS).mapToObj(unit -> List.of(count(unit, 0), count(unit, 1))).toList();
  }

  private long count(int unit, int side) {
    return spikes.stream().filter(each -> each.trial.session * UNITS + each.unit == unit && each.trial.side == side && each.timeS < TRIAL_S)
        .count();
  }
}
