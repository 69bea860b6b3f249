/**
 * Internal. Whether a recording supports the effects that a network predicts. Reads and prints nothing. The Java API returns
 * {@link io.entrain.verdict.EffectVerdict} and its enums.
 */
@NullMarked
package io.entrain.verdict;

import org.jspecify.annotations.NullMarked;
