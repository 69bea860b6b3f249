package io.entrain.gpu.driver;

import static jcuda.driver.CUjit_option.CU_JIT_ERROR_LOG_BUFFER;
import static jcuda.driver.CUjit_option.CU_JIT_ERROR_LOG_BUFFER_SIZE_BYTES;
import static jcuda.driver.JCudaDriver.cuCtxCreate;
import static jcuda.driver.JCudaDriver.cuCtxDestroy;
import static jcuda.driver.JCudaDriver.cuCtxSetCurrent;
import static jcuda.driver.JCudaDriver.cuDeviceGet;
import static jcuda.driver.JCudaDriver.cuDeviceGetAttribute;
import static jcuda.driver.JCudaDriver.cuDeviceGetCount;
import static jcuda.driver.JCudaDriver.cuDeviceGetName;
import static jcuda.driver.JCudaDriver.cuDeviceTotalMem;
import static jcuda.driver.JCudaDriver.cuDriverGetVersion;
import static jcuda.driver.JCudaDriver.cuFuncSetAttribute;
import static jcuda.driver.JCudaDriver.cuInit;
import static jcuda.driver.JCudaDriver.cuLaunchCooperativeKernel;
import static jcuda.driver.JCudaDriver.cuLaunchKernel;
import static jcuda.driver.JCudaDriver.cuMemAlloc;
import static jcuda.driver.JCudaDriver.cuMemFree;
import static jcuda.driver.JCudaDriver.cuMemGetInfo;
import static jcuda.driver.JCudaDriver.cuMemHostAlloc;
import static jcuda.driver.JCudaDriver.cuMemHostGetDevicePointer;
import static jcuda.driver.JCudaDriver.cuMemcpyDtoDAsync;
import static jcuda.driver.JCudaDriver.cuMemcpyDtoHAsync;
import static jcuda.driver.JCudaDriver.cuMemcpyHtoDAsync;
import static jcuda.driver.JCudaDriver.cuMemsetD32Async;
import static jcuda.driver.JCudaDriver.cuModuleGetFunction;
import static jcuda.driver.JCudaDriver.cuModuleLoadDataJIT;
import static jcuda.driver.JCudaDriver.cuModuleUnload;
import static jcuda.driver.JCudaDriver.cuStreamCreate;
import static jcuda.driver.JCudaDriver.cuStreamQuery;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import jcuda.NativePointerObject;
import jcuda.Pointer;
import jcuda.driver.CUcontext;
import jcuda.driver.CUctx_flags;
import jcuda.driver.CUdevice;
import jcuda.driver.CUdeviceptr;
import jcuda.driver.CUfunction;
import jcuda.driver.CUmodule;
import jcuda.driver.CUresult;
import jcuda.driver.CUstream;
import jcuda.driver.JITOptions;

/** Calls the driver through JCuda. Its handles are objects; here, they have numbers. */
final class JCudaLibrary implements DriverLibrary {
  /** The first handle is the default stream. */
  private final List<NativePointerObject> handles = new CopyOnWriteArrayList<>(List.of(new CUstream()));

  private static final class DeviceAddress extends CUdeviceptr {
    DeviceAddress(long address) {
      super(new CUdeviceptr(), address);
    }

    long value() {
      return getNativePointer() + getByteOffset();
    }
  }

  private static final class HostAddress extends Pointer {
    HostAddress(long address) {
      super(address);
    }

    long value() {
      return getNativePointer();
    }
  }

  /** Calls a function that fills a handle, and numbers the handle. */
  private synchronized <T extends NativePointerObject> int number(long[] number, T handle, ToIntFunction<T> function) {
    int code = function.applyAsInt(handle);
    number[0] = handles.size();
    handles.add(handle);
    return code;
  }

  private <T> T handle(Class<T> type, long number) {
    return type.cast(handles.get((int) number));
  }

  /** Calls a function that writes an integer of 32 bits. */
  private static int result(long[] result, ToIntFunction<int[]> function) {
    int[] value = new int[1];
    int code = function.applyAsInt(value);
    result[0] = value[0];
    return code;
  }

  /** Calls a function that writes an address of a device. */
  private static int address(long[] result, ToIntFunction<CUdeviceptr> function) {
    DeviceAddress address = new DeviceAddress(0);
    int code = function.applyAsInt(address);
    result[0] = address.value();
    return code;
  }

  @Override
  public String error(int code) {
    return CUresult.stringFor(code);
  }

  @Override
  public int initialise() {
    return cuInit(0);
  }

  @Override
  public int version(long[] version) {
    return result(version, value -> cuDriverGetVersion(value));
  }

  @Override
  public int devices(long[] count) {
    return result(count, value -> cuDeviceGetCount(value));
  }

  @Override
  public int device(long[] device, int number) {
    return number(device, new CUdevice(), handle -> cuDeviceGet(handle, number));
  }

