package io.entrain.recordings.session.reading;

/** What a part of a recording is read as. */
public enum Role {
  SPIKE_TIMES("times of spikes"),
  SPIKE_UNITS("units of spikes"),
  SPIKE_TRIALS("trials of spikes"),
  ACTIVITY("binned activity"),
  UNIT_COLUMN("column of units"),
  TRIAL_COLUMN("column of trials"),
  BIN_TIMES("times of bins"),
  OBSERVED_TIMES("observed times"),
  SETTING("setting"),
  NOT_USED("not used");

  private final String text;

  Role(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }
}
