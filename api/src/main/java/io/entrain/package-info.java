/** The Java API: {@link io.entrain.Entrain}. */
@NullMarked
package io.entrain;

import org.jspecify.annotations.NullMarked;
