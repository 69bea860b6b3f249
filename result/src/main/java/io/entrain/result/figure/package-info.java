/** Internal. Functions that return the figures of results as data. They draw nothing. */
@NullMarked
package io.entrain.result.figure;

import org.jspecify.annotations.NullMarked;
