/**
 * The server port and its clients: protocol byte, TLS, yamux, and Go's net/rpc with msgpack bodies (wire-rpc.md
 * sections 1 to 3). Callers supply the server addresses, so this module knows nothing about gossip or Raft. Only the
 * package {@code delivery} knows the meaning of the calls.
 */
@NullMarked
package dev.praetor.rpc;

import org.jspecify.annotations.NullMarked;
