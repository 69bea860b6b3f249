package io.entrain.fit.glm;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Lazy;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalFeatures;
import io.entrain.training.experiment.SignalFeatures.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Predicts the rate of each unit from the time, the condition and the signals of a trial. It knows only the training trials. */
public final class SignalModel {
  /** A rate is at most so many times the mean one, since new signals may combine features that never occurred together. */
  private static final double MAX_LOG_FACTOR = 6;

  private static final int MIN_TRIALS = 8;

  /** The training trials of a session, and its units among those of all sessions. */
  public record SessionTrials(List<SignalTrial> trials, int[] neurons) {}

  private final List<SessionTrials> sessions;
  private final List<SignalTrial> trials;
  private final SignalCode code;
  private final BinSampling sampling;

  /** The features of the signals, without those that have no weights. */
  private final SignalCode used;

  /** The units of each session, and their weights by tile. */
  private final List<int[]> neurons;
  private final List<List<double[]>> weights;
  private final double[] meanRatesHz;
  private final List<SignalFilter> filters;
  private final double weightsPerTrial;
  private final boolean needsFineTuning;
  private final Lazy<int[]> leadsMs = new Lazy<>(this::findLeads);

  /** Fits the regression. Without {@code withSignals}, it has only the time and the condition, and so is a smoothed PSTH. */
  public SignalModel(TrainingSet training, boolean withSignals) {
    this(fit(training, withSignals), training.description().neurons().rows());
  }

  /** {@code units}: the number of those in all sessions. */
  SignalModel(Glm glm, int units) {
    trials = glm.trials.stream().flatMap(List::stream).toList();
    neurons = glm.sessions.stream().map(session -> session.neurons).toList();
    sessions = IntStream.range(0, neurons.size()).mapToObj(i -> new SessionTrials(glm.trials.get(i), neurons.get(i))).toList();
    weightsPerTrial = glm.effectiveWeights() / trials.size();
    needsFineTuning = glm.needsFineTuning.get();
    code = glm.code;
    sampling = glm.sampling;
    used = code.select(each -> each.signal() >= 0 && !glm.isLeftOut(each));
    weights = glm.weights.get();
    filters = SignalFilter.all(glm, units);
    meanRatesHz = new double[units];
    for (SessionSamples session : glm.sessions) {
      for (int unit = 0; unit < session.neurons.length; unit++) {
        meanRatesHz[session.neurons[unit]] = session.means.get(unit / TILE)[unit % TILE] / code.layout().timing().binWidthS();
      }
    }
  }

  private static Glm fit(TrainingSet training, boolean withSignals) {
    Session recording = training.description();
    TrialSignals signals = training.signals();
    List<TrainingTrials> recorded = training.sessions();
    List<List<SignalTrial>> ofSessions = recorded.stream()
        .map(session -> SignalTrial.of(recording, session.part(), signals, session.read(), fold -> fold != training.heldOutFold()))
        .toList();
    if (recorded.isEmpty() || ofSessions.stream().anyMatch(own -> own.size() < MIN_TRIALS)) {
      throw new ConfigException(training.path() + ": learning signals needs at least " + MIN_TRIALS + " training trials in each session");
    }
    SignalCode code = FeatureChoice.of(signals.layout(), ofSessions.stream().flatMap(List::stream).toList(), recording.tasks().size())
        .select(each -> withSignals || each.kind() == Kind.TIME);
    Glm glm = new Glm(code, ofSessions, recorded.stream().map(session -> session.part().neurons()).toList());
    return withSignals ? FilterChoice.addFilters(glm) : glm;
  }

  /** The training trials, session by session. */
  public List<SignalTrial> trials() {
    return trials;
  }

  public List<SessionTrials> sessions() {
    return sessions;
  }

  /** The effective number of the weights of all units, divided by the number of training trials. */
  public double weightsPerTrial() {
    return weightsPerTrial;
  }

  /** All features of the signals that the regression uses, with their delayed copies, and the input neurons for its filters. */
  public SignalCode copies() {
    return used.select(each -> each.filter().isEmpty()).plus(FilterChoice.inputs(used, trials));
  }

