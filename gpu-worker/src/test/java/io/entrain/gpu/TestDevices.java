package io.entrain.gpu;

import io.entrain.gpu.driver.Devices;
import io.entrain.gpu.driver.GpuDriver;
import io.entrain.gpu.ptx.PtxDriver;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The devices of the tests that compare results: the GPUs of this machine if it has any, and otherwise the interpreter of PTX. With {@code
 * -Dentrain.gpu.interpreter}, it is always the interpreter, which also finds races.
 */
public final class TestDevices {
  private static final Map<Integer, GpuDriver> OPEN = new ConcurrentHashMap<>();

  private TestDevices() {}

  /** Opens a device. If the machine has fewer GPUs, several numbers share one, as processes would. */
  public static GpuDriver open(int number) {
    int gpus = Boolean.getBoolean("entrain.gpu.interpreter") ? 0 : Devices.find().facts().size();
    return gpus == 0 ? new PtxDriver(number + 1) : OPEN.computeIfAbsent(number, _ -> Devices.find().open(number % gpus));
  }
}
