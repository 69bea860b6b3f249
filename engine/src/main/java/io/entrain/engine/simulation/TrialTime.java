package io.entrain.engine.simulation;

/**
 * What the threads of some partitions did in a trial, in nanoseconds, summed over the threads.
 *
 * @param total from the first step to the last, without the time in which another thread ran the partition
 * @param learning updates of P and of the weights; 0 if the hardware does not tell them from the simulation
 * @param threads waiting for other threads of this process
 * @param processes exchange of spikes with other processes, mostly waiting for them
 */
public record TrialTime(long total, long learning, long threads, long processes) {
  public static final TrialTime NONE = new TrialTime(0, 0, 0, 0);

  /** The sum with the time of other threads or trials. */
  public TrialTime plus(TrialTime other) {
    return new TrialTime(total + other.total, learning + other.learning, threads + other.threads, processes + other.processes);
  }
}
