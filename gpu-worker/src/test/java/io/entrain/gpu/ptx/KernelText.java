package io.entrain.gpu.ptx;

/** Small kernels for the tests of the interpreter. */
final class KernelText {
  private KernelText() {}

  /**
   * A module with the kernel {@code test}, whose parameter is a pointer: {@code %rd0}. {@code %rd1} points to the word of the thread,
   * counted in the grid. {@code %r0} is the thread, counted in its block, and {@code %r1} four times that. There are 1024 bytes of shared
   * memory, {@code words}, and registers up to {@code %r9}, {@code %rd9} and {@code %p9}.
   */
  static String of(String body) {
    return """
        .version 7.0
        .target sm_70
        .address_size 64
        .visible .entry test(.param .align 8 .b8 args[8])
        {
          .shared .align 4 .b8 words[1024];
          .reg .pred %p<10>; .reg .b32 %r<10>; .reg .b64 %rd<10>;
          ld.param.u64 %rd0, [args];
          mov.u32 %r0, %tid.x; shl.b32 %r1, %r0, 2;
          mov.u32 %r2, %ctaid.x; mov.u32 %r3, %ntid.x; mad.lo.s32 %r2, %r2, %r3, %r0; mul.wide.s32 %rd1, %r2, 4; add.s64 %rd1, %rd0, %rd1;
        """ + body + "\nret;\n}\n";
  }
}
