package io.entrain.gpu.shard;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.TrialSegments;
import org.jspecify.annotations.Nullable;

/**
 * The external stimulus of a range of neurons. It stays on the device from trial to trial if there is enough memory; otherwise, only the
 * rows that the next steps need are there.
 */
final class DeviceStimulus {
  private final TimeConfig time;
  private final PresentRows rows;

  private @Nullable StimulusRows source;
  private int first;
  private int last;

  /** The last step of the segment that is loaded. */
  private int loaded;

  /** Place of the row of step {@link #first}. */
  private int firstPlace;

  /** What the first rows on the device were drawn from, if they can be used again, and their number. */
  private @Nullable Object drawnFrom;

  private int drawn;

  DeviceStimulus(Device device, TimeConfig time, int neurons) {
    this.time = time;
    rows = new PresentRows(device, neurons, time.stimulusRows(), TrialSegments.STEPS);
  }

  /** Sets the stimulus of a trial; null if there is none. */
  void begin(@Nullable StimulusRows stimulus) {
    source = stimulus;
    loaded = 0;
  }

  /** Copies the rows from a step to the end of its segment to the device, unless they are there. */
  void load(int firstStep) {
    if (firstStep <= loaded) {
      return;
    }
    loaded = TrialSegments.end(firstStep, time);
    first = Math.max(firstStep, time.stimOnStep() + 1);
    last = source == null ? 0 : Math.min(loaded, time.stimOffStep() - 1);
    boolean stays = rows.places() == time.stimulusRows();
    firstPlace = stays && first <= last ? first - time.stimOnStep() - 1 : 0;
    if (source == null) {
      return;
    }
    Object drawnNow = stays ? source.source() : null;
    if (drawnNow == null || !drawnNow.equals(drawnFrom)) {
      drawnFrom = drawnNow;
      drawn = 0;
    }
    for (int step = first; step <= last; step++) {
      int number = step - time.stimOnStep() - 1;
      if (number >= drawn) {
        RealArray row = source.row(number);
        rows.put(firstPlace + step - first, row, source.column(), source.isStored());
        drawn = drawnNow == null ? 0 : number + 1;
      }
    }
    rows.flush();
  }

  /** Adds the structure {@code Stimulus}. */
  void addTo(KernelArguments arguments) {
    arguments.int64(rows.address(firstPlace)).int32(first).int32(last);
  }
}
