package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import java.time.Duration;
import java.time.Instant;

/**
 * Validity period of a certificate.
 *
 * @param backdated time before now at which it begins, so that machines with slow clocks accept the certificate
 * @param days duration from the beginning
 */
public record Validity(Duration backdated, int days) {
  private static final int MAX_DAYS = 36_500;
  private static final Duration CLOCK_DIFFERENCE = Duration.ofHours(1);

  /** Ten years, for an authority. */
  public static final Validity AUTHORITY = ofDays(3650);
  public static final int NODE_DAYS = 365;
  public static final Validity NODE = ofDays(NODE_DAYS);

  /** Checks the duration. */
  public Validity {
    if (days < 1 || days > MAX_DAYS) {
      throw new ConfigException("days = " + days + ": must be from 1 to " + MAX_DAYS);
    }
  }

  /**
   * Creates a period that began an hour ago.
   *
   * @throws ConfigException if {@code days} is not from 1 to 36500
   */
  public static Validity ofDays(int days) {
    return new Validity(CLOCK_DIFFERENCE, days);
  }

  Instant end(Instant now) {
    return now.minus(backdated).plus(Duration.ofDays(days));
  }
}
