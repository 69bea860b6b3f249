/** Internal. Training loops and test trials of the neurons of this process, and the learning curve. */
@NullMarked
package io.entrain.training;

import org.jspecify.annotations.NullMarked;
