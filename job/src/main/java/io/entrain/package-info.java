/**
 * The Java API: {@link io.entrain.Entrain}. A program that uses it as the manual shows keeps working, unless the changelog has an
 * upgrade step. Packages that are marked as internal may change at any time.
 */
@NullMarked
package io.entrain;

import org.jspecify.annotations.NullMarked;
