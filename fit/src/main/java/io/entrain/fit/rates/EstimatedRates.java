package io.entrain.fit.rates;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.comparison.SessionBaseline;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.Json;
import io.entrain.files.SafeText;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.data.SessionEstimator;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.events.EarlyDifference;
import io.entrain.fit.events.SessionEvents;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionNotes;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.TrialEvents.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rates that a network shall learn from a converted recording: computed again from its spikes, as {@link DenoisedRates} instead of
 * with a fixed smoothing. If the noise is unknown, because no condition has two trials, they are the rates in the file.
 */
public final class EstimatedRates implements RatesToLearn {
  /** Rates that change within fewer rows than this need shorter ones. */
  private static final double LEAST_ROWS = 2;

  /** Shorter rows would contain hardly more than noise. */
  private static final double SHORTEST_ROW_MS = 5;

  /** Neurons follow a change of their current about this much later. Their noise keeps some of them near the threshold. */
  private static final double RESPONSE_DELAY_MS = 2.5;

  /** The same for brief peaks: the lag of a noisy neuron shrinks as its input gets faster. */
  private static final double BRIEF_RESPONSE_DELAY_MS = 1.25;

  /** Longer rows cannot show peaks that the usual inputs would flatten. */
  private static final double MAX_PEAK_ROW_MS = 10;

  /** The time step of generated networks, of which a row must be a multiple. */
  private static final double STEP_MS = 0.1;

  private static final int MAX_NAMED = 8;

  private final TrainingSet training;
  private final Session session;
  /** Their trials to be learned; none if there are too few for an estimate. All variants of this object share them. */
  private final List<PseudoPopulation> populations;

  private @Nullable RateTable table;

  private final SessionEvents events;
  private final Detail detail;

  /** Whether the tasks differ before a time, ms, as far as it was asked: this takes long in large recordings. */
  private final Map<Double, Boolean> differences = new ConcurrentHashMap<>();

  /**
   * What the rates have beyond their estimate.
   *
   * @param rowsPerEstimate the number of consecutive rows that share one estimated rate
   * @param peakWidthMs as {@link RatesToLearn#peakWidthMs}
   */
  private record Detail(int rowsPerEstimate, OptionalDouble peakWidthMs) {
    static final Detail NONE = new Detail(1, OptionalDouble.empty());
  }

  private EstimatedRates(TrainingSet training, Session session, SessionEvents events, List<PseudoPopulation> populations, Detail detail) {
    this.detail = detail;
    this.training = training;
    this.session = session;
    this.events = events;
    this.populations = populations;
  }

  /** Computes the estimate now, and returns which methods cross-validation has chosen; empty if the rates are those of the file. */
  public Optional<String> denoise(ProgressListener progress) {
    synchronized (populations) { // fits with other seeds wait for the result
      List<PseudoPopulation> missing = populations.stream().filter(each -> !denoised(each).isComputed()).toList();
      List<SessionEstimator<Denoiser.Result>> denoisers = missing
          .stream().<SessionEstimator<Denoiser.Result>>map(each -> new SessionDenoiser(each.sessions(), estimatedRows(), estimatedRowMs()))
          .toList();
      List<Denoiser.Result> results = training.estimate(denoisers, "estimating the recorded rates", progress);
      IntStream.range(0, missing.size()).forEach(i -> denoised(missing.get(i)).set(results.get(i)));
    }
    List<String> methods = populations.stream().map(each -> denoised(each).method()).toList();
    return methods.stream().findFirst().map(first -> methods.size() == 1 ? first : "an estimate for each session, such as " + first);
  }

  private DenoisedRates denoised(PseudoPopulation population) {
    return population.denoised(session.undisturbedTasks(), estimatedRows(), estimatedRowMs());
  }

  private int estimatedRows() {
    return rows() / detail.rowsPerEstimate;
  }

  private double estimatedRowMs() {
    return rowMs() * detail.rowsPerEstimate;
  }

  /** Names the conditions whose rates are unreliable, because they have too few training trials; empty if none or all have. */
  public Optional<String> rareConditions() {
    Map<Integer, List<String>> sessionsOfTasks = new TreeMap<>();
    boolean anyRepeated = false;
    for (SessionPart part : SessionPart.of(session)) {
      for (int task : part.tasks()) {
        if (training.trialCount(part, task) < RareConditions.MIN_TRIALS) {
          sessionsOfTasks.computeIfAbsent(task, _ -> new ArrayList<>()).add(part.name());
        } else {
          anyRepeated = true;
        }
      }
    }
    if (sessionsOfTasks.isEmpty() || !anyRepeated) {
      return Optional.empty();
    }
    String names = SafeText.list(List.copyOf(sessionsOfTasks.entrySet()), MAX_NAMED, rare -> {
      String sessions = SessionNotes.names(rare.getValue());
      return "\"" + SafeText.printableWords(session.tasks().get(rare.getKey())) + "\""
          + (sessions.isEmpty() ? "" : " (session " + sessions + ")");
    });
    return Optional.of(
        "these conditions have fewer than two training trials, so their rates are unreliable: " + names
            + ". The other conditions are estimated as usual. To leave rare ones out, convert with `keep_trials`");
  }

