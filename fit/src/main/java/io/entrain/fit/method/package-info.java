/** Internal. The methods of a fit, one for each kind of input. Begin with {@link io.entrain.fit.method.FitMethod}. */
@NullMarked
package io.entrain.fit.method;

import org.jspecify.annotations.NullMarked;
