package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.Stimulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The estimated rates of all tasks. In tasks with a stimulation, only the change that it makes is estimated from their trials, which are
 * few as a rule. It begins with the stimulation.
 */
final class FittedResponses {
  private final Session session;
  private final double rowMs;
  private final ResponseEstimate undisturbed;

  private final List<Changed> changed = new ArrayList<>();

  /** What a stimulation changes in its tasks. */
  private record Changed(List<Stimulation> tasks, ResponseEstimate changes) {}

  /**
   * @param reader returns the trials of all tasks, at least two of each; it is called only if there are stimulations
   * @param undisturbed the estimate for the tasks without a stimulation
   */
  FittedResponses(Supplier<SpikeTrains> reader, Session session, ResponseEstimate undisturbed) {
    this.session = session;
    this.undisturbed = undisturbed;
    rowMs = 1000 * session.timing().binWidthS();
    byName().values().forEach(own -> {
      List<float[]> rates = undisturbed.rates(0);
      SpikeTrains trials = reader.get();
      List<Integer> tasks = own.stream().map(Stimulation::task).toList();
      List<Trial> ofTasks = trials.trials().stream().filter(trial -> tasks.contains(trial.task()))
          .map(trial -> trial.ofTask(tasks.indexOf(trial.task()))).toList();
      SpikeTrains stimulated = new SpikeTrains(trials.neurons(), trials.periodMs(), trials.binMs(), ofTasks);
      changed.add(
          new Changed(
              own, ResponseEstimate.ofChanges(stimulated, own.stream().map(each -> rates.get(each.undisturbed())).toList(), rowMs)));
    });
  }

  private Map<String, List<Stimulation>> byName() {
    return session.stimulations().stream().collect(Collectors.groupingBy(Stimulation::name, TreeMap::new, Collectors.toList()));
  }

  /**
   * The rates of each task, Hz, {@code [row * neurons + neuron]}.
   *
   * @param afterMs time of each rate after the centre of its row
   */
  List<float[]> ratesHz(double afterMs) {
    List<float[]> rates = new ArrayList<>(undisturbed.rates(afterMs));
    session.stimulations().forEach(each -> rates.add(rates.get(each.undisturbed()).clone()));
    for (Changed stimulation : changed) {
      List<Stimulation> own = stimulation.tasks();
      List<float[]> ofTasks = stimulation.changes().changes(afterMs);
      IntStream.range(0, own.size()).forEach(i -> add(rates.get(own.get(i).task()), ofTasks.get(i), own.get(i).fromMs() - afterMs));
    }
    return rates;
  }

  /** Adds changes to the rates in all rows whose centre is later than {@code fromMs}. */
  private void add(float[] ratesHz, float[] changeHz, double fromMs) {
    int neurons = session.neurons().rows();
    for (int i = 0; i < ratesHz.length; i++) {
      ratesHz[i] += (i / neurons + 0.5) * rowMs > fromMs ? changeHz[i] : 0;
    }
    ResponseEstimate.limit(ratesHz);
  }
}
