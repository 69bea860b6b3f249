package io.entrain.gpu.driver;

import static jcuda.nvptxcompiler.JNvPTXCompiler.nvPTXCompilerCompile;
import static jcuda.nvptxcompiler.JNvPTXCompiler.nvPTXCompilerCreate;
import static jcuda.nvptxcompiler.JNvPTXCompiler.nvPTXCompilerDestroy;
import static jcuda.nvptxcompiler.JNvPTXCompiler.nvPTXCompilerGetErrorLog;
import static jcuda.nvptxcompiler.JNvPTXCompiler.nvPTXCompilerGetErrorLogSize;
import static jcuda.nvptxcompiler.JNvPTXCompiler.nvPTXCompilerGetInfoLog;
import static jcuda.nvptxcompiler.JNvPTXCompiler.nvPTXCompilerGetInfoLogSize;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jcuda.JCudaVersion;
import jcuda.LibUtils;
import jcuda.nvptxcompiler.nvPTXCompileResult;
import jcuda.nvptxcompiler.nvPTXCompilerHandle;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the kernels as the driver does on the user's machine, with the compiler of CUDA 12.0, which needs no device. */
@EnabledOnOs(value = {OS.LINUX, OS.WINDOWS}, architectures = "amd64")
@Tag("slow")
final class PtxCompilerIT {
  private static final Pattern USE = Pattern
      .compile("properties for (\\w+)\\s+\\S+\\s+\\. +(\\d+) bytes stack frame, (\\d+) bytes spill stores.*\\s.*Used (\\d+) registers");

  /** A block can have 1024 threads; with more registers, it does not fit a multiprocessor. */
  private static final int MAX_REGISTERS = 64;

  /** Updates of P run in blocks of one warp, and each thread has many loads in flight. */
  private static final int MAX_GAIN_REGISTERS = 208;

  /** Columns of P are copied by blocks of 256 threads, of which two then fit a multiprocessor. */
  private static final int MAX_COLUMN_REGISTERS = 128;

  /** Two blocks with the 256 threads of a fitted network fit a multiprocessor, and so do two that draw inputs or reduce currents. */
  private static final int MAX_BATCH_REGISTERS = 128;

  /** The four neurons of a thread fit into registers only in the kernel that fits use, on Hopper. Otherwise, some are in the cache. */
  private static final String KERNEL_OF_FITS = "trials_lif_narrow_f32";

  private static final int MAX_TRIAL_STACK_BYTES = 768;

  @BeforeAll
  static void loadCompiler() {
    String name = LibUtils.createLibraryFileName(LibUtils.createPlatformLibraryName("JNvPTXCompiler-" + JCudaVersion.get()));
    NativeLibrary.load("/lib/" + name, () -> nvPTXCompilerDestroy(new nvPTXCompilerHandle()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sm_70", "sm_80", "sm_90"})
  void shouldNeedNoMoreThanRegisters(String architecture) throws IOException {
    Matcher kernel = USE.matcher(compile(architecture));
    int kernels = 0;
    while (kernel.find()) {
      String name = kernel.group(1);
      if (name.startsWith("trials_") && !(name.equals(KERNEL_OF_FITS) && architecture.equals("sm_90"))) {
        assertThat(Integer.parseInt(kernel.group(2))).as("stack of " + name).isLessThanOrEqualTo(MAX_TRIAL_STACK_BYTES);
      } else {
        assertThat(kernel.group(2)).as("stack of " + name).isEqualTo("0");
        assertThat(kernel.group(3)).as("spilled registers of " + name).isEqualTo("0");
      }
      assertThat(Integer.parseInt(kernel.group(4))).as("registers of " + name)
          .isLessThanOrEqualTo(most(name));
      kernels++;
    }
    assertThat(kernels).isEqualTo((int) ptx().lines().filter(line -> line.contains(".entry ")).count());
  }

  private static int most(String kernel) {
    if (kernel.startsWith("gain")) {
      return MAX_GAIN_REGISTERS;
    } else if (kernel.matches("(trials_lif_narrow|draw_inputs|reduce_currents).*")) {
      return MAX_BATCH_REGISTERS;
    }
    return kernel.startsWith("columns") ? MAX_COLUMN_REGISTERS : MAX_REGISTERS;
  }

  /** Returns what the compiler says about each kernel. */
  private static String compile(String architecture) throws IOException {
    byte[] text = (ptx() + "\0").getBytes(StandardCharsets.US_ASCII);
    nvPTXCompilerHandle compiler = new nvPTXCompilerHandle();
    nvPTXCompilerCreate(compiler, text.length, text);
    try {
      int result = nvPTXCompilerCompile(compiler, 2, new String[] {"--gpu-name=" + architecture, "--verbose"});
      long[] size = new long[1];
      if (result != nvPTXCompileResult.NVPTXCOMPILE_SUCCESS) {
        nvPTXCompilerGetErrorLogSize(compiler, size);
        byte[] log = new byte[(int) size[0] + 1];
        nvPTXCompilerGetErrorLog(compiler, log);
        throw new AssertionError(new String(log, StandardCharsets.US_ASCII));
      }
      nvPTXCompilerGetInfoLogSize(compiler, size);
      byte[] log = new byte[(int) size[0] + 1];
      nvPTXCompilerGetInfoLog(compiler, log);
      return new String(log, StandardCharsets.US_ASCII);
    } finally {
      nvPTXCompilerDestroy(compiler);
    }
  }

  private static String ptx() throws IOException {
    try (InputStream file = Objects.requireNonNull(PtxCompilerIT.class.getResourceAsStream("/io/entrain/gpu/kernel/entrain.ptx"))) {
      return new String(file.readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
