/**
 * The server port and its clients: protocol byte, TLS, yamux, and Go's net/rpc with msgpack bodies (wire-rpc.md
 * sections 1 to 3). Callers supply the server addresses; this module knows nothing about gossip, Raft or the meaning of
 * the calls.
 */
@NullMarked
package dev.praetor.rpc;

import org.jspecify.annotations.NullMarked;
