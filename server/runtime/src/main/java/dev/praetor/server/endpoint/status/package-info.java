/** The Status RPC methods: this server's view of the leader and peers. */
@NullMarked
package dev.praetor.server.endpoint.status;

import org.jspecify.annotations.NullMarked;
