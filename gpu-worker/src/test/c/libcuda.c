// Stands in for the library of NVIDIA's driver, so that a test can see what reaches it. Memory of the device is memory of the host.
// A kernel "echo_N" copies its N bytes of arguments to the address that they begin with, and the shape of the launch behind them. Other
// kernels do nothing. CUDA_DEVICES, CUDA_DRIVER_VERSION, CUDA_CAPABILITY, CUDA_WATCHDOG and CUDA_COOPERATES in the environment say what it
// finds; with CUDA_HANGS, kernels do not end.
// From the first use of the function or kernel on that CUDA_FAILS names, nothing works, as after an error that ends CUDA in a process.
// With CUDA_COMPILES, loading kernels lasts until the test closes the named pipe at this path.
// CUDA_INIT_ERROR and CUDA_LOAD_ERROR are the errors with which the start of the driver and the loading of kernels fail.
// As with NVIDIA's driver, a module has one function for each name. Its limit of dynamic shared memory is the value that was set last,
// and a launch above it fails.
// A copy from or to the host happens only when its stream is queried. A kernel "stream" writes the number of its stream to an address.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

typedef unsigned long long address;
typedef struct Function { char *name; int shared_limit; struct Function *next; } Function;
typedef struct { int number; void *target; const void *source; size_t bytes; } Stream;
typedef struct { char *text; Function *functions; } Module;

static int number(const char *name, int otherwise) {
  const char *value = getenv(name);
  return value ? atoi(value) : otherwise;
}

static int broken(const char *use) {
  static int now;
  const char *name = getenv("CUDA_FAILS");
  now |= name && !strcmp(name, use);
  return now ? 719 : 0;
}
#define WORKS if (broken(__func__)) return 719

