/**
 * Internal. What a recording determines of the effects of perturbations. Reads and prints nothing. The Java API returns
 * {@link io.entrain.verdict.EffectVerdict} and its enums.
 */
@NullMarked
package io.entrain.verdict;

import org.jspecify.annotations.NullMarked;
