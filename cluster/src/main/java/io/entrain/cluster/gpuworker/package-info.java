/** Internal. The actor that runs a shard on GPUs. Their kernels are in the module gpu-worker. */
@NullMarked
package io.entrain.cluster.gpuworker;

import org.jspecify.annotations.NullMarked;
