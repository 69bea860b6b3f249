/** Internal. What the steps of a fit work on: the training set, which is their only view of a recording, and tables of rates. */
@NullMarked
package io.entrain.fit.data;

import org.jspecify.annotations.NullMarked;
