/**
 * Internal. Files that clients send to the root of a cluster, and fetch from it. They travel in parts with a checksum each, so that any
 * node can take any request, and a request can be repeated. Knows neither HTTP nor actors, and does blocking I/O.
 */
@NullMarked
package io.entrain.cluster.transfer;

import org.jspecify.annotations.NullMarked;
