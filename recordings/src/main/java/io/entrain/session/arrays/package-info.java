/** Internal. Finds a recording among named arrays. */
@NullMarked
package io.entrain.session.arrays;

import org.jspecify.annotations.NullMarked;
