/**
 * Internal. The HTTP API on every node: JSON, server-sent events and metrics. It forwards requests to the scheduler of runs, of which the
 * cluster has one. Only this package uses Akka HTTP.
 */
@NullMarked
package io.entrain.cluster.control;

import org.jspecify.annotations.NullMarked;
