/**
 * Internal. Reads sessions from the files of other programs, with one class for each format. Files may be damaged or malicious: sizes are
 * checked before memory is allocated, nothing in them is executed, and every failure is a {@link io.entrain.files.DataFileException}.
 */
@NullMarked
package io.entrain.recordings.session.format;

import org.jspecify.annotations.NullMarked;
