package io.entrain.gpu.driver;

import java.lang.foreign.MemorySegment;

/**
 * Memory of the host that kernels can read and write while the host does. It is also the fastest source and target of copies.
 *
 * <p>
 * Where host and kernels hand over data while a kernel runs, each side writes the data first and then a word that says so, with release and
 * acquire semantics.
 *
 * @param memory the memory as the host sees it
 * @param address the address that kernels use
 */
public record MappedBuffer(MemorySegment memory, long address) {}
