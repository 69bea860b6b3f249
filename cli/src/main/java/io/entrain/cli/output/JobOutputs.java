package io.entrain.cli.output;

import io.entrain.cli.plot.FigureException;
import io.entrain.cli.plot.Format;
import io.entrain.cluster.job.JobOutput;
import io.entrain.config.ConfigException;
import io.entrain.files.HeldResults;
import io.entrain.job.AnalyseJob;
import io.entrain.job.CompareJob;
import io.entrain.job.CompareRatesJob;
import io.entrain.job.EmbedJob;
import io.entrain.job.ExportJob;
import io.entrain.job.FailedFitException;
import io.entrain.job.ImportJob;
import io.entrain.job.InitJob;
import io.entrain.job.JobContext;
import io.entrain.job.JobEvent;
import io.entrain.job.PerturbJob;
import io.entrain.job.RewireJob;
import io.entrain.job.ScreenJob;
import io.entrain.job.TestJob;
import io.entrain.job.Warning;
import io.entrain.job.convert.ConvertJob;
import io.entrain.job.convert.InspectJob;
import io.entrain.job.fit.CompareFoldsJob;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.DirectoryIdentity;
import io.entrain.job.fit.FitJob;
import io.entrain.job.fit.PerturbFoldsJob;
import io.entrain.job.fit.ReportJob;
import io.entrain.job.fit.ResultsJob;
import io.entrain.job.learning.TrainTaskJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.request.AnalyseRequest;
import io.entrain.request.CompareRequest;
import io.entrain.request.ConvertRequest;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.EmbedRequest;
import io.entrain.request.ExportRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.ImportRequest;
import io.entrain.request.InitRequest;
import io.entrain.request.InspectRequest;
import io.entrain.request.PerturbRequest;
import io.entrain.request.ReportRequest;
import io.entrain.request.Request;
import io.entrain.request.ResultsRequest;
import io.entrain.request.RewireRequest;
import io.entrain.request.Submittable;
import io.entrain.request.SweepRequest;
import io.entrain.request.TestRequest;
import io.entrain.request.TrainTaskRequest;
import io.entrain.training.LoopSummary;
import io.entrain.training.output.OutputCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Knows for each request how its job is shown: by a command, or by a node, which finds this class as a service. */
public final class JobOutputs implements JobOutput.Provider {
  /** Runs a job on this machine, shows it, and returns the exit code. {@code command}: what continues it if it is stopped. */
  public static int run(Request request, Screen screen, String command, @Nullable Integer threads, @Nullable Integer gpus) {
    try (Shown<?, ?> shown = open(request, screen, command)) {
      request.directoryToMake().map(HeldResults.Name::of).ifPresent(shown.console::hold);
      Object result = shown.run(threads, gpus);
      return switch (result) {
        case FitJob.Result fit -> exitCode(((FitRequest) request).directory, fit.evaluation().isPresent(), fit.warnings());
        case CrossValidationJob.Result study -> exitCode(((CrossValidateRequest) request).directory, study.complete(), study.warnings());
        case EmbedJob.Result embedded ->
            exitCode(((EmbedRequest) request).directory, embedded.evaluation() != null, embedded.warnings());
        case SweepJob.Result sweep -> SweepOutput.exitCode(sweep);
        default -> ExitCode.OK;
      };
    }
  }

  private static int exitCode(Path directory, boolean complete, List<Warning> warnings) {
    if (complete) {
      FailedFitException.throwIfFailed(directory, warnings);
    }
    return complete ? ExitCode.OK : ExitCode.INTERRUPTED;
  }

  @Override
  public JobOutput open(Submittable request, Consumer<String> lines) {
    return drawing(() -> open(request, Screen.inBackground(lines), "entrain resume"));
  }

