/** Internal. Estimates the rates behind noisy PSTHs. A fit learns them, and they are its denoised baseline. */
@NullMarked
package io.entrain.fit.rates;

import org.jspecify.annotations.NullMarked;
