package io.entrain.cli.command;

import io.entrain.cli.cluster.SubmitOptions;
import io.entrain.cli.option.BaseCommand;
import io.entrain.cli.option.GpuOption;
import io.entrain.cli.option.SharedOptions;
import io.entrain.cli.output.JobOutputs;
import io.entrain.cli.plot.Format;
import io.entrain.request.AnalyseRequest;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.EmbedRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.ImportRequest;
import io.entrain.request.PerturbRequest;
import io.entrain.request.Request;
import io.entrain.request.Submittable;
import io.entrain.request.TrainTaskRequest;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command of any request: it runs the job here and shows its result, or submits it. The request has the other options. */
@Command
public final class JobCommand extends BaseCommand {
  /** The commands that have a brief result. */
  private static final Set<Class<?>> BRIEF =
      Set.of(FitRequest.class, CrossValidateRequest.class, EmbedRequest.class, TrainTaskRequest.class, PerturbRequest.class);

  private final Request request;
  private final SharedOptions.Threads threads = new SharedOptions.Threads();
  private final GpuOption gpu = new GpuOption();
  private final SubmitOptions submission = new SubmitOptions();
  private final SharedOptions.ScreenChoice output;

  public JobCommand(Request request) {
    this.request = request;
    output = BRIEF.contains(request.getClass()) ? new SharedOptions.BriefOutput() : new SharedOptions.OutputWithProgress();
  }

  /** The command with all its options. */
  public CommandLine line() {
    CommandLine line = new CommandLine(this).addMixin("request", request).addMixin("output", output);
    if (request instanceof Submittable || request instanceof AnalyseRequest || request instanceof ImportRequest) {
      line.addMixin("threads", threads);
    }
    return request instanceof Submittable ? line.addMixin("gpu", gpu).addMixin("cluster", submission) : line;
  }

  @Override
  public Integer call() {
    request.check();
    if (request instanceof Submittable job && submission.given(spec())) {
      Optional.ofNullable(job.figureFormat()).ifPresent(Format::parse);
      return submission.submit(this, job, output.json());
    }
    return JobOutputs.run(request, output.screen(this), typed(), threads.given(), gpu.count());
  }
}
