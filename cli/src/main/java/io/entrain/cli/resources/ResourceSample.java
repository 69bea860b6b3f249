package io.entrain.cli.resources;

import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * What this process and its machine used since the previous sample, or at its time.
 *
 * @param cores number of processors that this process kept busy on average
 * @param machineCores the same for all processes of the machine
 * @param processors number of logical processors of the machine
 * @param memory resident memory of this process, bytes
 * @param machineMemory memory of the machine that is in use, bytes
 * @param installedMemory memory of the machine, bytes
 * @param watts mean power of the processors, W; empty if it cannot be measured
 * @param gpus the GPUs of the machine that report their use
 */
public record ResourceSample(
    double cores, double machineCores, int processors, long memory, long machineMemory, long installedMemory, OptionalDouble watts,
    List<Gpu> gpus) {
  private static final double GIB = 1L << 30;

  public ResourceSample {
    gpus = List.copyOf(gpus);
  }

  /**
   * A GPU, with all programs that use it.
   *
   * @param load part of the time in which it computed, 0 to 1; for several GPUs, their sum
   * @param memory memory in use, bytes
   * @param watts power, W; empty if the driver does not report it
   * @param celsius temperature, °C; for several GPUs, that of the hottest one; empty if the driver does not report it
   */
  public record Gpu(double load, long memory, OptionalDouble watts, OptionalDouble celsius) {}

  /** The sum over all GPUs, and the highest temperature. The power is empty if one of them does not report it. */
  public Gpu allGpus() {
    boolean known = gpus.stream().allMatch(gpu -> gpu.watts().isPresent());
    double watts = gpus.stream().mapToDouble(gpu -> gpu.watts().orElse(0)).sum();
    return new Gpu(
        gpus.stream().mapToDouble(Gpu::load).sum(),
        gpus.stream().mapToLong(Gpu::memory).sum(),
        known ? OptionalDouble.of(watts) : OptionalDouble.empty(),
        gpus.stream().flatMapToDouble(gpu -> gpu.celsius().stream()).max());
  }

  /** One line for users. */
  public String text() {
    Runtime runtime = Runtime.getRuntime();
    StringBuilder text = new StringBuilder(
        String.format(
            Locale.ROOT, "resources: %.2f of %d cores, memory %.2f GiB, heap %.2f of %.2f GiB; all programs %.2f cores, %.2f of %.2f GiB",
            cores, processors, gib(memory), gib(runtime.totalMemory() - runtime.freeMemory()), gib(runtime.maxMemory()), machineCores,
            gib(machineMemory), gib(installedMemory)));
    watts.ifPresent(power -> text.append(String.format(Locale.ROOT, ", processors %.1f W", power)));
    for (int i = 0; i < gpus.size(); i++) {
      Gpu gpu = gpus.get(i);
      text.append(String.format(Locale.ROOT, ", GPU %d: %.0f%%, %.2f GiB", i, 100 * gpu.load(), gib(gpu.memory())));
      gpu.watts().ifPresent(power -> text.append(String.format(Locale.ROOT, ", %.1f W", power)));
      gpu.celsius().ifPresent(temperature -> text.append(String.format(Locale.ROOT, ", %.0f °C", temperature)));
    }
    return text.toString();
  }

  public static double gib(long bytes) {
    return bytes / GIB;
  }
}