int cuGetErrorName(int error, const char **name) {
  *name = error == 1 ? "CUDA_ERROR_INVALID_VALUE" : error == 218 ? "CUDA_ERROR_INVALID_PTX" : error == 500 ? "CUDA_ERROR_NOT_FOUND"
        : error == 719 ? "CUDA_ERROR_LAUNCH_FAILED" : error == 221 ? "CUDA_ERROR_JIT_COMPILER_NOT_FOUND"
        : error == 802 ? "CUDA_ERROR_SYSTEM_NOT_READY" : 0;
  return *name ? 0 : 1;
}
int cuInit(unsigned flags) { return number("CUDA_DEVICES", 1) ? number("CUDA_INIT_ERROR", 0) : 100; }
int cuDriverGetVersion(int *version) { *version = number("CUDA_DRIVER_VERSION", 13000); return 0; }
int cuDeviceGetCount(int *count) { *count = number("CUDA_DEVICES", 1); return 0; }
int cuDeviceGet(int *device, int ordinal) { *device = ordinal; return 0; }
int cuDeviceGetName(char *name, int size, int device) { snprintf(name, size, "Stand-in %d", device); return 0; }
int cuDeviceTotalMem_v2(size_t *bytes, int device) { *bytes = 1 << 30; return 0; }
int cuDeviceGetAttribute(int *value, int attribute, int device) {
  *value = attribute == 16 ? 132 : attribute == 75 ? number("CUDA_CAPABILITY", 9) : attribute == 76 ? 0 : attribute == 97 ? 232448
         : attribute == 17 ? number("CUDA_WATCHDOG", 0) : attribute == 95 ? number("CUDA_COOPERATES", 1) : -1;
  return 0;
}
int cuCtxCreate_v2(void **context, unsigned flags, int device) { WORKS; *context = (void *)(size_t)(device + 1); return 0; }
int cuCtxSetCurrent(void *context) { WORKS; return context ? 0 : 201; }
int cuCtxDestroy_v2(void *context) { return 0; }
static int started;
int cuStreamCreate(Stream **stream, unsigned flags) {
  static int count;
  WORKS;
  *stream = calloc(1, sizeof(Stream));
  (*stream)->number = ++count;
  return flags == 1 ? 0 : 1;
}
static Stream *resolve(Stream *stream) {
  static Stream standard;
  return stream ? stream : &standard;
}
static int queue_copy(Stream *stream, void *target, const void *source, size_t bytes) {
  stream = resolve(stream);
  if (stream->bytes) return 1;
  *stream = (Stream){stream->number, target, source, bytes};
  return 0;
}
int cuStreamQuery(Stream *stream) {
  WORKS;
  stream = resolve(stream);
  if (stream->bytes) memcpy(stream->target, stream->source, stream->bytes);
  stream->bytes = 0;
  return started && getenv("CUDA_HANGS") ? 600 : 0;
}
int cuMemGetInfo_v2(size_t *free, size_t *total) { WORKS; *free = 1 << 30; *total = 1 << 30; return 0; }
int cuMemAlloc_v2(address *result, size_t bytes) {
  WORKS;
  if (bytes > 1 << 30) return 2;
  *result = (address)malloc(bytes);
  return 0;
}
int cuMemFree_v2(address memory) { WORKS; free((void *)memory); return 0; }
int cuMemHostAlloc(void **result, size_t bytes, unsigned flags) { WORKS; *result = malloc(bytes); return flags & 2 ? 0 : 1; }
int cuMemHostGetDevicePointer_v2(address *result, void *host, unsigned flags) { WORKS; *result = (address)host; return 0; }
int cuMemcpyHtoDAsync_v2(address target, const void *source, size_t bytes, Stream *stream) {
  WORKS;
  return queue_copy(stream, (void *)target, source, bytes);
}
int cuMemcpyDtoHAsync_v2(void *target, address source, size_t bytes, Stream *stream) {
  WORKS;
  return queue_copy(stream, target, (void *)source, bytes);
}
int cuMemcpyDtoDAsync_v2(address target, address source, size_t bytes, void *stream) {
  WORKS;
  memcpy((void *)target, (void *)source, bytes);
  return 0;
}
int cuMemsetD32Async(address target, unsigned value, size_t words, void *stream) {
  WORKS;
  for (size_t i = 0; i < words; i++) ((unsigned *)target)[i] = value;
  return 0;
}
int cuModuleLoadDataEx(Module **module, const char *text, unsigned count, int *options, void **values) {
  WORKS;
  if (getenv("CUDA_LOAD_ERROR")) return number("CUDA_LOAD_ERROR", 0);
  if (getenv("CUDA_COMPILES")) {
    alarm(120);
    fgetc(fopen(getenv("CUDA_COMPILES"), "r"));
  }
  if (strstr(text, ".entry")) {
    *module = calloc(1, sizeof(Module));
    (*module)->text = strdup(text);
    return 0;
  }
  for (unsigned i = 0; i < count; i++)
    if (options[i] == 5) strcpy(values[i], "ptxas error: no entry");
  return 218;
}
int cuModuleUnload(Module *module) { WORKS; free(module->text); free(module); return 0; }
int cuModuleGetFunction(Function **function, Module *module, const char *name) {
  WORKS;
  if (!strstr(module->text, name)) return 500;
  for (*function = module->functions; *function; *function = (*function)->next)
    if (!strcmp((*function)->name, name)) return 0;
  *function = malloc(sizeof(Function));
  **function = (Function){strdup(name), 48 << 10, module->functions};
  module->functions = *function;
  return 0;
}
int cuFuncSetAttribute(Function *function, int attribute, int value) {
  if (attribute != 8 || value > 232448) return 1;
  function->shared_limit = value;
  return 0;
}

static int launch(Function *function, int blocks, int threads, int shared, int cooperative, Stream *stream, void **parameters) {
  const char *kernel = function->name;
  if (broken(kernel)) return 719;
  if (shared > function->shared_limit) return 1;
  started = 1;
  if (!strcmp(kernel, "stream")) **(int **)parameters[0] = resolve(stream)->number;
  if (!strncmp(kernel, "echo_", 5)) {
    size_t bytes = atoi(kernel + 5);
    char *target = *(char **)parameters[0];
    int shape[] = {blocks, threads, shared, cooperative};
    memcpy(target, parameters[0], bytes);
    memcpy(target + bytes, shape, sizeof shape);
  }
  return threads > 1024 ? 1 : 0;
}
int cuLaunchKernel(void *function, unsigned x, unsigned y, unsigned z, unsigned threads, unsigned ty, unsigned tz, unsigned shared, void *stream,
                   void **parameters, void **extra) {
  return launch(function, x, threads, shared, 0, stream, parameters);
}
int cuLaunchCooperativeKernel(void *function, unsigned x, unsigned y, unsigned z, unsigned threads, unsigned ty, unsigned tz, unsigned shared,
                              void *stream, void **parameters) {
  return launch(function, x, threads, shared, 1, stream, parameters);
}
