/** Outbound server connections: the dialer and the connection pool. */
@NullMarked
package dev.praetor.rpc.client;

import org.jspecify.annotations.NullMarked;
