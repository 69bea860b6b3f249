/**
 * Internal. Exchange of spikes between nodes. Once in every synaptic delay, and before every update of the weights, each node gets the
 * spikes of all others: directly if there are few nodes, else through relays ({@link io.entrain.cluster.link.ExchangePlan}). Two nodes that
 * exchange frames have one TCP link, opened by the node with the lower number. {@link io.entrain.cluster.link.LinkAcceptor} listens for
 * links; {@link io.entrain.cluster.link.LinkMesh} holds all links of a node. Links are never reopened: the first failure ends the epoch.
 */
@NullMarked
package io.entrain.cluster.link;

import org.jspecify.annotations.NullMarked;
