/** Internal. The job that trains variants of a network or of a fit. */
@NullMarked
package io.entrain.job.sweep;

import org.jspecify.annotations.NullMarked;
