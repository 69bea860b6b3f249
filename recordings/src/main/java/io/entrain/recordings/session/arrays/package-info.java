/** Internal. Finds a recording among named arrays. */
@NullMarked
package io.entrain.recordings.session.arrays;

import org.jspecify.annotations.NullMarked;
