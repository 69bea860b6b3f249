/**
 * Internal. Access control: the access token, certificates and mutual TLS, the addresses on which nodes may listen, the folders that runs
 * may use, and protection against DNS rebinding. These classes use no actors and open no ports.
 *
 * <p>Invalid input causes an {@link io.entrain.config.ConfigException}. No message and no {@code toString()} contains a secret.
 */
@NullMarked
package io.entrain.cluster.security;

import org.jspecify.annotations.NullMarked;
