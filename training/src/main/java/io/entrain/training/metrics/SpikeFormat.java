package io.entrain.training.metrics;

import io.entrain.config.expression.ValueText;

/** Formats of a file with the spikes of a test. */
public enum SpikeFormat {
  /** HDF5 with the datasets and attributes of SONATA. */
  SONATA("spikes.h5"),
  /** Arrays of NumPy. */
  NPZ("spikes.npz"),
  /** HDF5 with the tables {@code units} and {@code intervals/trials} of Neurodata Without Borders. */
  NWB("spikes.nwb");

  private final String fileName;

  SpikeFormat(String fileName) {
    this.fileName = fileName;
  }

  /** Name of the file in a data directory. */
  public String fileName() {
    return fileName;
  }

  /** Parses the name of a format, ignoring case. */
  public static SpikeFormat parse(String name) {
    return ValueText.choice("format of spikes", name, values());
  }
}
