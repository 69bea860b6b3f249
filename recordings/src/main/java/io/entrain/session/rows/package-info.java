/** Internal. Finds a recording in the rows of a table. */
@NullMarked
package io.entrain.session.rows;

import org.jspecify.annotations.NullMarked;
