package io.entrain.gpu.driver;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import jcuda.JCudaVersion;
import jcuda.LibUtils;

/** The GPUs of this machine that Entrain can use, or the reason why there are none. */
public final class Devices {
  /** The first version that runs the PTX of Entrain: 11.0. */
  private static final int MIN_VERSION = 11_000;

  /** The oldest architecture for which the kernels are written: 7.0, Volta. */
  private static final int MIN_CAPABILITY = 70;

  private static final String NOT_PERMITTED =
      "Java does not permit native code: start it with --enable-native-access=ALL-UNNAMED.";

  private static final int MAX_NAME = 256;

  /** System property: whether to call the driver without JCuda, also where JCuda has a library. */
  private static final String DIRECT_PROPERTY = "entrain.gpu.direct";

  private final List<Device> devices;
  private final Optional<String> problem;

  private Devices(List<Device> devices, Optional<String> problem) {
    this.devices = devices;
    this.problem = problem;
  }

  /** A device as CUDA sees it. */
  record Device(DriverLibrary library, long handle, DeviceFacts facts) {}

  /**
   * Looks for devices, once in the life of this process. The first call takes a tenth of a second, or longer if the driver has to start.
   */
  public static Devices find() {
    return Search.RESULT;
  }

  /** What each device is. Their numbers for {@link #open} count from zero. */
  public List<DeviceFacts> facts() {
    return devices.stream().map(Device::facts).toList();
  }

  /** Why there is no device, as a sentence for the user; empty if there is one. */
  public Optional<String> problem() {
    return problem;
  }

  /**
   * Opens a device for this process. Other processes may use it too.
   *
   * @throws GpuException if the device cannot be used
   */
  public GpuDriver open(int number) {
    return new CudaDriver(devices.get(number));
  }

  /** Keeps the result. */
  private static final class Search {
    static final Devices RESULT = search();
  }

  private static Devices search() {
    try {
      String name = LibUtils.createLibraryFileName(LibUtils.createPlatformLibraryName("JCudaDriver-" + JCudaVersion.get()));
      List<Device> devices = new ArrayList<>();
      if (NativeLibrary.exists("/lib/" + name) && !Boolean.getBoolean(DIRECT_PROPERTY)) {
        try {
          NativeLibrary.load("/lib/" + name, () -> devices.addAll(list(new JCudaLibrary())));
        } catch (LinkageError e) {
          // JCuda's library for Windows needs functions that drivers before CUDA 12 lack.
          devices.addAll(list(inPlaceOfJCuda(e)));
        }
      } else {
        devices.addAll(list(new ForeignLibrary()));
      }
      return new Devices(List.copyOf(devices), Optional.empty());
    } catch (GpuException e) {
      return new Devices(List.of(), Optional.of(String.valueOf(e.getMessage())));
    } catch (IllegalCallerException _) {
      return new Devices(List.of(), Optional.of(NOT_PERMITTED));
    } catch (LinkageError e) {
      return new Devices(List.of(), Optional.of(describe(String.valueOf(e.getMessage()))));
    }
  }

  /** If the driver itself cannot be loaded, the error of JCuda is thrown, because only it has the reason. */
  private static DriverLibrary inPlaceOfJCuda(LinkageError error) {
    try {
      return new ForeignLibrary();
    } catch (GpuException _) {
      throw error;
    }
  }

  /** Finds the reason in a message of JCuda that has several stack traces. */
  private static String describe(String message) {
    if (message.contains("IllegalCallerException")) {
      return NOT_PERMITTED;
    } else if (message.contains("libcuda.so.1: cannot open") || message.contains("dependent libraries")) {
      return "No NVIDIA driver is installed.";
    }
    String error = "java.lang.UnsatisfiedLinkError: ";
    String reason =
        message.lines().filter(line -> line.startsWith(error) && !line.contains("java.library.path")).findFirst().orElse(error + message);
    return "The CUDA library cannot be loaded: " + reason.substring(error.length());
  }

  private static List<Device> list(DriverLibrary library) {
    int result = library.initialise();
    long[] value = new long[1];
    if (library.version(value) == DriverLibrary.SUCCESS && value[0] < MIN_VERSION) {
      throw new GpuException(
          "The NVIDIA driver is too old: it supports CUDA %d.%d, and Entrain needs 11.0.".formatted(value[0] / 1000, value[0] % 1000 / 10));
    }
    if (result == DriverLibrary.SUCCESS) {
      result = library.devices(value);
    }
    if (result == DriverLibrary.NO_DEVICE || result == DriverLibrary.SUCCESS && value[0] == 0) {
      throw new GpuException("An NVIDIA driver is installed, but it finds no GPU.");
    } else if (result != DriverLibrary.SUCCESS) {
      throw new GpuException("The NVIDIA driver does not work: " + DriverErrors.describe(library, result) + ".");
    }
    List<Device> all = new ArrayList<>();
    for (int i = 0; i < value[0]; i++) {
      long[] handle = new long[1];
      CudaDriver.check(library, library.device(handle, i), "GPU " + i + " cannot be used");
      all.add(new Device(library, handle[0], facts(library, handle[0])));
    }
    List<Device> usable = all.stream().filter(device -> defect(device).isEmpty()).toList();
    if (usable.isEmpty()) {
      throw new GpuException(defect(all.getFirst()).orElseThrow());
    }
    return usable;
  }

  /** Why a device cannot run the kernels, as a sentence; empty if it can. */
  private static Optional<String> defect(Device device) {
    String name = device.facts().name();
    if (device.facts().computeCapability() < MIN_CAPABILITY) {
      return Optional.of("The GPU is too old: " + name + ". Entrain needs compute capability 7.0 or newer.");
    } else if (attribute(device.library(), device.handle(), DriverLibrary.COOPERATIVE_LAUNCHES) == 0) {
      return Optional.of("The driver offers no cooperative launches for " + name + ", which Entrain needs; update the driver.");
    }
    return Optional.empty();
  }

  private static DeviceFacts facts(DriverLibrary library, long device) {
    byte[] name = new byte[MAX_NAME];
    CudaDriver.check(library, library.name(name, device), "a GPU does not tell its name");
    long[] bytes = new long[1];
    CudaDriver.check(library, library.memory(bytes, device), "a GPU does not tell its memory");
    return new DeviceFacts(
        new String(name, StandardCharsets.UTF_8).split("\0", 2)[0],
        bytes[0],
        attribute(library, device, DriverLibrary.MULTIPROCESSORS),
        attribute(library, device, DriverLibrary.SHARED_BYTES_PER_BLOCK),
        10 * attribute(library, device, DriverLibrary.CAPABILITY_MAJOR) + attribute(library, device, DriverLibrary.CAPABILITY_MINOR),
        attribute(library, device, DriverLibrary.WATCHDOG) != 0);
  }

  private static int attribute(DriverLibrary library, long device, int attribute) {
    long[] value = new long[1];
    CudaDriver.check(library, library.attribute(value, attribute, device), "a GPU does not tell an attribute");
    return (int) value[0];
  }
}
