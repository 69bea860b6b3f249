package io.entrain.cluster.protocol;

/**
 * Marks messages that are sent between nodes, as CBOR. Only classes that implement this interface are deserialised; all others are rejected
 * before an object is created. Send them by {@code ReliableDelivery}, because {@code tell} may lose them.
 */
public interface WireMessage {}
