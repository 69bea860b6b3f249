package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Silence;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * A synthetic recording for a first try: an animal hears one of two tones, waits, and moves after a go cue. The units of area A respond to
 * the tone, the delay or the movement. Area A drives area B, which has no other input and sends nothing back. In the last
 * trials, light silences area A after the tone.
 *
 * <p>The units are a Hawkes process, not integrate-and-fire neurons: they fire at random, and each spike changes the rates of other units
 * for about 50 ms.
 */
public final class ExampleSession {
  /** The light on area A, which drives area B. */
  public static final StimulatedTrials LIGHT = new StimulatedTrials("light", "light == 'on'", "area == 'A'", "tone+100ms", "tone+400ms");

  /** The same times, s after the tone. */
  private static final double LIGHT_FROM_S = 0.1;

  private static final double LIGHT_TO_S = 0.4;

  /** Units of each area. */
  private static final int EXCITATORY = 40;

  private static final int INHIBITORY = 10;
  private static final int AREA_UNITS = EXCITATORY + INHIBITORY;
  private static final int UNITS = 2 * AREA_UNITS;
  private static final int DARK_TRIALS = 150;
  private static final int TRIALS = DARK_TRIALS + 40;
  private static final int FOLDS = 5;

  /** Times in a trial, s: of the tone, from the tone to the go cue, from one trial to the next. */
  private static final double TONE_S = 0.5;

  private static final double DELAY_S = 1;
  private static final double TRIAL_S = 3.5;

  /** Step in which rates are constant, s. */
  private static final double STEP_S = 0.002;

  private static final int TRIAL_STEPS = (int) Math.round(TRIAL_S / STEP_S);

  /** Time constant of the effect of a spike, s. */
  private static final double DECAY_S = 0.05;

  private static final double CONNECTION_PROBABILITY = 1.0 / 3;

  /** Spikes that a unit fires more if all excitatory, or all inhibitory, units of an area fire once: [from area][onto area]. */
  private static final double[][] EXCITATION = {{0.5, 1}, {0, 0.3}};

  private static final double[][] INHIBITION = {{-0.4, 0}, {0, -0.4}};

  private static final List<String> ROLES = List.of("tone", "delay", "movement");
  private static final List<String> SIDES = List.of("left", "right");

  private ExampleSession() {}

  /** Writes the recording as {@code entrain convert} does: rates from 0.5 s before the tone to 2 s after it, with five folds. */
  public static void write(Path file, String program) {
    AttributeTable trials = AttributeTable.ofRows(TRIALS)
        .with(Trials.START, times(0))
        .with(Trials.STOP, times(TRIAL_S))
        .with("tone", times(TONE_S))
        .with("go", times(TONE_S + DELAY_S))
        .withTexts("side", trial -> SIDES.get(side(trial)))
        .withTexts("light", trial -> trial < DARK_TRIALS ? "off" : "on");
    AttributeTable units = AttributeTable.ofRows(UNITS)
        .withTexts("responds_to", ExampleSession::role)
        .withTexts("area", unit -> area(unit) == 0 ? "A" : "B")
        .withTexts("type", unit -> isExcitatory(unit) ? "exc" : "inh");
    double[][] spikes = simulate();
    int[] offsets = new int[UNITS + 1];
    for (int unit = 0; unit < UNITS; unit++) {
      offsets[unit + 1] = offsets[unit] + spikes[unit].length;
    }
    SpikeRecording recording =
        new SpikeRecording(units, new Trials(trials), Arrays.stream(spikes).flatMapToDouble(Arrays::stream).toArray(), offsets);
    ConversionSettings settings =
        new ConversionSettings(
            "tone", Optional.of(new Window(-TONE_S, 2)), 0.02, new SmoothingKernel(SmoothingKernel.Shape.GAUSS, 0.05), Optional.empty(),
            Optional.empty(), List.of("side"), FoldRule.interleaved(FOLDS), List.of(LIGHT), Silence.UNSTATED);
    new RecordingSource(Path.of("example"), "synthetic", recording, List.of(), List.of()).convert(program, settings, (_, _, _) -> {})
        .result().write(file);
  }

  /** A time in each trial, s from its beginning. */
  private static double[] times(double second) {
    return Vectors.of(TRIALS, trial -> trial * TRIAL_S + second);
  }

  private static int side(int trial) {
    return trial * 7 % 10 < 5 ? 0 : 1;
  }

  private static int area(int unit) {
    return unit / AREA_UNITS;
  }

