/**
 * Internal. All that Entrain knows of the files of earlier releases. A reader passes what it has read through this package, and gets
 * today's form. That happens in memory, so directories can be read-only, and their checksums stay as they are.
 */
@NullMarked
package io.entrain.config.upgrade;

import org.jspecify.annotations.NullMarked;