  @Override
  public int name(byte[] name, long device) {
    return cuDeviceGetName(name, name.length, handle(CUdevice.class, device));
  }

  @Override
  public int memory(long[] bytes, long device) {
    return cuDeviceTotalMem(bytes, handle(CUdevice.class, device));
  }

  @Override
  public int attribute(long[] value, int attribute, long device) {
    return result(value, number -> cuDeviceGetAttribute(number, attribute, handle(CUdevice.class, device)));
  }

  @Override
  public int createContext(long[] context, long device) {
    return number(context, new CUcontext(), handle -> cuCtxCreate(handle, CUctx_flags.CU_CTX_SCHED_AUTO, handle(CUdevice.class, device)));
  }

  @Override
  public int destroyContext(long context) {
    return cuCtxDestroy(handle(CUcontext.class, context));
  }

  @Override
  public int enter(long context) {
    return cuCtxSetCurrent(handle(CUcontext.class, context));
  }

  @Override
  public int createStream(long[] stream) {
    return number(stream, new CUstream(), handle -> cuStreamCreate(handle, NON_BLOCKING));
  }

  @Override
  public int query(long stream) {
    return cuStreamQuery(handle(CUstream.class, stream));
  }

  @Override
  public int free(long[] bytes) {
    return cuMemGetInfo(bytes, new long[1]);
  }

  @Override
  public int allocate(long[] address, long bytes) {
    return address(address, pointer -> cuMemAlloc(pointer, bytes));
  }

  @Override
  public int release(long address) {
    return cuMemFree(new DeviceAddress(address));
  }

  @Override
  public int allocateMapped(long[] address, long bytes) {
    HostAddress host = new HostAddress(0);
    int code = cuMemHostAlloc(host, bytes, PORTABLE | MAPPED);
    address[0] = host.value();
    return code;
  }

  @Override
  public int mappedAddress(long[] address, long host) {
    return address(address, pointer -> cuMemHostGetDevicePointer(pointer, new HostAddress(host), 0));
  }

  @Override
  public int copyToDevice(long target, long source, long bytes, long stream) {
    return cuMemcpyHtoDAsync(new DeviceAddress(target), new HostAddress(source), bytes, handle(CUstream.class, stream));
  }

  @Override
  public int copyToHost(long target, long source, long bytes, long stream) {
    return cuMemcpyDtoHAsync(new HostAddress(target), new DeviceAddress(source), bytes, handle(CUstream.class, stream));
  }

  @Override
  public int copy(long target, long source, long bytes, long stream) {
    return cuMemcpyDtoDAsync(new DeviceAddress(target), new DeviceAddress(source), bytes, handle(CUstream.class, stream));
  }

  @Override
  public int fill(long target, int value, long words, long stream) {
    return cuMemsetD32Async(new DeviceAddress(target), value, words, handle(CUstream.class, stream));
  }

  @Override
  public int load(long[] module, byte[] text, byte[] log) {
    JITOptions options = new JITOptions();
    options.putInt(CU_JIT_ERROR_LOG_BUFFER_SIZE_BYTES, log.length);
    options.putBytes(CU_JIT_ERROR_LOG_BUFFER, log);
    int code;
    // JCuda would pin an array of the heap, which blocks garbage collection for the seconds in which the driver compiles.
    try (Arena arena = Arena.ofConfined()) {
      HostAddress source = new HostAddress(arena.allocateFrom(ValueLayout.JAVA_BYTE, text).address());
      code = number(module, new CUmodule(), handle -> cuModuleLoadDataJIT(handle, source, options));
    }
    byte[] messages = options.getBytes(CU_JIT_ERROR_LOG_BUFFER);
    System.arraycopy(messages, 0, log, 0, Math.min(messages.length, log.length));
    return code;
  }

  @Override
  public int unload(long module) {
    return cuModuleUnload(handle(CUmodule.class, module));
  }

  @Override
  public int kernel(long[] kernel, long module, String name) {
    return number(kernel, new CUfunction(), handle -> cuModuleGetFunction(handle, handle(CUmodule.class, module), name));
  }

  @Override
  public int permitSharedBytes(long kernel, int bytes) {
    return cuFuncSetAttribute(handle(CUfunction.class, kernel), KERNEL_SHARED_BYTES, bytes);
  }

  @Override
  public int launch(long kernel, Launch launch, long structure, long stream) {
    CUfunction function = handle(CUfunction.class, kernel);
    CUstream queue = handle(CUstream.class, stream);
    Pointer parameters = Pointer.to(new HostAddress(structure));
    return launch.cooperative()
        ? cuLaunchCooperativeKernel(
            function, launch.blocks(), 1, 1, launch.threads(), 1, 1, launch.sharedBytes(), queue, parameters)
        : cuLaunchKernel(function, launch.blocks(), 1, 1, launch.threads(), 1, 1, launch.sharedBytes(), queue, parameters, null);
  }
}
