/** Internal. Delivery of messages between nodes that survives a broken connection. */
@NullMarked
package io.entrain.cluster.delivery;

import org.jspecify.annotations.NullMarked;
