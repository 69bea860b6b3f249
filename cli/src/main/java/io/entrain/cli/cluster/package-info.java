/** Internal. The commands that start a cluster or are its clients, and the options with which others submit their work. */
@NullMarked
package io.entrain.cli.cluster;

import org.jspecify.annotations.NullMarked;
