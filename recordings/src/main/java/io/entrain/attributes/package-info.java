/** Internal. Tables of what is known of each neuron or trial, such as {@code neurons.csv}, and the choice of rows by an expression. */
@NullMarked
package io.entrain.attributes;

import org.jspecify.annotations.NullMarked;
