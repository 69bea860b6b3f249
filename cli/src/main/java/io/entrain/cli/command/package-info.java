/** Internal. The commands that work on this machine. Each parses its options, runs a job, and has its result printed. */
@NullMarked
package io.entrain.cli.command;

import org.jspecify.annotations.NullMarked;