  /** The denoised baseline of a session; empty if the rates are those of the file. */
  public Optional<SessionBaseline> baseline(SessionPart part) {
    return populations.stream().flatMap(each -> each.columnsOf(part).stream().map(denoised(each)::baseline)).findFirst();
  }

  private Optional<RateTable> ratesHz(Function<DenoisedRates, ResponseEstimate> estimate, double afterMs) {
    if (populations.isEmpty()) {
      return Optional.empty();
    }
    List<RateTable> own = SessionPart.map(
        populations,
        each -> StimulatedRates
            .appendTo(estimate.apply(denoised(each)), () -> each.trials(tasks()), each.part().alone(session), afterMs));
    RateTable all = RateTable.zeros(tasks(), rows(), neurons());
    for (int i = 0; i < populations.size(); i++) {
      SessionPart part = populations.get(i).part();
      for (int task = 0; task < tasks(); task++) {
        part.copy(part.ratesOrImputed(session, task, own.get(i).stored()::get), all.stored().get(task));
      }
    }
    return Optional.of(all);
  }

  /** The same without the trials in which neurons were stimulated. */
  @Override
  public EstimatedRates undisturbed() {
    int tasks = session.undisturbedTasks();
    return tasks == session.tasks().size()
        ? this
        : new EstimatedRates(
            training,
            new Session(session.neurons(), session.trials(), session.tasks().subList(0, tasks), session.timing(), session.provenance()),
            events.ofTasks(tasks), populations, detail);
  }

  /**
   * The same with shorter rows, if the rates change so fast that the rows of the recording do not show how. Rows are halved until they do,
   * or are as short as the simulation can use.
   */
  public EstimatedRates resolved() {
    return withEstimateIn(rowMs() / 2).filter(_ -> needsShorterRows()).map(EstimatedRates::resolved).orElse(this);
  }

  private boolean needsShorterRows() {
    return undisturbed().ratesHz(DenoisedRates::filtered, 0)
        .filter(tables -> new GivenRates(tables, rowMs()).timescaleMs() < LEAST_ROWS * rowMs())
        .isPresent();
  }

  /**
   * The same, marked as having {@link BriefPeaks}; empty if the training trials show none. Rows are halved where this is possible and
   * {@code permitted}, because a current that is learned only once in each bin would peak at its edge.
   */
  public Optional<EstimatedRates> withBriefPeaks(Predicate<EstimatedRates> permitted) {
    if (rowMs() > MAX_PEAK_ROW_MS + 1e-6) {
      return Optional.empty();
    }
    int rowsPerBin = (int) Math.max(1, Math.round(SHORTEST_ROW_MS / rowMs()));
    double binMs = rowsPerBin * rowMs();
    int controls = session.undisturbedTasks();
    if (!BriefPeaks.exist(SessionPart.map(populations, each -> BriefPeaks.of(each.trials(controls), rows() / rowsPerBin, binMs)))) {
      return Optional.empty();
    }
    EstimatedRates fine = withHalvedRows().filter(halved -> rowsPerBin == 1 && permitted.test(halved)).orElse(this);
    Detail marked = new Detail(fine.detail.rowsPerEstimate, OptionalDouble.of(Math.max(binMs, SHORTEST_ROW_MS) / 2));
    return Optional.of(new EstimatedRates(training, fine.session, events, populations, marked));
  }

  @Override
  public OptionalDouble peakWidthMs() {
    return detail.peakWidthMs;
  }

  /** The same with rows of another length; empty unless the rates can be estimated in such rows, or in rows of twice this length. */
  public Optional<EstimatedRates> withRowsOf(double lengthMs) {
    return withEstimateIn(lengthMs).or(() -> withEstimateIn(2 * lengthMs).flatMap(EstimatedRates::withHalvedRows));
  }

  /** The same estimate with each row twice. The rates of a stimulation would be estimated in these rows, so there must be none. */
  private Optional<EstimatedRates> withHalvedRows() {
    boolean possible = !populations.isEmpty() && detail.rowsPerEstimate == 1 && session.stimulations().isEmpty()
        && isWhole(rowMs() / 2 / STEP_MS) && 2 * rows() <= ResponseEstimate.MOST_FREQUENCIES;
    return possible
        ? Optional.of(inRows(rowMs() / 2, 2 * rows(), session.provenance(), new Detail(2, detail.peakWidthMs)))
        : Optional.empty();
  }

