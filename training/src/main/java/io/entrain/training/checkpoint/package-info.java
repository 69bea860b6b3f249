/**
 * Internal. Writes and reads checkpoints: the learned state of a network after a loop. A checkpoint is complete or absent. One or several
 * processes write the data files; then one process writes the manifest, which lists all files with their checksums. So if a manifest
 * exists, all its files exist, too.
 */
@NullMarked
package io.entrain.training.checkpoint;

import org.jspecify.annotations.NullMarked;
