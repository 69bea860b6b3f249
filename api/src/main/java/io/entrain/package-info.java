/**
 * The Java API: {@link io.entrain.Entrain}. Its classes, and the types that they take or return, keep working in later releases. Everything
 * else in packages that are marked as internal may change at any time.
 */
@NullMarked
package io.entrain;

import org.jspecify.annotations.NullMarked;
