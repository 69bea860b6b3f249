/** Internal. Estimates of the firing rates behind noisy PSTHs, and the cross-validation that chooses among them. */
@NullMarked
package io.entrain.denoising;

import org.jspecify.annotations.NullMarked;
