package io.entrain.recordings;

import io.entrain.hdf5.Hdf5Writer;

/** What was recorded in each of the trials that were used. */
public sealed interface RecordedActivity permits TrialSpikes, TrialActivity, PartlyObserved, PooledActivity {
  /** Adds all datasets of a session to a file with rates of this many rows. Its tasks get the numbers that they have in the file. */
  void addTo(Hdf5Writer writer, int rows, SessionPart session);
}
