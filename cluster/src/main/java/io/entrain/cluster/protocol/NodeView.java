package io.entrain.cluster.protocol;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node, as shown to users.
 *
 * @param name as given by {@code --name}
 * @param address address in the cluster, {@code host:port}
 * @param api URL of its control API, {@code https://host:port}
 * @param status up, unreachable, joining, leaving or draining
 * @param roles roles in the cluster: controller, worker
 * @param supervises whether the scheduler of runs is on this node
 * @param capacity its hardware for simulation; in JSON, these are fields of the node
 * @param process its process and machine; in JSON, these are fields of the node
 * @param run id of the run that has this node; empty: none
 * @param shards ranges of neurons that it holds of this run, such as {@code 1-2048}; the first neuron is 1
 * @param waitedFor part of the time for which the other nodes wait because of this one, in the last loops; null: not known
 */
public record NodeView(
    String name,
    String address,
    String api,
    String status,
    List<String> roles,
    boolean supervises,
    @JsonUnwrapped Capacity capacity,
    @JsonUnwrapped NodeProcess process,
    String run,
    List<String> shards,
    @Nullable Double waitedFor) {}
