package io.entrain.engine.linalg;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.UnaryOperator;

/** Whether kernels use the Vector API, which must be enabled by {@code --add-modules jdk.incubator.vector}. */
public final class VectorSupport {
  /** System property. With the value {@code scalar}, kernels in plain Java run even if the Vector API is available. */
  public static final String KERNELS_PROPERTY = "entrain.kernels";

  private static final int OPTIMISING_TIER = 4;
  private static final boolean OPTIMISED = isOptimised();
  private static final boolean PRESENT = isPresent();

  private VectorSupport() {}

  public static boolean available() {
    return !isDisabled() && OPTIMISED && PRESENT;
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
    try {
      HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return jvm == null || isOptimised(option -> jvm.getVMOption(option).getValue());
    } catch (IllegalArgumentException | NoClassDefFoundError _) {
      return true; // other JVMs have other options, and a small runtime may lack the management modules
    }
  }

  private static boolean isOptimised(UnaryOperator<String> options) {
    boolean stopsEarly =
        Integer.parseInt(options.apply("TieredStopAtLevel")) < OPTIMISING_TIER || options.apply("CompilationMode").equals("quick-only");
    return Boolean.parseBoolean(options.apply("UseCompiler")) && !(stopsEarly && Boolean.parseBoolean(options.apply("TieredCompilation")));
  }

  /** The width of vectors, or the reason why none are used. */
  public static String description() {
    if (available()) {
      return "vectors of " + FloatLanes.SPECIES.vectorBitSize() + " bits";
    }
    if (!OPTIMISED) {
      return "without vectors, because Java was started without its optimising compiler";
    }
    return isDisabled()
        ? "without vectors, because of the system property " + KERNELS_PROPERTY
        : "without vectors, because Java was started without --add-modules jdk.incubator.vector";
  }
}
