package io.entrain.gpu.driver;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongToIntFunction;

/** Calls the driver as Java calls any library of C, also on systems for which JCuda has no library, such as Linux on ARM. */
@SuppressWarnings("restricted") // The arguments are those that cuda.h declares.
final class ForeignLibrary implements DriverLibrary {
  private static final int MAX_NAME = 256;

  private final SymbolLookup library;
  private final Map<String, MethodHandle> functions = new ConcurrentHashMap<>();

  /** @throws GpuException if there is no driver */
  ForeignLibrary() {
    try {
      library =
          SymbolLookup.libraryLookup(System.getProperty("os.name").startsWith("Windows") ? "nvcuda.dll" : "libcuda.so.1", Arena.global());
    } catch (IllegalArgumentException e) {
      throw new GpuException("No NVIDIA driver is installed.", e);
    }
  }

  /**
   * Calls a function. Integers and pointers can all be passed as 64 bits: no two share a register or a word of the stack, and a function
   * that expects a smaller number reads the lower part.
   */
  private int call(String name, long... arguments) {
    MethodHandle function = functions.computeIfAbsent(name, _ -> {
      MemoryLayout[] parameters = Collections.nCopies(arguments.length, JAVA_LONG).toArray(MemoryLayout[]::new);
      return Linker.nativeLinker().downcallHandle(library.findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters))
          .asSpreader(long[].class, arguments.length);
    });
    try {
      return (int) function.invokeExact(arguments);
    } catch (Throwable e) {
      throw new IllegalStateException("the driver cannot be called", e);
    }
  }

  /** Calls a function that writes an integer of 32 or 64 bits to an address. */
  private static int result(long[] result, LongToIntFunction function) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment memory = arena.allocate(JAVA_LONG);
      int code = function.applyAsInt(memory.address());
      result[0] = memory.get(JAVA_LONG, 0);
      return code;
    }
  }

  @Override
  public String error(int code) {
    long[] name = new long[1];
    int known = result(name, at -> call("cuGetErrorName", code, at));
    return known == SUCCESS ? MemorySegment.ofAddress(name[0]).reinterpret(MAX_NAME).getString(0) : "error " + code;
  }

  @Override
  public int initialise() {
    return call("cuInit", 0);
  }

  @Override
  public int version(long[] version) {
    return result(version, at -> call("cuDriverGetVersion", at));
  }

  @Override
  public int devices(long[] count) {
    return result(count, at -> call("cuDeviceGetCount", at));
  }

  @Override
  public int device(long[] device, int number) {
    return result(device, at -> call("cuDeviceGet", at, number));
  }

  @Override
  public int name(byte[] name, long device) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment memory = arena.allocate(name.length);
      int code = call("cuDeviceGetName", memory.address(), name.length, device);
      MemorySegment.copy(memory, JAVA_BYTE, 0, name, 0, name.length);
      return code;
    }
  }

  @Override
  public int memory(long[] bytes, long device) {
    return result(bytes, at -> call("cuDeviceTotalMem_v2", at, device));
  }

  @Override
  public int attribute(long[] value, int attribute, long device) {
    return result(value, at -> call("cuDeviceGetAttribute", at, attribute, device));
  }

  @Override
  public int createContext(long[] context, long device) {
    return result(context, at -> call("cuCtxCreate_v2", at, 0, device));
  }

  @Override
  public int destroyContext(long context) {
    return call("cuCtxDestroy_v2", context);
  }

  @Override
  public int enter(long context) {
    return call("cuCtxSetCurrent", context);
  }

  @Override
  public int createStream(long[] stream) {
    return result(stream, at -> call("cuStreamCreate", at, NON_BLOCKING));
  }

  @Override
  public int query(long stream) {
    return call("cuStreamQuery", stream);
  }

  @Override
  public int free(long[] bytes) {
    return result(bytes, free -> result(new long[1], total -> call("cuMemGetInfo_v2", free, total)));
  }

  @Override
  public int allocate(long[] address, long bytes) {
    return result(address, at -> call("cuMemAlloc_v2", at, bytes));
  }

  @Override
  public int release(long address) {
    return call("cuMemFree_v2", address);
  }

  @Override
  public int allocateMapped(long[] address, long bytes) {
    return result(address, at -> call("cuMemHostAlloc", at, bytes, PORTABLE | MAPPED));
  }

  @Override
  public int mappedAddress(long[] address, long host) {
    return result(address, at -> call("cuMemHostGetDevicePointer_v2", at, host, 0));
  }

  @Override
  public int copyToDevice(long target, long source, long bytes, long stream) {
    return call("cuMemcpyHtoDAsync_v2", target, source, bytes, stream);
  }

  @Override
  public int copyToHost(long target, long source, long bytes, long stream) {
    return call("cuMemcpyDtoHAsync_v2", target, source, bytes, stream);
  }

  @Override
  public int copy(long target, long source, long bytes, long stream) {
    return call("cuMemcpyDtoDAsync_v2", target, source, bytes, stream);
  }

  @Override
  public int fill(long target, int value, long words, long stream) {
    return call("cuMemsetD32Async", target, value, words, stream);
  }

  @Override
  public int load(long[] module, byte[] text, byte[] log) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment messages = arena.allocate(log.length);
      MemorySegment options = arena.allocateFrom(JAVA_INT, ERROR_LOG, ERROR_LOG_BYTES);
      MemorySegment values = arena.allocateFrom(JAVA_LONG, messages.address(), log.length);
      long source = arena.allocateFrom(JAVA_BYTE, text).address();
      int code = result(module, at -> call("cuModuleLoadDataEx", at, source, 2, options.address(), values.address()));
      MemorySegment.copy(messages, JAVA_BYTE, 0, log, 0, log.length);
      return code;
    }
  }

  @Override
  public int unload(long module) {
    return call("cuModuleUnload", module);
  }

  @Override
  public int kernel(long[] kernel, long module, String name) {
    try (Arena arena = Arena.ofConfined()) {
      long text = arena.allocateFrom(name).address();
      return result(kernel, at -> call("cuModuleGetFunction", at, module, text));
    }
  }

  @Override
  public int permitSharedBytes(long kernel, int bytes) {
    return call("cuFuncSetAttribute", kernel, KERNEL_SHARED_BYTES, bytes);
  }

  @Override
  public int launch(long kernel, Launch launch, long structure, long stream) {
    try (Arena arena = Arena.ofConfined()) {
      long parameters = arena.allocateFrom(JAVA_LONG, structure).address();
      return launch.cooperative()
          ? call(
              "cuLaunchCooperativeKernel", kernel, launch.blocks(), 1, 1, launch.threads(), 1, 1, launch.sharedBytes(), stream, parameters)
          : call("cuLaunchKernel", kernel, launch.blocks(), 1, 1, launch.threads(), 1, 1, launch.sharedBytes(), stream, parameters, 0);
    }
  }
}
