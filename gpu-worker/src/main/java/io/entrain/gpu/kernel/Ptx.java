package io.entrain.gpu.kernel;

/** Takes single kernels from the text of all, because a driver needs many seconds to compile all, and a network uses a few. */
final class Ptx {
  private static final String ENTRY = ".visible .entry ";

  private Ptx() {}

  /** The declarations at the beginning, and one kernel. Without such a kernel it is the whole text, of which the driver will say so. */
  static String ofKernel(String all, String name) {
    int begin = all.indexOf(ENTRY + name + "(");
    if (begin < 0) {
      return all;
    }
    int end = all.indexOf(ENTRY, begin + 1);
    return all.substring(0, all.indexOf(ENTRY)) + all.substring(begin, end < 0 ? all.length() : end);
  }
}
