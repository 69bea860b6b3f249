package io.entrain.cli.resources;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import oshi.hardware.CentralProcessor;
import oshi.hardware.GlobalMemory;
import oshi.hardware.GpuStats;
import oshi.hardware.GraphicsCard;
import oshi.hardware.HardwareAbstractionLayer;
import oshi.software.os.OSProcess;
import oshi.software.os.OperatingSystem;
import oshi.spi.SystemInfoFactory;
import oshi.spi.SystemInfoProvider;

/** Measures what this process and its machine use. Not thread-safe. The first call of the constructor may take half a second. */
public final class ResourceMeter implements AutoCloseable {
  private final OperatingSystem system;
  private final CentralProcessor processor;
  private final GlobalMemory memory;
  private final List<GpuStats> gpus;
  private final ProcessorEnergy energy;
  private OSProcess process;
  private long[] ticks;
  private long nanos;

  public ResourceMeter() {
    this(ProcessorEnergy.LINUX);
  }

  ResourceMeter(Path energyCounters) {
    SystemInfoProvider info = SystemInfoFactory.create();
    HardwareAbstractionLayer hardware = info.getHardware();
    system = info.getOperatingSystem();
    processor = hardware.getProcessor();
    memory = hardware.getMemory();
    gpus = reporting(hardware.getGraphicsCards());
    energy = ProcessorEnergy.find(energyCounters);
    process = system.getCurrentProcess();
    ticks = processor.getSystemCpuLoadTicks();
    nanos = System.nanoTime();
    energy.joules();
  }

  /** The GPUs whose driver tells how busy they are. Displays of servers do not. */
  private static List<GpuStats> reporting(List<GraphicsCard> cards) {
    List<GpuStats> gpus = new ArrayList<>();
    for (GraphicsCard card : cards) {
      GpuStats stats = card.createStatsSession();
      if (stats.getGpuUtilization() >= 0) {
        gpus.add(stats);
      } else {
        stats.close();
      }
    }
    return gpus;
  }

  /** Why the power of the processors cannot be measured; empty if it can. */
  public String powerProblem() {
    return energy.problem();
  }

  /** Measures the time since the last call, or since the meter was created. */
  public ResourceSample measure() {
    long now = System.nanoTime();
    double seconds = Math.max(now - nanos, 1) * 1e-9;
    nanos = now;
    OSProcess before = process;
    process = system.getCurrentProcess();
    long[] ticksBefore = ticks;
    ticks = processor.getSystemCpuLoadTicks();
    int processors = processor.getLogicalProcessorCount();
    OptionalDouble joules = energy.joules();
    return new ResourceSample(
        process.getProcessCpuLoadBetweenTicks(before),
        processors * processor.getSystemCpuLoadBetweenTicks(ticksBefore, ticks),
        processors,
        process.getResidentMemory(),
        memory.getTotal() - memory.getAvailable(),
        memory.getTotal(),
        joules.isPresent() ? OptionalDouble.of(joules.getAsDouble() / seconds) : joules,
        gpus.stream().map(ResourceMeter::gpu).toList());
  }

  private static ResourceSample.Gpu gpu(GpuStats stats) {
    return new ResourceSample.Gpu(
        Math.max(0, stats.getGpuUtilization()) / 100,
        Math.max(0, stats.getVramUsed()),
        reported(stats.getPowerDraw()),
        reported(stats.getTemperature()));
  }

  /** Negative numbers stand for what the driver does not report. */
  private static OptionalDouble reported(double value) {
    return value >= 0 ? OptionalDouble.of(value) : OptionalDouble.empty();
  }

  @Override
  public void close() {
    gpus.forEach(GpuStats::close);
  }
}
