package io.entrain.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.TimeConfig;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.engine.synapse.TraceUpdater;
import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockstepTest {
  private final List<String> remoteCalls = new ArrayList<>();

  /** A trial of 8 steps of 1 ms. Weights are updated in every third step after {@code stimOff}. */
  private static TimeConfig time(int stimOff, int delay) {
    return new TimeConfig(1, stimOff, stimOff, 8 - stimOff, 3, 1, 0, delay, 0, 0);
  }

  /** Runs a partition beside another one. Returns its calls, without the spikes of the other. */
  private static List<String> run(RecordingPartition partition, TimeConfig time, TrialKind kind) {
    List<RecordingPartition> partitions = List.of(partition, new RecordingPartition(16, 32, time.delaySteps()));
    Lockstep lockstep = new Lockstep(partitions, null, null, List.of(), time, 1);
    PartitionThreads.run(0, 2, lockstep, index -> lockstep.run(index, 1, kind, null, TrialObserver.NONE));
    return partition.calls().stream().filter(call -> !call.endsWith("neuron 16")).toList();
  }

  /** Spikes of neurons 16 to 31, of which neuron 20 fires in every step. */
  private final class OneRemoteRange implements RemoteSpikes {
    @Override
    public List<NeuronRange> ranges() {
      return List.of(new NeuronRange(16, 32));
    }

    @Override
    public void exchange(int trial, int first, int last, LocalSpikes local, Runnable meanwhile) {
      meanwhile.run();
      remoteCalls.add("exchange " + first + "-" + last + " of trial " + trial + " with " + local.ranges() + " ranges");
    }

    @Override
    public SpikeList spikes(int index, int step) {
      SpikeList spikes = new SpikeList(1);
      spikes.add(20);
      return spikes;
    }
  }

  private final class RecordingTraces implements TraceUpdater {
    @Override
    public void begin() {
      remoteCalls.add("begin");
    }

    @Override
    public void addSpike(int neuron, int step) {
      remoteCalls.add("neuron " + neuron + " at " + step);
    }

    @Override
    public void set(double[] values) {
      remoteCalls.add("set");
    }

    @Override
    public void advanceTo(int step) {
      remoteCalls.add("advance to " + step);
    }
  }

  @Test
  void shouldDeliverSpikesOnceInEveryDelay() {
    assertThat(run(new RecordingPartition(0, 5, 3), time(0, 3), TrialKind.TEST))
        .containsExactly(
            "begin", "steps 1-3", "deliver 1: neuron 0", "deliver 2: neuron 0", "deliver 3: neuron 0", "steps 4-6", "deliver 4: neuron 0",
            "deliver 5: neuron 0", "deliver 6: neuron 0", "steps 7-8", "deliver 7: neuron 0", "deliver 8: neuron 0", "end");
  }

  @Test
  void shouldAlsoDeliverSpikesBeforeTheWeightsChange() {
    assertThat(run(new RecordingPartition(0, 5, 8), time(3, 8), TrialKind.TRAINING))
        .containsExactly(
            "begin", "steps 1-5", "deliver 1: neuron 0", "deliver 2: neuron 0", "deliver 3: neuron 0", "deliver 4: neuron 0",
            "deliver 5: neuron 0", "traces 3", "traces 6", "learn 6 with 16", "steps 6-8", "deliver 6: neuron 0", "deliver 7: neuron 0",
            "deliver 8: neuron 0", "end");
  }

  @Test
  void shouldLetASinglePartitionDeliverItsSpikesUntilTheNextUpdate() {
    RecordingPartition partition = new RecordingPartition(0, 16, 1);
    new Lockstep(List.of(partition), null, null, List.of(), time(3, 1), 1).run(0, 1, TrialKind.TRAINING, null, TrialObserver.NONE);
    assertThat(partition.calls()).containsExactly("begin", "steps 1-5", "traces 3", "traces 6", "learn 6 with 0", "steps 6-8", "end");
  }

  @Test
  void shouldDeliverSpikesInAscendingOrderOfNeuron() {
    List<RecordingPartition> partitions = List.of(new RecordingPartition(0, 16, 1), new RecordingPartition(32, 40, 1));
    Lockstep lockstep = new Lockstep(partitions, new OneRemoteRange(), null, List.of(), time(0, 1), 1);
    PartitionThreads.run(0, 2, lockstep, index -> lockstep.run(index, 1, TrialKind.TEST, null, TrialObserver.NONE));
    assertThat(partitions).allSatisfy(
        partition -> assertThat(partition.calls()).filteredOn(call -> call.startsWith("deliver"))
            .isEqualTo(
                IntStream.rangeClosed(1, 8)
                    .boxed()
                    .flatMap(step -> IntStream.of(0, 20, 32).mapToObj(neuron -> "deliver " + step + ": neuron " + neuron))
                    .toList()));
  }

  @Test
  void shouldLetEveryThreadPrepareTheNextStepDuringAnExchange() {
    List<RecordingPartition> partitions = List.of(new RecordingPartition(0, 16, 3), new RecordingPartition(32, 40, 3));
    Lockstep lockstep = new Lockstep(partitions, new OneRemoteRange(), null, List.of(), time(0, 3), 1);
    PartitionThreads.run(0, 2, lockstep, index -> lockstep.run(index, 1, TrialKind.TEST, null, TrialObserver.NONE));
    assertThat(partitions).allSatisfy(
        partition -> assertThat(partition.calls()).filteredOn(call -> !call.startsWith("deliver"))
            .containsExactly("begin", "steps 1-3", "ahead 4", "steps 4-6", "ahead 7", "steps 7-8", "end"));
  }

  @Test
  void shouldKeepTheOrderOfShortAndLongListsOfSpikes() {
    int[] firing = {3, 100, 40, 40, 0, 2};
    List<RecordingPartition> partitions =
        IntStream.range(0, firing.length).mapToObj(i -> new RecordingPartition(112 * i, 112 * i + 112, 1, firing[i])).toList();
    Lockstep lockstep = new Lockstep(partitions, null, null, List.of(), time(0, 1), 1);
    PartitionThreads.run(0, firing.length, lockstep, index -> lockstep.run(index, 1, TrialKind.TEST, null, TrialObserver.NONE));
    List<String> expected =
        IntStream.range(0, firing.length).flatMap(i -> IntStream.range(112 * i, 112 * i + firing[i]))
            .mapToObj(neuron -> "deliver 2: neuron " + neuron).toList();
    assertThat(partitions.getLast().calls()).filteredOn(call -> call.startsWith("deliver 2")).isEqualTo(expected);
  }

  @Test
  void shouldUpdateTheTracesOfRemoteNeuronsAfterEveryExchange() {
    Lockstep lockstep =
        new Lockstep(List.of(new RecordingPartition(0, 16, 8)), new OneRemoteRange(), null, List.of(new RecordingTraces()), time(3, 8), 1);
    lockstep.run(0, 7, TrialKind.TRAINING, null, TrialObserver.NONE);
    assertThat(remoteCalls)
        .containsExactly(
            "begin", "exchange 1-5 of trial 7 with 1 ranges", "neuron 20 at 1", "neuron 20 at 2", "neuron 20 at 3", "neuron 20 at 4",
            "neuron 20 at 5", "advance to 3", "advance to 6", "exchange 6-8 of trial 7 with 1 ranges", "neuron 20 at 6", "neuron 20 at 7",
            "neuron 20 at 8");
  }

  /** Chooses one and two partitions per thread in turn. */
  private static final class Alternating extends ThreadChoice {
    private final int interval;
    private int partitionsPerThread = 1;

    Alternating(int interval) {
      super(interval);
      this.interval = interval;
    }

    @Override
    int partitionsPerThread() {
      return partitionsPerThread;
    }

    @Override
    int steps() {
      return partitionsPerThread * interval;
    }

    @Override
    void measured(int count, long nanos, double waiting) {
      partitionsPerThread = 3 - partitionsPerThread;
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "2, 2", "2, 8", "3, 3", "4, 8"})
  void shouldRunEveryPartitionThroughAllStepsIfThreadsShareTheWork(int threads, int choiceInterval) {
    List<RecordingPartition> partitions =
        IntStream.range(0, threads).mapToObj(index -> new RecordingPartition(16 * index, 16 * index + 16, 1)).toList();
    Lockstep lockstep =
        new Lockstep(partitions, null, null, List.of(), time(2, 1), new Alternating(choiceInterval), new Alternating(choiceInterval));
    for (int trial = 1; trial <= 20; trial++) {
      int number = trial;
      partitions.forEach(partition -> partition.calls().clear());
      PartitionThreads.run(0, threads, lockstep, index -> lockstep.run(index, number, TrialKind.TRAINING, null, TrialObserver.NONE));
      assertThat(partitions).allSatisfy(partition -> {
        int partner = 16 * threads - partition.range().to();
        assertThat(partition.calls()).filteredOn(call -> !call.startsWith("deliver"))
            .containsExactly(
                "begin", "steps 1-1", "steps 2-2", "traces 3", "learn 3 with " + partner, "steps 3-3", "steps 4-4", "steps 5-5", "traces 6",
                "learn 6 with " + partner, "steps 6-6", "steps 7-7", "steps 8-8", "end");
      });
      assertThat(partitions).allSatisfy(
          partition -> assertThat(partition.calls()).filteredOn(call -> call.startsWith("deliver")).hasSize(8 * threads));
    }
  }

  /** Keeps all threads, and counts the steps of which it is told. */
  private static final class Counting extends ThreadChoice {
    private int counted;

    Counting() {
      super(1);
    }

    @Override
    void measured(int count, long nanos, double waiting) {
      counted += count;
    }
  }

  /** Half of the threads can be faster between updates and much slower during them. */
  @ParameterizedTest
  @CsvSource({"TRAINING, 5, 3", "TEST, 8, 0"})
  void shouldChooseThreadsSeparatelyForStepsWithLearning(TrialKind kind, int without, int with) {
    List<RecordingPartition> partitions = List.of(new RecordingPartition(0, 16, 1), new RecordingPartition(16, 32, 1));
    List<Counting> choices = List.of(new Counting(), new Counting());
    Lockstep lockstep = new Lockstep(partitions, null, null, List.of(), time(3, 1), choices.getFirst(), choices.getLast());
    PartitionThreads.run(0, 2, lockstep, index -> lockstep.run(index, 1, kind, null, TrialObserver.NONE));
    assertThat(choices).extracting(choice -> choice.counted).containsExactly(without, with);
  }

  @Test
  void shouldEndAllThreadsWhenOneFails() {
    List<RecordingPartition> partitions = List.of(new RecordingPartition(0, 16, 1), new RecordingPartition(16, 32, 1));
    Lockstep lockstep = new Lockstep(partitions, null, null, List.of(), time(0, 1), 1);
    IllegalStateException failure = new IllegalStateException("no observer");
    TrialObserver observer = range -> {
      if (range.from() == 16) {
        throw failure;
      }
      return new TrialObserver.RangeObserver() {};
    };
    assertThatThrownBy(
        () -> PartitionThreads.run(0, 2, lockstep, index -> lockstep.run(index, 1, TrialKind.TEST, null, observer))).isSameAs(failure);
    assertThatThrownBy(() -> lockstep.run(0, 2, TrialKind.TEST, null, TrialObserver.NONE))
        .isInstanceOf(NetworkPartLostException.class)
        .hasCause(failure);
  }
}
