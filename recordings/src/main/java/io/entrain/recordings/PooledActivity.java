package io.entrain.recordings;

import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.util.List;

/** The activity of several sessions, each in a group of the file, with its own numbers of neurons. */
public record PooledActivity(List<SessionPart> parts, List<RecordedActivity> sessions) implements RecordedActivity {
  @Override
  public void addTo(Hdf5Writer writer, int rows, SessionPart whole) {
    for (int index = 0; index < parts.size(); index++) {
      SessionPart part = parts.get(index);
      RecordedActivity activity = sessions.get(index);
      writer.inGroup(
          part.group().replaceFirst("/$", ""),
          () -> activity.addTo(writer.text("name", part.name()).ints("neuron_index", part.neurons()), rows, part));
    }
  }

  /** Whether a file has such activity. */
  static boolean isIn(Hdf5File file) {
    return file.exists(SessionPart.SESSIONS + "/1/" + SpikeDatasets.TASK);
  }
}
