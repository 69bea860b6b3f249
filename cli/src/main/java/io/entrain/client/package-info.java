/** Internal. The client of the HTTP API of a cluster. Stores nothing about runs. */
@NullMarked
package io.entrain.client;

import org.jspecify.annotations.NullMarked;
