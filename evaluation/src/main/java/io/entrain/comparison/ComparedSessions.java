package io.entrain.comparison;

import io.entrain.experiment.ProgressListener;
import io.entrain.recording.SessionPart;
import io.entrain.recording.Stimulation;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Pairs each session of a recording with the simulated trials of its neurons, so that a neuron is visited only in its own trials. */
public final class ComparedSessions {
  /** Compares the simulated and the recorded trials of the neurons of a session. */
  @FunctionalInterface
  public interface Step<T> {
    T compare(SessionPart part, SpikeTrains model, SpikeTrains recorded);
  }

  private final List<SessionTrials> sessions;
  private final NeuronSets neurons;
  private final List<SpikeTrains> models;
  private final int networkNeurons;
  private final ProgressListener progress;

  public ComparedSessions(SpikeTrains model, List<SessionTrials> sessions, ProgressListener progress) {
    this.sessions = sessions;
    this.progress = progress;
    neurons = new NeuronSets(sessions.stream().map(session -> session.part().neurons()).toList());
    models = sessions.size() == 1 ? List.of(model) : model.split(neurons.sets());
    networkNeurons = model.neurons();
  }

  /** The number of simulated neurons, which may exceed that of the recorded ones. */
  public int networkNeurons() {
    return networkNeurons;
  }

  /** Returns the result for each session. */
  public <T> List<T> map(Step<T> step) {
    return SessionPart.map(
        IntStream.range(0, sessions.size()).boxed().toList(),
        index -> step.compare(sessions.get(index).part(), models.get(index), sessions.get(index).read()),
        done -> progress.advanced("comparing with the recording", done, sessions.size()));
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

  /** As {@link StimulationEffect#of}, for all sessions. */
  public List<StimulationEffect> effects(int heldOutFold, List<Stimulation> stimulations) {
    return stimulations.isEmpty()
        ? List.of()
        : StimulationEffect.join(
            neurons, map((part, model, recorded) -> StimulationEffect.of(model, recorded, heldOutFold, part.stimulations(stimulations))));
  }

  /** As {@link ComparedRates#of}, for all sessions. */
  public ComparedRates rates(int heldOutFold, ComparedRates.Bins bins) {
    return ComparedRates.join(
        sessions.stream().map(SessionTrials::part).toList(),
        map((_, model, recorded) -> ComparedRates.of(model, recorded, heldOutFold, bins)));
  }

  /** The unsmoothed PSTHs of all sessions. {@code heldOutFold}: from 1. */
  public SplitPsths psths(int heldOutFold, ComparedRates.Bins bins) {
    return SplitPsths.join(
        sessions.stream().map(SessionTrials::part).toList(),
        map((_, model, recorded) -> SplitPsths.of(model, recorded, heldOutFold, bins)));
  }
}
