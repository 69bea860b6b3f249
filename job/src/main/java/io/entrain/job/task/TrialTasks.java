package io.entrain.job.task;

import io.entrain.training.DividedBatch;
import io.entrain.training.TestedNetwork;
import io.entrain.training.experiment.ExperimentDirectory;
import java.nio.DoubleBuffer;
import java.util.List;
import java.util.stream.IntStream;

/** Simulates the parts of a batch of trials. */
public record TrialTasks(DividedBatch batch) implements Subtasks<DividedBatch.Result> {
  private record Intact(TestedNetwork network) {}

  @Override
  public TaskKind kind() {
    return TaskKind.PARTS;
  }

  @Override
  public List<String> names() {
    return IntStream.rangeClosed(1, batch.parts().size()).mapToObj(part -> "part " + part + " of the trials").toList();
  }

  @Override
  public double seconds(int task) {
    return batch.seconds() / batch.parts().size();
  }

  @Override
  public Class<DividedBatch.Result> resultType() {
    return DividedBatch.Result.class;
  }

  @Override
  public DividedBatch.Result run(int task, Worker worker) {
    DividedBatch.Network stored = batch.network();
    ExperimentDirectory directory = worker.directory(stored.directory(), stored.identity());
    return worker.onHardware(directory, batch.parts().get(task).length, backend -> {
      List<Object> key = List.of(stored, backend.partitions(worker.threads()), backend.getClass());
      Intact intact = worker.shared(Intact.class, key, () -> new Intact(stored.open(directory, backend, worker.threads())));
      TestedNetwork network = worker.shared(
          TestedNetwork.class, List.of(key, batch.cut(), DoubleBuffer.wrap(batch.tonicWeights())), () -> batch.withCut(intact.network));
      return batch.simulate(network, task, worker.progress());
    });
  }
}
