package io.entrain.gpu.batch;

import io.entrain.config.NoiseGenerator;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NeuronPerturbation;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.Probes;
import io.entrain.engine.simulation.TrialDefinition;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.shard.DevicePerturbation;
import io.entrain.input.TrialCurrents;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Describes the trials of one run for a device: it writes their structures {@code Trial}, and keeps the arrays to which these point. */
final class TrialWriter {
  private final Device device;
  private final TrialLayout layout;
  private final boolean noisy;
  private final int currentSums;
  private final TrialTables tables;
  private final Map<Integer, DeviceSums> sums = new HashMap<>();
  private final KernelArguments fields = new KernelArguments();

  /** The fields behind the arrays, for each trial of the present group. */
  private final List<long[]> descriptions = new ArrayList<>();

  /** {@code currentSums}: see {@link StepSchedule#sums}. */
  TrialWriter(Device device, NetworkModel model, int currentSums) {
    this.device = device;
    this.currentSums = currentSums;
    layout = TrialLayout.of(model);
    noisy = model.constants().noise().isPresent();
    tables = new TrialTables(device, layout);
  }

  /** Begins a group, see {@link TrialTables#beginGroup}. */
  void beginGroup(long keptTableBytes) {
    tables.beginGroup(keptTableBytes);
    descriptions.clear();
  }

  /** The memory of the tables of the present group. */
  long tableBytes() {
    return tables.bytesOfGroup();
  }

  /** The sizes of the arrays of a trial, in the order of {@link TrialArray}. */
  long[] arrayBytes(ProbedTrial trial) {
    TrialCurrents currents = trial.definition().trialCurrents();
    int factors = currents == null ? 0 : tables.currents(currents, trial.definition().streams()).factors();
    return TrialArray.ALL.stream().mapToLong(array -> array.bytes(layout, trial, factors, currentSums)).toArray();
  }

  /** Adds the next trial of the group, and copies the tables to the device that it does not have. */
  void add(ProbedTrial trial) {
    TrialDefinition definition = trial.definition();
    TrialDefinition.Streams streams = definition.streams();
    NeuronPerturbation perturbation = definition.perturbation();
    TrialCurrents currents = definition.trialCurrents();
    fields.clear();
    addProbes(trial);
    boolean drives = false;
    if (perturbation == null) {
      DevicePerturbation.addNoneTo(fields);
      fields.nullPointer().nullPointer();
    } else {
      DeviceChange change = tables.change(perturbation);
      change.neurons().addTo(fields);
      fields.pointer(change.silencedInputs()).int64(perturbation.holds() ? tables.targets(definition.targets()) : 0);
      drives = change.drives();
    }
    fields.int64(tables.stimulus(definition.stimulus())).int64(tables.rates(definition.feedForwardRates()));
    fields.int64(currents == null ? 0 : tables.currents(currents, streams).structure().address());
    fields.int64(streams.potentials().key()).int64(streams.feedForward().key()).int64(streams.noise().key());
    fields.int32(definition.number()).int32(definition.currentsNumber()).int32(definition.currentsSign());
    fields.int32(noisy && streams.generator() == NoiseGenerator.TABLE ? 1 : 0).int32(drives ? 1 : 0);
    descriptions.add(fields.structure().toArray(ValueLayout.JAVA_LONG));
  }

  private void addProbes(ProbedTrial trial) {
    Probes probes = trial.probes();
    DeviceSums own = probes.summed() ? sums.computeIfAbsent(trial.condition(), _ -> new DeviceSums(device, trial.comparedTargets())) : null;
    int exponent = own == null ? 0 : own.currentExponent();
    tables.addSampling(probes.sampling(), fields);
    fields.int64(probes.summed() || probes.periods().length > 0 ? tables.targets(trial.comparedTargets()) : 0);
    fields.int64(own == null ? 0 : own.addTrial()).int64(tables.neurons(probes.averaged())).int64(tables.periods(probes.periods()));
    fields.int32(probes.averaged().length).int32(probes.periods().length).int32(exponent).int32(ConditionSums.squareExponent(exponent));
    fields.int32(probes.needsAverages() ? 1 : 0).int32(probes.inputSpikes() ? 1 : 0);
  }

  /** The size of the structure {@code Trial}. The group must have a trial. */
  int structureBytes() {
    return (TrialArray.ALL.size() + descriptions.getFirst().length) * Long.BYTES;
  }

  /** The structures of the present group, whose arrays are in a buffer. */
  MemorySegment structures(TrialGroup group, DeviceBuffer arrays) {
    LongBuffer words = LongBuffer.allocate(group.size() * structureBytes() / Long.BYTES);
    for (int index = 0; index < group.size(); index++) {
      for (TrialArray array : TrialArray.ALL) {
        words.put(arrays.address() + group.offset(array, index));
      }
      words.put(descriptions.get(index));
    }
    return MemorySegment.ofArray(words.array());
  }

  /** The sums of each condition over the trials since the last call, whose currents must have been reduced. */
  Map<Integer, ConditionSums> takeSums() {
    Map<Integer, ConditionSums> taken = new HashMap<>();
    sums.forEach((condition, own) -> own.take().ifPresent(present -> taken.put(condition, present)));
    return taken;
  }
}
