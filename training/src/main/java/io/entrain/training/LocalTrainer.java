package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.learning.DivergenceException;
import io.entrain.engine.simulation.Backend;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.metrics.PartSummary;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Trains a network in this process, without actors: loops, learning curve and checkpoints. It is the reference for all other ways to train,
 * which must give the same bits. {@code entrain train} uses the actors of a cluster.
 */
public final class LocalTrainer {
  private final Backend backend;
  private final Path directory;
  private final Experiment experiment;
  private final PluginLoader plugins;
  private final TrainingListener listener;
  private final LearningWarnings warnings = new LearningWarnings();

  public LocalTrainer(Backend backend, Path directory, Experiment experiment, PluginLoader plugins, TrainingListener listener) {
    this.backend = backend;
    this.directory = directory;
    this.experiment = experiment;
    this.plugins = plugins;
    this.listener = listener;
  }

  /** {@code until}: as in {@link TrainingJournal#open}. */
  public List<LoopSummary> train(TrainOptions options, boolean until, int threads) {
    ExperimentConfig config = experiment.config();
    NetworkTrainer trainer = NetworkTrainer.whole(backend, experiment, threads);
    TaskChoice tasks = TaskChoice.of(config, trainer.tasks(), plugins);
    try (TrainingJournal journal =
        TrainingJournal.open(directory, config, options, until, tasks, trainer.experimentDigest(), trainer.state(), listener)) {
      return run(journal, trainer);
    }
  }

  private List<LoopSummary> run(TrainingJournal journal, NetworkTrainer trainer) {
    List<LoopSummary> summaries = new ArrayList<>();
    boolean stop = listener.stopRequested();
    while (journal.plan().hasNext(stop)) {
      PlannedLoop planned = next(journal.plan());
      long start = System.nanoTime();
      PartSummary part = run(trainer, planned);
      double elapsed = (System.nanoTime() - start) * 1e-9;
      LoopSummary summary =
          LoopSummary.of(planned, elapsed, journal.plan().correlations(), List.of(part), experiment.config().time());
      warnings.after(planned, summary, List.of(part), experiment.config()).forEach(listener::warn);
      summaries.add(summary);
      journal.append(summary, List.of(ShardTime.of("", part)));
      listener.loopCompleted(summary);
      journal.plan().earlyStop().ifPresent(listener::stoppedEarly);
      stop = listener.stopRequested();
      if (journal.checkpointDue(summary, stop)) {
        journal.save(summary, trainer.state());
      }
    }
    return summaries;
  }

  private static PlannedLoop next(TrainingPlan plan) {
    plan.next();
    return plan.planned();
  }

  private static PartSummary run(NetworkTrainer trainer, PlannedLoop planned) {
    try {
      return trainer.run(0, planned);
    } catch (DivergenceException e) {
      throw e.inLoop(planned.loop());
    }
  }
}
