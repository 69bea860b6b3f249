package io.entrain.comparison;

import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.SessionPart;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Pairs each session of a recording with the simulated trials of its neurons, so that a neuron is visited only in its own trials. */
public final class ComparedSessions {
  /** The name of this work for a listener. */
  public static final String PHASE = "comparing with the recording";

  /** Compares the simulated and the recorded trials of the neurons of a session. */
  @FunctionalInterface
  public interface Step<T> {
    T compare(SessionPart part, SpikeTrains model, SpikeTrains recorded);
  }

  private final List<SessionTrials> sessions;
  private final NeuronSets neurons;
  private final Lazy<List<SpikeTrains>> models;
  private final int networkNeurons;
  private final ProgressListener progress;

  public ComparedSessions(SpikeTrains model, List<SessionTrials> sessions, ProgressListener progress) {
    this.sessions = sessions;
    this.progress = progress;
    neurons = new NeuronSets(sessions.stream().map(session -> session.part().neurons()).toList());
    models = new Lazy<>(() -> sessions.size() == 1 ? List.of(model) : model.split(neurons.sets()));
    networkNeurons = model.neurons();
  }

  /** The number of simulated neurons, which may exceed that of the recorded ones. */
  public int networkNeurons() {
    return networkNeurons;
  }

  /** Returns the result for each session. */
  public <T> List<T> map(Step<T> step) {
    return SessionPart.map(
        IntStream.range(0, sessions.size()).boxed().toList(), index -> compare(index, step),
        done -> progress.advanced(PHASE, done, sessions.size()));
  }

  /** Returns the result for the session with this index. */
  public <T> T compare(int index, Step<T> step) {
    return step.compare(sessions.get(index).part(), models.get().get(index), sessions.get(index).read());
  }

  /** Joins the comparisons of all sessions. */
  public ComparedResponses join(List<ComparedResponses> parts) {
    return ComparedResponses.join(neurons, parts);
  }

  /** The score of each session under its name; none if there is only one. */
  public List<VarianceShare> shares(List<ComparedResponses> parts) {
    return IntStream.range(0, parts.size() == 1 ? 0 : parts.size()).mapToObj(index -> {
      SessionPart part = sessions.get(index).part();
      return parts.get(index).scoredShares(Collections.nCopies(part.neurons().length, part.name())).getFirst();
    }).toList();
  }

  /** The effects of the stimulations in all sessions. */
  public List<StimulationEffect> effects(List<SessionComparison> parts) {
    return StimulationEffect.join(neurons, parts.stream().map(SessionComparison::effects).toList());
  }

  /** The smoothed PSTHs of all sessions, if they were computed. */
  public Optional<ComparedRates> rates(List<SessionComparison> parts) {
    return parts.getFirst().rates().map(_ -> ComparedRates.join(parts(), parts.stream().flatMap(part -> part.rates().stream()).toList()));
  }

  /** The unsmoothed PSTHs of all sessions, if they were computed. */
  public Optional<SplitPsths> psths(List<SessionComparison> parts) {
    return parts.getFirst().psths().map(_ -> SplitPsths.join(parts(), parts.stream().flatMap(part -> part.psths().stream()).toList()));
  }

  /** The drift of the recording; empty unless it is evident. */
  public Optional<Drift> drift(List<SessionComparison> parts) {
    return Optional.of(Drift.join(parts.stream().flatMap(part -> part.drift().stream()).toList())).filter(Drift::isEvident);
  }

  private List<SessionPart> parts() {
    return sessions.stream().map(SessionTrials::part).toList();
  }
}
