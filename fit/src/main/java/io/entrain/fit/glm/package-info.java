/** Internal. The Poisson regression (GLM) of the spikes in single trials on their time, their condition and their signals. */
@NullMarked
package io.entrain.fit.glm;

import org.jspecify.annotations.NullMarked;
