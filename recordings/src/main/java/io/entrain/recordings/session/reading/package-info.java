/** Internal. What all readers of recordings share: their options, their log, and their questions. */
@NullMarked
package io.entrain.recordings.session.reading;

import org.jspecify.annotations.NullMarked;
