package io.entrain.job;

import io.entrain.engine.simulation.Backend;
import io.entrain.files.HeldResults;
import io.entrain.training.LoopSummary;
import io.entrain.training.output.OutputCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The listener of one running job. It passes everything on, collects the warnings for the result, and cancels the job. Thread-safe. */
public final class Reporter implements JobListener {
  /** The phases that are not cancelled by an exception, because they must end with a checkpoint. */
  public static final String TRAINING = "training";
  public static final String PILOT_RUN = "pilot run";
  public static final String CROSS_VALIDATION = "cross-validation";

  private final JobContext context;
  private final JobListener listener;
  private final HeldResults held;
  private final Set<Warning> warnings = new CopyOnWriteArraySet<>();

  Reporter(JobContext context) {
    this.context = context;
    listener = context.listener();
    held = listener.heldResults();
  }

  /** Called once, when the job has ended. */
  void release() {
    held.close();
  }

  /** The context for another job that is a step of this one, and whose warnings are those of this one too. */
  public JobContext context() {
    return context.with(this);
  }

  /** The warnings so far, each once. */
  public List<Warning> warnings() {
    return List.copyOf(warnings);
  }

  /** Takes a step that cannot tell its progress. */
  public <T> T during(String phase, Supplier<T> step) {
    advanced(phase, 0, 1);
    return step.get();
  }

  /** Waits until no other call uses these results, and keeps them until the caller of the job has used them. */
  public void hold(List<HeldResults.Name> names) {
    boolean submitted = context.otherNodes().isCluster();
    held.hold(names.stream().map(name -> submitted ? name.ofCluster() : name).toList(), this::waiting, this::cancelRequested);
  }

  /** The same for the last test in each of these folders, and for what follows from it. */
  public void holdResultsIn(Path... folders) {
    hold(Stream.of(folders).map(HeldResults.Name::resultsIn).toList());
  }

  @Override
  public HeldResults heldResults() {
    return held.share();
  }

  public void warn(Warning.Kind kind, String message) {
    warn(new Warning(kind, message));
  }

  @Override
  public void warn(Warning warning) {
    warnings.add(warning);
    listener.warn(warning);
  }

  @Override
  public void waiting(String reason) {
    listener.waiting(reason);
  }

  @Override
  public void processorsUsed(String reason) {
    warnings.add(new Warning(Warning.Kind.RUN, Backend.PROCESSORS_USED + reason));
    listener.processorsUsed(reason);
  }

  @Override
  public void advanced(String phase, long done, long total) {
    if (cancelRequested() && !Set.of(TRAINING, PILOT_RUN, CROSS_VALIDATION).contains(phase)) {
      throw new CancellationException("cancelled during this step: " + phase);
    }
    listener.advanced(phase, done, total);
  }

  @Override
  public void report(JobEvent event) {
    listener.report(event);
  }

  @Override
  public OutputCheck outputs() {
    return listener.outputs();
  }

  @Override
  public void loopCompleted(LoopSummary summary) {
    listener.loopCompleted(summary);
  }

  @Override
  public void trialCompleted(int trial, int task, double seconds) {
    listener.trialCompleted(trial, task, seconds);
  }

  @Override
  public void stoppedEarly(String why) {
    listener.stoppedEarly(why);
  }

  @Override
  public boolean stopRequested() {
    return listener.stopRequested() || cancelRequested();
  }

  @Override
  public boolean cancelRequested() {
    return listener.cancelRequested();
  }
}
