package io.entrain.gpu.driver;

import static java.util.Map.entry;

import java.util.Map;

/** Describes errors of CUDA to users. */
final class DriverErrors {
  /** What to do about the errors that come from the installation or the settings of a machine, by their numbers in {@code cuda.h}. */
  private static final Map<Integer, String> ADVICE =
      Map.ofEntries(
          entry(34, "this libcuda is a stub of the CUDA toolkit: remove the folder 'stubs' from LD_LIBRARY_PATH"),
          entry(46, "another process may have the GPU in exclusive mode: see 'nvidia-smi', and wait or choose another GPU"),
          entry(221, "the driver's PTX compiler is missing: install libnvidia-ptxjitcompiler, or make it visible in the container"),
          entry(222, "the driver's PTX compiler is too old: update the driver"),
          entry(223, "compiling PTX is disabled: unset CUDA_DISABLE_PTX_JIT and CUDA_DISABLE_JIT"),
          entry(702, "the system limits the time of kernels on this GPU: use one that drives no display, or raise TdrDelay on Windows"),
          entry(720, "a kernel needs all multiprocessors of the GPU: unset CUDA_MPS_ACTIVE_THREAD_PERCENTAGE, or do without MPS"),
          entry(
              802,
              "a service of the driver is not running: on a machine with NVSwitch, start nvidia-fabricmanager in the driver's version"),
          entry(
              803,
              "libcuda and the kernel module have different versions: reboot after an update, and use the host's libcuda in a container"),
          entry(804, "this GPU does not support the libcuda of cuda-compat: remove that from the library path, or update the driver"),
          entry(999, "on Linux, the module nvidia-uvm may not be loaded: run 'nvidia-modprobe -u -c=0' as root, or reboot"));

  private DriverErrors() {}

  /** The name of an error, followed by advice if there is any. */
  static String describe(DriverLibrary library, int code) {
    return library.error(code) + (ADVICE.containsKey(code) ? " (" + ADVICE.get(code) + ")" : "");
  }
}
