package io.entrain.attributes;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a binary table, read one at a time. A value is a {@link Double} or a {@link String}. */
interface TypedRows extends Closeable {
  /** The next row, beginning with the first one of the file; null at the end. */
  @Nullable
  List<Object> next() throws IOException;

  /** The number of rows if the file states it; otherwise 0. */
  long count();
}
