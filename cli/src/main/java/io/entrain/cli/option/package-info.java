/** Internal. The base class of the commands, and the options that several of them share. */
@NullMarked
package io.entrain.cli.option;

import org.jspecify.annotations.NullMarked;
