package io.entrain.cli;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.cluster.job.JobRunner;
import io.entrain.cluster.run.Job;
import io.entrain.config.ConfigException;
import io.entrain.job.CrossValidationJob;
import io.entrain.job.FitJob;
import io.entrain.job.JobEvent;
import io.entrain.job.JobListener;
import io.entrain.job.PerturbJob;
import io.entrain.job.TestJob;
import io.entrain.job.TrainJob;
import io.entrain.job.Warning;
import io.entrain.metrics.SpikeFormat;
import io.entrain.perturbation.PerturbationOptions;
import io.entrain.perturbation.TimeOrigin;
import io.entrain.plot.FigureException;
import io.entrain.plot.Format;
import io.entrain.training.LoopSummary;
import io.entrain.training.LoopView;
import io.entrain.training.TestOptions;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/** Runs submitted jobs on a node. They write the same files as their commands, and what these print goes to the events of the run. */
final class SubmittedJobs implements JobRunner {
  @Override
  public boolean run(Job job, Path directory, Hardware hardware, Observer observer) {
    Screen screen = Screen.inBackground(observer::printed);
    try {
      Format format = Format.parse(Objects.requireNonNullElse(job.format(), Format.PDF.extension()));
      JobConsole.Contexts contexts =
          console -> console.context(hardware.threads(), hardware.gpus(), 1).restrictedTo(hardware.devices())
              .with(new Relay(console, observer));
      switch (job) {
        case Job.Fit fit -> {
          return FitOutput
              .run(new FitJob.Request(directory, Path.of(fit.recording()), fit.spec()), screen, "entrain resume", format, contexts);
        }
        case Job.CrossValidate all -> {
          return CrossValidationOutput.run(
              new CrossValidationJob.Request(directory, Path.of(all.recording()), all.spec(), all.seeds()), screen, "entrain resume",
              contexts);
        }
        case Job.Test test -> TestOutput.run(request(test, directory), screen, test.noPlot() ? null : format, contexts);
        case Job.Perturb perturb -> VerdictOutput.run(request(perturb, directory), screen, perturb.noPlot() ? null : format, contexts);
      }
      return true;
    } catch (ConfigException | FigureException e) {
      throw new ConfigException(Screen.withFlags(String.valueOf(e.getMessage())), e);
    }
  }

  private static TestJob.Request request(Job.Test test, Path directory) {
    OptionConverters.Neurons spikes = converted("--spikes", test.spikes(), new OptionConverters.Neurons.AllOrSome()::convert);
    SpikeFormat format = SpikeFormat.parse(Objects.requireNonNullElse(test.spikesFormat(), TestCommand.DEFAULT_SPIKES_FORMAT));
    return new TestJob.Request(
        directory, Objects.requireNonNullElse(test.trials(), TestJob.DEFAULT_TRIALS),
        OptionConverters.Neurons.indices(converted("--neurons", test.neurons(), new OptionConverters.Neurons.Converter()::convert)),
        checkpoint(test.restore()), spikes == null ? null : new TestOptions.SpikeOutput(OptionConverters.Neurons.indices(spikes), format));
  }

  private static PerturbJob.Request request(Job.Perturb perturb, Path directory) {
    return new PerturbJob.Request(
        directory, PerturbationOutput.change(perturb.change()), perturb.from(), perturb.to(), TimeOrigin.ALIGNMENT_EVENT,
        path(perturb.perturbations()), Objects.requireNonNullElse(perturb.trials(), PerturbationOptions.TRIALS), perturb.controls(),
        checkpoint(perturb.restore()), null, path(perturb.recording()));
  }

  private static @Nullable Path path(@Nullable String file) {
    return file == null ? null : Path.of(file);
  }

  private static @Nullable RestorePoint checkpoint(@Nullable String text) {
    return OptionConverters.Checkpoint.point(converted("--restore", text, new OptionConverters.Checkpoint()::convert));
  }

  private static <T> @Nullable T converted(String option, @Nullable String text, Function<String, T> converter) {
    try {
      return text == null ? null : converter.apply(text);
    } catch (TypeConversionException e) {
      throw new ConfigException(option + ": " + e.getMessage(), e);
    }
  }

  /** Passes all but single trials to the console, tells the cluster of loops, and stops the job when the cluster asks for it. */
  private record Relay(JobConsole console, Observer observer) implements JobListener {
    @Override
    public void advanced(String phase, long done, long total) {
      console.advanced(phase, done, total);
    }

    @Override
    public void warn(Warning warning) {
      console.warn(warning);
    }

    /** The console would say how to continue a training that was stopped, but the cluster does that. */
    @Override
    public void report(JobEvent event) {
      if (!(event instanceof TrainJob.Result training) || training.complete()) {
        console.report(event);
      }
    }

    @Override
    public void loopCompleted(LoopSummary summary) {
      observer.trained(LoopView.of(summary));
      console.loopCompleted(summary);
    }

    @Override
    public void stoppedEarly(String why) {
      console.stoppedEarly(why);
    }

    @Override
    public boolean cancelRequested() {
      return observer.stopRequested();
    }
  }
}
