package io.entrain.cluster.control;

import java.util.function.BooleanSupplier;

/**
 * Status of the node on which the API server runs. It is asked frequently and from several threads, so its suppliers must not block.
 *
 * @param version release of Entrain
 * @param live whether the process works; if false, it should be restarted
 * @param ready whether the node is a member of its cluster and can serve clients
 */
public record LocalNodeStatus(String node, String version, BooleanSupplier live, BooleanSupplier ready) {}
