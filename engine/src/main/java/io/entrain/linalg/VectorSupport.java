package io.entrain.linalg;

/** Whether kernels use the Vector API, which must be enabled by {@code --add-modules jdk.incubator.vector}. */
public final class VectorSupport {
  /** System property. With the value {@code scalar}, kernels in plain Java run even if the Vector API is available. */
  public static final String KERNELS_PROPERTY = "entrain.kernels";

  private VectorSupport() {}

  public static boolean available() {
    return !isDisabled() && isOptimised() && isPresent();
  }

  /** The classes may be in their module, or on the boot class path, where the script {@code entrain} puts them. */
  private static boolean isPresent() {
    try {
      Class.forName("jdk.incubator.vector.Vector", false, null);
      return true;
    } catch (ClassNotFoundException _) {
      return false;
    }
  }

  private static boolean isDisabled() {
    return "scalar".equals(System.getProperty(KERNELS_PROPERTY));
  }

  /** Without the optimising compiler, every vector is an object, and kernels in plain Java are many times faster. */
  private static boolean isOptimised() {
    String mode = System.getProperty("java.vm.info", "");
    return !mode.contains("emulated-client") && !mode.contains("interpreted mode");
  }

  /** The width of vectors, or the reason why none are used. */
  public static String description() {
    if (available()) {
      return "vectors of " + FloatLanes.SPECIES.vectorBitSize() + " bits";
    }
    if (!isOptimised()) {
      return "without vectors, because Java was started without its optimising compiler";
    }
    return isDisabled()
        ? "without vectors, because of the system property " + KERNELS_PROPERTY
        : "without vectors, because Java was started without --add-modules jdk.incubator.vector";
  }
}
