/**
 * Internal. The known parameters and arguments of plugins: name, kind of value, unit, permitted values; corrections for misspelled ones.
 */
@NullMarked
package io.entrain.config.catalog;

import org.jspecify.annotations.NullMarked;