  private static boolean isExcitatory(int unit) {
    return unit % AREA_UNITS < EXCITATORY;
  }

  private static String role(int unit) {
    return area(unit) == 0 ? ROLES.get(unit % ROLES.size()) : "none";
  }

  /** Returns the spike times of each unit, s. A unit fires when the integral of its rate reaches an exponentially distributed threshold. */
  private static double[][] simulate() {
    DrawSequence random = RandomStream.of(1, "example-session").sequence(0, 0);
    double[][][] inputHz = IntStream.range(0, UNITS).mapToObj(unit -> inputHz(unit, random)).toArray(double[][][]::new);
    double[][] couplingsHz = IntStream.range(0, UNITS).mapToObj(unit -> couplingsHz(unit, random)).toArray(double[][]::new);
    double[] untilSpike = DoubleStream.generate(() -> exponential(random)).limit(UNITS).toArray();
    List<DoubleStream.Builder> spikes = IntStream.range(0, UNITS).mapToObj(_ -> DoubleStream.builder()).toList();
    double[] recurrentHz = new double[UNITS];
    double decay = StrictMath.exp(-STEP_S / DECAY_S);
    for (int step = 0; step < TRIALS * TRIAL_STEPS; step++) {
      int side = side(step / TRIAL_STEPS);
      double afterToneS = (step % TRIAL_STEPS + 0.5) * STEP_S - TONE_S;
      boolean lit = step / TRIAL_STEPS >= DARK_TRIALS && afterToneS > LIGHT_FROM_S && afterToneS < LIGHT_TO_S;
      for (int unit = 0; unit < UNITS; unit++) {
        double rateHz = lit && area(unit) == 0 ? 0 : Math.max(0, inputHz[unit][side][step % TRIAL_STEPS] + recurrentHz[unit]);
        untilSpike[unit] -= STEP_S * rateHz;
        recurrentHz[unit] *= decay;
      }
      for (int unit = 0; unit < UNITS; unit++) {
        if (untilSpike[unit] < 0) {
          untilSpike[unit] += exponential(random);
          spikes.get(unit).add((step + random.nextUniform()) * STEP_S);
          double[] changeHz = couplingsHz[unit];
          Arrays.setAll(recurrentHz, target -> recurrentHz[target] + changeHz[target]);
        }
      }
    }
    return spikes.stream().map(times -> times.build().toArray()).toArray(double[][]::new);
  }

  private static double exponential(DrawSequence random) {
    return -StrictMath.log1p(-random.nextUniform());
  }

  /** Returns by how much a spike of a unit changes the rate of each unit at first. */
  private static double[] couplingsHz(int source, DrawSequence random) {
    double[] spikesByArea = (isExcitatory(source) ? EXCITATION : INHIBITION)[area(source)];
    double sources = CONNECTION_PROBABILITY * (isExcitatory(source) ? EXCITATORY : INHIBITORY);
    double[] couplings = new double[UNITS];
    for (int target = 0; target < UNITS; target++) {
      if (target != source && random.nextUniform() < CONNECTION_PROBABILITY) {
        couplings[target] = spikesByArea[area(target)] / sources / DECAY_S;
      }
    }
    return couplings;
  }

  /** Returns the rate of a unit without the spikes of the others: [side][step of the trial]. */
  private static double[][] inputHz(int unit, DrawSequence random) {
    double baselineHz = 3 + 5 * random.nextUniform();
    double gainHz = 10 + 30 * random.nextUniform();
    double latency = 0.4 * random.nextUniform();
    int preferred = random.nextUniform() < 0.5 ? 0 : 1;
    double[][] rates = new double[SIDES.size()][TRIAL_STEPS];
    for (int side = 0; side < rates.length; side++) {
      double peakHz = side == preferred ? gainHz : gainHz / 3;
      Arrays.setAll(rates[side], step -> baselineHz + peakHz * response(role(unit), step * STEP_S - TONE_S - latency));
    }
    return rates;
  }

  /** Response of a unit, 0 to 1; {@code time}: s after the tone and the latency of the unit. */
  private static double response(String role, double time) {
    return switch (role) {
      case "tone" -> time < 0 ? 0 : StrictMath.exp(-time / 0.15);
      case "delay" -> time < 0 ? 0 : time < DELAY_S ? time / DELAY_S : StrictMath.exp(-(time - DELAY_S) / 0.1);
      case "movement" -> StrictMath.exp(-StrictMath.pow((time - DELAY_S) / 0.15, 2));
      default -> 0;
    };
  }
}
