/** Internal. What the commands print: the screen, the progress, and the results of jobs. It knows no command. */
@NullMarked
package io.entrain.cli.output;

import org.jspecify.annotations.NullMarked;
