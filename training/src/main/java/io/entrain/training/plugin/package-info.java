/**
 * Internal. Loads plugins: generators and cell models that users name by class, or write as a single Java file, which is compiled when it
 * is loaded.
 */
@NullMarked
package io.entrain.training.plugin;

import org.jspecify.annotations.NullMarked;