  /**
   * The same with an estimate in rows of another length.
   *
   * @return empty if this is not possible: the rows of the recording are not a whole multiple of these, or these are shorter than
   *     {@value #SHORTEST_ROW_MS} ms, or no multiple of {@value #STEP_MS} ms and of the bins of binned activity
   */
  private Optional<EstimatedRates> withEstimateIn(double lengthMs) {
    double parts = rowMs() / lengthMs;
    if (Math.abs(parts - 1) < 1e-6) {
      return Optional.of(this);
    }
    boolean possible = !populations.isEmpty() && detail.rowsPerEstimate == 1 && lengthMs >= SHORTEST_ROW_MS && parts > 1 && isWhole(parts)
        && populations.stream().allMatch(each -> each.binMs() == 0 || isWhole(lengthMs / each.binMs()))
        && isWhole(lengthMs / STEP_MS) && rows() * parts <= ResponseEstimate.MOST_FREQUENCIES;
    return possible ? Optional.of(inRows(lengthMs, (int) Math.rint(rows() * parts), smoothedLess(parts), detail)) : Optional.empty();
  }

  private EstimatedRates inRows(double lengthMs, int rows, String provenance, Detail finer) {
    Timing timing = new Timing(session.timing().startS(), lengthMs / 1000, rows);
    Session described = new Session(session.neurons(), session.trials(), session.tasks(), timing, session.stimulations(), provenance);
    return new EstimatedRates(training, described, events, populations, finer);
  }

  /** The provenance with a kernel that is shorter by this factor, so that figures show what the shorter rows do. */
  private String smoothedLess(double factor) {
    SmoothingKernel kernel = TrialEvents.describe(training.path(), session).smoothing();
    return provenance(Map.of(TrialEvents.SMOOTHING, new SmoothingKernel(kernel.shape(), kernel.widthS() / factor).toString()));
  }

  /** The provenance of the recording, with further settings. */
  public String provenance(Map<String, String> settings) {
    try {
      ObjectNode json = (ObjectNode) new ObjectMapper().readTree(session.provenance());
      settings.forEach(json.withObject("/settings")::put);
      return Json.pretty(json);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the provenance was read before", e);
    }
  }

  private static boolean isWhole(double value) {
    return Math.abs(value - Math.rint(value)) < 1e-6;
  }

  @Override
  public int neurons() {
    return session.neurons().rows();
  }

  @Override
  public int tasks() {
    return session.tasks().size();
  }

  @Override
  public int rows() {
    return session.timing().rows();
  }

  @Override
  public double rowMs() {
    return 1000 * session.timing().binWidthS();
  }

  public static EstimatedRates of(TrainingSet training) {
    return new EstimatedRates(training, training.description(), SessionEvents.find(training), PseudoPopulation.of(training), Detail.NONE);
  }

  /** The same with the events of these columns of the table of trials. */
  public EstimatedRates withEvents(List<String> columns) {
    return new EstimatedRates(training, session, SessionEvents.choose(training.path(), session, columns), populations, detail);
  }

  /** The stimulations of the recording, each of which says whether it is learned or predicted. */
  public List<Stimulation> stimulations() {
    return session.stimulations();
  }

  /** The description of the recording, in the rows of these rates. */
  public Session session() {
    return session;
  }

  @Override
  public synchronized RateTable table() {
    if (table == null) {
      table = ratesHz(this::responses, 0).orElseGet(() -> training.smoothedPsths().firstConditions(tasks()));
    }
    return table;
  }

  @Override
  public List<Event> events() {
    return events.events();
  }

  public SessionEvents sessionEvents() {
    return events;
  }

  /** Says in which respects the responses do not suit the events. */
  public List<String> eventWarnings() {
    Optional<String> unexplained = new ResponseSharpness(undisturbed()).withoutEvent(events.events(), session);
    return Stream.concat(knownBefore().stream(), unexplained.stream()).toList();
  }

  /** Says that neurons know the condition before the first event, as in the delay before a movement, or if the event is a wrong one. */
  private Optional<String> knownBefore() {
    return events().stream().findFirst().filter(first -> differBetweenTasks(first.earliestMs())).map(
        first -> ("before %1$s, the neurons already fire differently in the conditions. Do nothing if the animal knows the "
            + "condition by then, as before a movement. If it cannot, the times of %1$s in your table may be too late.")
            .formatted(first.column()));
  }

  @Override
  public boolean differBetweenTasks(double untilMs) {
    return differences.computeIfAbsent(
        untilMs,
        time -> EarlyDifference
            .existsOverall(SessionPart.map(populations, each -> EarlyDifference.exists(() -> each.trials(tasks()), time))));
  }

  /**
   * The rates to be learned; empty if they are those of the recording. Learning compares currents with a row at its end, so each row has
   * the rate that the current at this time will cause.
   */
  public Optional<RateTable> targets() {
    return ratesHz(this::responses, afterMs());
  }

  private ResponseEstimate responses(DenoisedRates estimate) {
    return estimate.responses(detail.rowsPerEstimate);
  }

  /** Time of the rates to be learned after the centres of their rows, ms. */
  public double afterMs() {
    return populations.isEmpty() ? 0 : rowMs() / 2 + (rowMs() < SHORTEST_ROW_MS ? BRIEF_RESPONSE_DELAY_MS : RESPONSE_DELAY_MS);
  }
}
