/** Internal. Finds a recording in the rows of a table. */
@NullMarked
package io.entrain.recordings.session.rows;

import org.jspecify.annotations.NullMarked;