  /**
   * Only one time of each signal: the events themselves, and the value of each time series. It is the present unless the units lead the
   * signal. {@code delayS}: a time series that they lead is read so much earlier still.
   */
  public SignalCode presentValues(double delayS) {
    List<SignalFeatures> present = used.features().stream().filter(each -> each.aheadS() == 0 && each.conditions() == 1)
        .filter(each -> needsFineTuning || !FeatureChoice.isFineTuning(each))
        .flatMap(each -> switch (each.kind()) {
          case VALUE -> Stream.of(each.with(used.aheadS(each.signal()) > 0 ? leadMs(each.signal()) / 1000.0 + delayS : 0, 1, 1));
          case HISTORY -> Stream.of(events(each, 0), events(each, used.aheadS(each.signal())));
          default -> Stream.<SignalFeatures>empty();
        }).distinct().toList();
    return new SignalCode(code.layout(), present);
  }

  private SignalFeatures events(SignalFeatures history, double aheadS) {
    double scale = 1 / code.layout().reading(history.signal()).eventSize();
    return new SignalFeatures(Kind.EVENT, history.signal(), history.columns(), List.of(), 0, aheadS, 1, scale);
  }

  /** How far the units lead a signal; 0 if the regression does not read it ahead. Without tuning curves, it is only a bound. */
  public int leadMs(int signal) {
    return leadsMs.get()[signal];
  }

  /** Whether the lead is measured. That of events is only known not to exceed the first lag of their filter. */
  public boolean measuresLead(int signal) {
    return !coarseTuning(signal).features().isEmpty();
  }

  private SignalCode coarseTuning(int signal) {
    return used.select(each -> each.signal() == signal && FeatureChoice.isCoarseTuning(each));
  }

  private int[] findLeads() {
    List<List<SignalTrial>> ofSessions = sessions.stream().map(SessionTrials::trials).toList();
    return IntStream.range(0, code.layout().signals().size())
        .map(
            signal -> used.aheadS(signal) > 0 && measuresLead(signal)
                ? LeadSearch.leadMs(coarseTuning(signal), ofSessions, neurons)
                : (int) Math.round(1000 * used.aheadS(signal)))
        .toArray();
  }

  /** The names of the signals that the units lead, so that they are read before they happen. */
  public List<String> signalsAhead() {
    List<SignalLayout.Signal> signals = code.layout().signals();
    return IntStream.range(0, signals.size()).filter(signal -> used.aheadS(signal) > 0).mapToObj(signal -> signals.get(signal).name())
        .toList();
  }

  /** The filters of all units for each channel of each signal, in the order of the layout. */
  public List<SignalFilter> filters() {
    return filters;
  }

  /** The mean rates of all units in the bins of a trial, {@code [bin][unit]}. */
  public double[][] ratesHz(SignalTrial trial, int condition) {
    double[][] rates = logRates(sampling.encode(code, trial, condition));
    Arrays.stream(rates).forEach(part -> Arrays.setAll(part, unit -> StrictMath.exp(part[unit])));
    return sampling.inBins(rates);
  }

  /** The rates of all units at ascending times of a trial, {@code [time][unit]}, as natural logarithms of Hz. */
  public double[][] logRates(SignalTrial trial, int condition, double[] timesS) {
    return logRates(code.encode(trial.signals().values(), condition, timesS));
  }

  private double[][] logRates(double[][] features) {
    double[] logMeans = Vectors.of(meanRatesHz.length, unit -> meanRatesHz[unit] > 0 ? StrictMath.log(meanRatesHz[unit]) : 0);
    double[][] logRates = drives(features);
    Arrays.stream(logRates).forEach(row -> Arrays.setAll(row, unit -> logMeans[unit] + Math.min(MAX_LOG_FACTOR, row[unit])));
    return logRates;
  }

  /** The products of some rows of features with the weights, {@code [row][unit]}. */
  private double[][] drives(double[][] features) {
    Predictors predictors = Predictors.of(features);
    double[][] drives = new double[features.length][meanRatesHz.length];
    for (int session = 0; session < neurons.size(); session++) {
      int[] units = neurons.get(session);
      for (int tile = 0; tile < weights.get(session).size(); tile++) {
        double[] products = predictors.times(weights.get(session).get(tile));
        for (int column = 0; column < Math.min(TILE, units.length - tile * TILE); column++) {
          for (int row = 0; row < features.length; row++) {
            drives[row][units[tile * TILE + column]] = products[row * TILE + column];
          }
        }
      }
    }
    return drives;
  }

  /** The mean rate of each unit in the training trials, Hz. The array is not copied. */
  public double[] meanRatesHz() {
    return meanRatesHz;
  }
}
