package io.entrain.gpu.driver;

/**
 * What a device is.
 *
 * @param name the name that its vendor gives it
 * @param sharedBytesPerBlock the most shared memory that one block can have
 * @param computeCapability architecture: 70 for 7.0, 90 for 9.0
 * @param watchdog whether the system resets the device if a kernel runs for some seconds, as it does if the device drives a display
 */
public record DeviceFacts(
    String name, long memoryBytes, int multiprocessors, int sharedBytesPerBlock, int computeCapability, boolean watchdog) {}
