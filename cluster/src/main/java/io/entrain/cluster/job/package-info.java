/** Internal. Runs a submitted fit, test or perturbation on one node. */
@NullMarked
package io.entrain.cluster.job;

import org.jspecify.annotations.NullMarked;
