package io.entrain.job;

import java.util.List;

/**
 * The part of a list of independent networks that one of several processes takes.
 *
 * @param index number of the process, from 0
 * @param count number of processes
 */
public record Share(int index, int count) {
  /** For a process that works alone. */
  public static final Share ALL = new Share(0, 1);

  /** The items of this share. They are consecutive, because neighbours tend to have work in common, as the seeds of a fold have. */
  public <T> List<T> of(List<T> items) {
    return items.subList((int) ((long) index * items.size() / count), (int) ((index + 1L) * items.size() / count));
  }
}
