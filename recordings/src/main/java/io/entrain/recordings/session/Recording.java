package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;

/** The activity of a session. Times are in seconds, on one clock for spikes and trials. */
public sealed interface Recording permits SpikeRecording, BinnedRecording {
  /** What is known of each unit, such as {@code id}, {@code area}, {@code quality}. */
  AttributeTable units();

  Trials trials();

  /** The same activity with other trials. */
  Recording with(Trials trials);

  /** The same activity with other attributes of its units. */
  Recording withUnits(AttributeTable described);

  /** The same activity with other attributes of the same trials. */
  default Recording withTrialTable(AttributeTable table) {
    Trials described = trials().withTable(table);
    return switch (this) {
      case SpikeRecording own -> new SpikeRecording(units(), described, own.times(), own.offsets(), own.observed());
      case BinnedRecording own ->
          new BinnedRecording(units(), described, own.zeroS(), own.segments(), own.binWidthS(), own.bins(), own.counts());
    };
  }

  /** The activity of some units in some trials. */
  Recording select(int[] chosenUnits, int[] chosenTrials);

  /** The same activity, of which nothing is known outside of these times. There must be one clock for all trials. */
  Recording observedOnly(ObservedTimes times);

  /** The same activity, so much later on the clock of the trials, s. */
  Recording shifted(double offsetS);

  /** Whether all trials have the clock of the session, so that their windows can overlap. */
  boolean hasOneClock();

  /** Time of the first activity, s; NaN if there is none. */
  double firstS();

  /** Time of the last activity, s; NaN if there is none. */
  double lastS();

  /** Whether there is data for a trial in the time from {@code fromS} to {@code toS}, perhaps with gaps. */
  boolean covers(int trial, double fromS, double toS);

  /**
   * Adds the spikes of a unit in a trial to consecutive bins.
   *
   * @param fromS beginning of the first bin
   * @param bins number of spikes in each bin; may become a fraction if the activity was binned differently. NaN: there is no data
   */
  void count(int trial, int unit, double fromS, double binWidthS, double[] bins);
}