  private static Shown<?, ?> open(Request request, Screen screen, String command) {
    Format figures = request.figureFormat() == null ? null : Format.parse(request.figureFormat());
    return switch (request) {
      case InitRequest init -> new Shown<>(new JobConsole(screen), context -> InitJob.run(init, context), JobConsole::printResult);
      case FitRequest fit -> new Shown<>(
          new FitOutput(screen, command, fit.directory, Format.parse(fit.format)), context -> FitJob.run(fit, context),
          FitOutput::printAll);
      case CrossValidateRequest all -> {
        CrossValidationOutput console = new CrossValidationOutput(screen, all.directory);
        console.handleSignals(true);
        yield new Shown<>(console, context -> CrossValidationJob.run(all, context), (_, result) -> console.printAll(result, command));
      }
      case EmbedRequest embed -> new Shown<>(
          new EmbedOutput(screen, command, embed.directory, Format.parse(embed.format)), context -> EmbedJob.run(embed, context),
          EmbedOutput::printAll);
      case TrainTaskRequest task -> new Shown<>(
          new JobConsole(screen, figures), context -> TrainTaskJob.run(task, context),
          (console, result) -> ShortOutputs.task(console, result, task.directory));
      case SweepRequest sweep -> new Shown<>(
          new SweepOutput(screen, Format.parse(sweep.format)), context -> SweepJob.run(sweep, context),
          SweepOutput::print);
      case TestRequest test -> new Shown<>(
          new TestOutput(screen, figures), context -> TestJob.run(test, context),
          (console, result) -> console.printAll(result, test.directory, figures));
      case PerturbRequest perturb when DirectoryIdentity.of(perturb.directory) instanceof DirectoryIdentity.Study -> new Shown<>(
          new VerdictOutput(screen, perturb, null), context -> PerturbFoldsJob.run(perturb, context), VerdictOutput::print);
      case PerturbRequest perturb when perturb.each -> new Shown<>(
          new VerdictOutput(screen, perturb, figures), context -> ScreenJob.run(perturb, context), VerdictOutput::print);
      case PerturbRequest perturb -> new Shown<>(
          new VerdictOutput(screen, perturb, figures), context -> PerturbJob.run(perturb, context), VerdictOutput::print);
      case CompareRequest compare when DirectoryIdentity.of(compare.directory) instanceof DirectoryIdentity.Study -> new Shown<>(
          new JobConsole(screen), context -> CompareFoldsJob.run(compare, context), (console, result) -> {
            console.screen.result(result);
            console.show(result.document(), compare.directory, Map.of());
          });
      case CompareRequest compare when figures != null -> new Shown<>(
          new CompareOutput(screen, figures), context -> CompareJob.run(compare, context),
          CompareOutput::print);
      case CompareRequest compare -> new Shown<>(
          new CompareOutput(screen, null), context -> CompareRatesJob.run(compare.directory, compare.binMs, context),
          CompareOutput::print);
      case AnalyseRequest analyse -> new Shown<>(
          new AnalyseOutput(screen, Format.parse(analyse.format)), context -> AnalyseJob.run(analyse, context), AnalyseOutput::print);
      case ConvertRequest convert -> new Shown<>(
          new ConvertOutput(screen), context -> ConvertJob.run(convert, context), (console, result) -> console.print(convert, result));
      case InspectRequest inspect -> new Shown<>(
          new InspectOutput(screen), context -> InspectJob.run(inspect, context), (console, result) -> console.print(inspect.path, result));
      case ExportRequest export -> new Shown<>(new JobConsole(screen), context -> ExportJob.run(export, context), ShortOutputs::export);
      case RewireRequest rewire -> new Shown<>(new JobConsole(screen), context -> RewireJob.run(rewire, context), ShortOutputs::rewired);
      case ImportRequest imported -> new Shown<>(
          new JobConsole(screen), context -> ImportJob.run(imported, context),
          (console, result) -> ShortOutputs.imported(console, result, imported.directory));
      case ReportRequest report -> new Shown<>(new JobConsole(screen), context -> ReportJob.run(report, context), ShortOutputs::report);
      case ResultsRequest list -> new Shown<>(new JobConsole(screen), context -> ResultsJob.run(list, context), ShortOutputs::results);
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
  private record Shown<C extends JobConsole, R>(C console, Function<JobContext, R> job, BiConsumer<C, R> printer) implements JobOutput {
    R run(@Nullable Integer threads, @Nullable Integer gpus) {
      R result = job.apply(console instanceof SweepOutput sweep ? sweep.sweepContext(threads, gpus) : console.context(threads, gpus, 1));
      printer.accept(console, result);
      return result;
    }

    @Override
    public void advanced(String phase, long done, long total) {
      console.advanced(phase, done, total);
    }

    @Override
    public OutputCheck outputs() {
      return console.outputs();
    }

    @Override
    public HeldResults heldResults() {
      return console.heldResults();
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
    @SuppressWarnings("unchecked") // the node has run the job of the same request
    public void ended(Object result) {
      drawing(() -> {
        printer.accept(console, (R) result);
        return result;
      });
    }

    @Override
    public void close() {
      console.close();
    }
  }
}
