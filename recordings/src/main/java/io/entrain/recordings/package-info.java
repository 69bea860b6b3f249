/**
 * Internal. Reads recorded activity from files of other programs. Checks every value, and returns one table per task, with rows for time
 * and columns for cells.
 */
@NullMarked
package io.entrain.recordings;

import org.jspecify.annotations.NullMarked;
