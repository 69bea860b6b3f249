/** Internal. Finds the events of a trial to which the neurons respond, and which the inputs of a fit follow. */
@NullMarked
package io.entrain.fit.events;

import org.jspecify.annotations.NullMarked;
