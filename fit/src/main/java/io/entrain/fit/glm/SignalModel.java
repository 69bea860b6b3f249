package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import io.entrain.training.experiment.SignalFeatures.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Predicts the rate of each unit from the time, the condition and the signals of a trial. It knows only the training trials. */
public final class SignalModel {
  /** A signal is read ahead only if that adds this share to what all signals explain. */
  private static final double MIN_SHARE_AHEAD = 0.03;

  /** A rate is at most so many times the mean one, since new signals may combine features that never occurred together. */
  private static final double MAX_LOG_FACTOR = 6;

  private static final int MIN_TRIALS = 8;

  /** The weights of the units of a session, by tile. */
  private record Units(int[] neurons, List<double[]> weights) {}

  private final SignalCode code;
  private final List<SignalTrial> trials;
  private final List<Units> sessions = new ArrayList<>();
  private final boolean[] ahead;
  private final double[] meanRatesHz;

  /** Fits the regression. Without {@code withSignals}, it has only the time and the condition, and so is a smoothed PSTH. */
  public SignalModel(TrainingSet training, boolean withSignals) {
    Session recording = training.description();
    TrialSignals signals = training.signals();
    List<TrainingTrials> recorded = training.sessions();
    List<List<SignalTrial>> ofSessions = recorded.stream()
        .map(session -> SignalTrial.of(recording, session.part(), signals, session.read(), fold -> fold != training.heldOutFold()))
        .toList();
    if (recorded.isEmpty() || ofSessions.stream().anyMatch(own -> own.size() < MIN_TRIALS)) {
      throw new ConfigException(training.path() + ": learning signals needs at least " + MIN_TRIALS + " training trials in each session");
    }
    trials = ofSessions.stream().flatMap(List::stream).toList();
    code = FeatureChoice.of(signals.layout(), trials, recording.tasks().size()).select(each -> withSignals || each.kind() == Kind.TIME);
    List<SessionSamples> samples = IntStream.range(0, recorded.size())
        .mapToObj(i -> new SessionSamples(code, ofSessions.get(i), recorded.get(i).part().neurons())).toList();
    PenaltySearch search = new PenaltySearch(code, samples);
    ahead = new boolean[signals.layout().signals().size()];
    double[] penalties = search.search();
    if (code.features().stream().anyMatch(each -> each.aheadS() > 0)) {
      chooseAhead(search, penalties);
    }
    double[] chosen = search.ofFeatures(without(penalties, this::isLeftOut));
    meanRatesHz = new double[recording.neurons().rows()];
    for (SessionSamples session : samples) {
      sessions.add(new Units(session.neurons, PoissonRegression.solve(session, chosen)));
      for (int unit = 0; unit < session.neurons.length; unit++) {
        meanRatesHz[session.neurons[unit]] = session.means.get(unit / TILE)[unit % TILE] / code.layout().timing().binWidthS();
      }
    }
  }

  private void chooseAhead(PenaltySearch search, double[] penalties) {
    double all = search.validate(penalties).explained();
    double bySignals = all - search.validate(without(penalties, each -> each.signal() >= 0)).explained();
    code.features().stream().filter(each -> each.aheadS() > 0).mapToInt(SignalFeatures::signal).distinct().forEach(signal -> {
      double added = all - search.validate(without(penalties, each -> each.signal() == signal && each.aheadS() > 0)).explained();
      ahead[signal] = bySignals > MIN_SHARE_AHEAD * Math.abs(all) && added > MIN_SHARE_AHEAD * bySignals;
    });
  }

  private double[] without(double[] penalties, Predicate<SignalFeatures> excluded) {
    return Vectors.of(penalties.length, set -> excluded.test(code.features().get(set)) ? PenaltySearch.EXCLUDED : penalties[set]);
  }

  private boolean isLeftOut(SignalFeatures features) {
    return features.aheadS() > 0 && !ahead[features.signal()];
  }

  /** The centres of the bins, s after the beginning of the window. */
  public static double[] centresS(Timing timing) {
    return Vectors.of(timing.rows(), bin -> (bin + 0.5) * timing.binWidthS());
  }

  /** The training trials, session by session. */
  public List<SignalTrial> trials() {
    return trials;
  }

  /** All features of the signals that the regression uses, with their delayed copies. */
  public SignalCode copies() {
    return code.select(each -> each.signal() >= 0 && !isLeftOut(each));
  }

  /** Only the present: the events themselves, and the newest value of each time series that the regression uses. */
  public SignalCode presentValues() {
    List<SignalFeatures> present = code.features().stream().filter(each -> each.signal() >= 0 && each.aheadS() == 0)
        .filter(each -> each.conditions() == 1).map(
            each -> each.kind() == Kind.VALUE
                ? each.with(ahead[each.signal()] ? FeatureChoice.AHEAD_S : 0, 1, 1)
                : new SignalFeatures(
                    Kind.EVENT, each.signal(), each.columns(), List.of(), 0, 0, 1, 1 / code.layout().reading(each.signal()).eventSize()))
        .distinct().toList();
    return new SignalCode(code.layout(), present);
  }

  /** The rates of all units at ascending times of a trial, {@code [time][unit]}, as natural logarithms of Hz. */
  public double[][] logRates(SignalTrial trial, int condition, double[] timesS) {
    Predictors predictors = Predictors.of(code.encode(trial.signals().values(), condition, timesS));
    double[][] logRates = new double[timesS.length][meanRatesHz.length];
    for (Units units : sessions) {
      for (int tile = 0; tile < units.weights.size(); tile++) {
        double[] logFactors = predictors.times(units.weights.get(tile));
        for (int column = 0; column < Math.min(TILE, units.neurons.length - tile * TILE); column++) {
          int neuron = units.neurons[tile * TILE + column];
          double logMean = StrictMath.log(meanRatesHz[neuron]);
          for (int time = 0; time < timesS.length; time++) {
            logRates[time][neuron] = logMean + Math.min(MAX_LOG_FACTOR, logFactors[time * TILE + column]);
          }
        }
      }
    }
    return logRates;
  }

  /** The mean rate of each unit in the training trials, Hz. The array is not copied. */
  public double[] meanRatesHz() {
    return meanRatesHz;
  }
}
