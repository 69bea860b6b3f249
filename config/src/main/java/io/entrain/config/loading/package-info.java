/**
 * Internal. Reads {@code entrain.conf}: evaluates expressions, reads values per neuron, checks all rules, and reports all problems
 * together.
 */
@NullMarked
package io.entrain.config.loading;

import org.jspecify.annotations.NullMarked;
