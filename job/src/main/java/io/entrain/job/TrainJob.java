package io.entrain.job;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import io.entrain.training.experiment.CopiedNetwork;
import io.entrain.training.experiment.ExperimentDirectory;
import java.nio.file.Path;
import java.util.List;

/** Trains the network of a data directory, and saves its learning curve and checkpoints. */
public final class TrainJob implements TrainingListener {
  /**
   * What to train.
   *
   * @param until whether the loops of the options are the last loop. Training then continues from the newest checkpoint if there is one,
   *     so the same request can be repeated until it is complete
   */
  public record Request(Path directory, TrainOptions options, boolean until) {}

  /**
   * What was trained.
   *
   * @param complete false if the listener has stopped the training; a checkpoint of the last loop is saved in any case
   * @param backend the hardware that was chosen
   */
  public record Result(List<LoopSummary> loops, boolean complete, Backend backend, List<Warning> warnings) implements JobEvent {}

  /** Training begins. With {@code copiedWeights}, a fit passes this stage without any loops. */
  public record Started(Request request, boolean copiedWeights) implements JobEvent {}

  private final Request request;
  private final Reporter reporter;
  private int trainedLoops;
  private boolean stoppedEarly;

  private TrainJob(Request request, Reporter reporter) {
    this.request = request;
    this.reporter = reporter;
  }

  public static Result run(Request request, JobContext context) {
    return run(request, ExperimentDirectory.open(request.directory()), context);
  }

  /** Runs as a step of a job that has opened the directory of the request. */
  public static Result run(Request request, ExperimentDirectory directory, JobContext context) {
    return context.run(reporter -> new TrainJob(request, reporter).run(directory, context));
  }

  private Result run(ExperimentDirectory directory, JobContext context) {
    ExperimentConfig config = directory.loaded().experiment();
    CopiedNetwork.refuseTraining(request.directory(), config);
    Backend backend = HardwareChoice.backend(reporter.context(), directory, 0);
    reporter.report(new Started(request, false));
    reporter.advanced(Reporter.TRAINING, 0, request.options().loops());
    List<LoopSummary> loops = context.trainer().train(request, backend, context.threadsFor(config), this);
    return new Result(loops, isComplete(loops), backend, reporter.warnings());
  }

  private boolean isComplete(List<LoopSummary> loops) {
    if (stoppedEarly || !request.until()) {
      return stoppedEarly || loops.size() == request.options().loops();
    }
    return loops.isEmpty() ? !stopRequested() : loops.getLast().loop() >= request.options().loops();
  }

  @Override
  public void loopCompleted(LoopSummary summary) {
    trainedLoops++;
    reporter.loopCompleted(summary);
    reporter.advanced(Reporter.TRAINING, request.until() ? summary.loop() : trainedLoops, request.options().loops());
  }

  @Override
  public void stoppedEarly(String why) {
    stoppedEarly = true;
    reporter.stoppedEarly(why);
  }

  @Override
  public void warn(String message) {
    reporter.warn(message);
  }

  @Override
  public void waiting(String reason) {
    reporter.waiting(reason);
  }

  @Override
  public void processorsUsed(String reason) {
    reporter.processorsUsed(reason);
  }

  @Override
  public boolean stopRequested() {
    return reporter.stopRequested();
  }
}
