/**
 * Internal. Files that survive crashes and concurrent processes: atomic replacement, creation by exactly one process, the lock of a data
 * directory, JSON with a checksum. Also digests, and text made safe for messages and shells.
 */
@NullMarked
package io.entrain.files;

import org.jspecify.annotations.NullMarked;
