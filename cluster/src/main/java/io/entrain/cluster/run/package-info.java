/**
 * Internal. What a run is: its options, its states and the permitted transitions, its progress, and when it is retried after a failure.
 * Nothing in this package uses actors or files.
 */
@NullMarked
package io.entrain.cluster.run;

import org.jspecify.annotations.NullMarked;
