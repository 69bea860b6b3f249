/** Internal. What is measured in trials: correlation with the target, firing rates, histograms; and the file {@code test.h5}. */
@NullMarked
package io.entrain.training.metrics;

import org.jspecify.annotations.NullMarked;
