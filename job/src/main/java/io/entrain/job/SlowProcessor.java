package io.entrain.job;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Notices a processor without fused multiply-add (FMA). Java then computes it with {@code BigDecimal}, which gives the same bits. */
public final class SlowProcessor {
  private static final AtomicBoolean ASKED = new AtomicBoolean();

  private SlowProcessor() {}

  /** The warning, if the processor is such a one and nobody in this process has asked before. */
  public static Optional<String> warning() {
    return ASKED.getAndSet(true) || hasFma()
        ? Optional.empty()
        : Optional.of(
            "this processor has no FMA instructions, so simulations take hundreds of times as long; if it is that of a virtual machine,"
                + " choose the processor type 'host'");
  }

  private static boolean hasFma() {
    try {
      HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return options == null || Boolean.parseBoolean(options.getVMOption("UseFMA").getValue());
    } catch (IllegalArgumentException _) {
      return true; // another JVM than HotSpot
    }
  }
}
