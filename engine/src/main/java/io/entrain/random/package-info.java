/**
 * Internal, except for what plugins use. Random numbers from counters (Philox): each number depends only on the seed and its position,
 * never on the order of the draws.
 */
@NullMarked
package io.entrain.random;

import org.jspecify.annotations.NullMarked;
