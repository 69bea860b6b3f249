/**
 * Internal. The entry point of {@code entrain}, its help and its errors. Even for {@code --help}, picocli loads all types in the signatures
 * of a command's methods. So that help appears quickly, methods with types of the engine are in nested classes.
 */
@NullMarked
package io.entrain.cli;

import org.jspecify.annotations.NullMarked;
