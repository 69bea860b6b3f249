package io.entrain.cli.output;

import io.entrain.cluster.job.JobOutput;
import io.entrain.cluster.run.Job;
import io.entrain.config.ConfigException;
import io.entrain.job.InitJob;
import io.entrain.job.JobEvent;
import io.entrain.job.PerturbJob;
import io.entrain.job.TestJob;
import io.entrain.job.Warning;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.DirectoryIdentity;
import io.entrain.job.fit.FitJob;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.output.OutputCheck;
import io.entrain.plot.FigureException;
import io.entrain.plot.Format;
import io.entrain.training.LoopSummary;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives submitted jobs the output and the figures of their commands. Nodes find this class as a service. */
public final class BackgroundOutput implements JobOutput.Provider {
  @Override
  public JobOutput open(Job job, Path directory, Consumer<String> lines) {
    Screen screen = Screen.inBackground(lines);
    Format format = drawing(() -> Format.parse(Objects.requireNonNullElse(job.format(), Format.PDF.extension())));
    return switch (job) {
      case Job.Init _ -> new Shown<>(new JobConsole(screen), InitJob.Result.class, JobConsole::printResult);
      case Job.Fit _ -> new Shown<>(new FitOutput(screen, "entrain resume", directory, format), FitJob.Result.class, FitOutput::printAll);
      case Job.CrossValidate _ ->
          new Shown<>(new CrossValidationOutput(screen, directory), CrossValidationJob.Result.class, CrossValidationOutput::print);
      case Job.Sweep _ ->
          new Shown<>(new SweepOutput(screen, false, format), SweepJob.Result.class, (console, result) -> console.print(result, format));
      case Job.Test test -> new Shown<>(
          new TestOutput(screen, test.noPlot() ? null : format), TestJob.Result.class,
          (console, result) -> console.printAll(result, directory, test.noPlot() ? null : format));
      case Job.Perturb _ when DirectoryIdentity.of(directory) instanceof DirectoryIdentity.Study ->
          new Shown<>(new CrossValidationOutput(screen, directory), PerturbFoldsJob.Result.class, CrossValidationOutput::print);
      case Job.Perturb perturb ->
          new Shown<>(new VerdictOutput(screen, directory, perturb.noPlot() ? null : format), PerturbJob.Result.class, (_, _) -> {});
    };
  }

  /** A figure that cannot be drawn is bad input, not a defect. */
  private static <T> T drawing(Supplier<T> step) {
    try {
      return step.get();
    } catch (FigureException e) {
      throw new ConfigException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Passes the reports of a job to the console of its command, and its result to {@code printer}. */
  private record Shown<C extends JobConsole, R>(C console, Class<R> type, BiConsumer<C, R> printer) implements JobOutput {
    @Override
    public void advanced(String phase, long done, long total) {
      console.advanced(phase, done, total);
    }

    @Override
    public OutputCheck outputs() {
      return console.outputs();
    }

    @Override
    public void warn(Warning warning) {
      console.warn(warning);
    }

    @Override
    public void report(JobEvent event) {
      drawing(() -> {
        console.report(event);
        return event;
      });
    }

    @Override
    public void loopCompleted(LoopSummary summary) {
      console.loopCompleted(summary);
    }

    @Override
    public void stoppedEarly(String why) {
      console.stoppedEarly(why);
    }

    @Override
    public void ended(Object result) {
      drawing(() -> {
        printer.accept(console, type.cast(result));
        return result;
      });
    }

    @Override
    public void close() {
      console.close();
    }
  }
}
