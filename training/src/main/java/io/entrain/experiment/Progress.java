package io.entrain.experiment;

/**
 * The earlier name of {@link ProgressListener}.
 *
 * @deprecated use {@link ProgressListener}
 */
@Deprecated
@FunctionalInterface
public interface Progress extends ProgressListener {
  Progress NONE = (phase, done, total) -> {};
}
