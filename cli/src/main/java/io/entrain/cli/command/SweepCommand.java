package io.entrain.cli.command;

import io.entrain.cli.cluster.SweepSubmission;
import io.entrain.cli.output.Screen;
import io.entrain.cli.output.SweepOutput;
import io.entrain.cli.plot.Format;
import io.entrain.job.sweep.SweepJob;
import io.entrain.request.Section;
import io.entrain.request.SweepRequest;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Runs a parameter sweep. In the root of a cluster, each network can be submitted as a separate run. */
public final class SweepCommand extends JobCommand {
  @Section("On a cluster")
  @Option(
      names = "--root",
      paramLabel = "PATH",
      defaultValue = "",
      description = "With --submit: if this is the root directory of the nodes, the networks are initialised here, and each becomes a "
          + "separate run; run the command without --submit to compare them. Otherwise, the whole sweep is one run (default: the working "
          + "directory).")
  private Path root;

  public SweepCommand() {
    super(new SweepRequest());
  }

  @Override
  public Integer call() {
    if (!submission.given() || (root.toString().isEmpty() && !SweepSubmission.isRootOfNodes(root))) {
      return super.call();
    }
    SweepRequest sweep = (SweepRequest) request;
    sweep.initialiseOnly = true;
    Screen screen = chosenScreen();
    SweepSubmission runs = new SweepSubmission(submission.connect(spec()), root, screen);
    try (SweepOutput console = new SweepOutput(screen, true, Format.parse(sweep.format))) {
      return runs.submit(SweepJob.run(sweep, console.sweepContext(threads.given(), gpu.count())).networks(), sweep.loops);
    }
  }
}
