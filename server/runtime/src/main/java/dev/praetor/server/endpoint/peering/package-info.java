/** The RPC methods of cluster peering. */
@NullMarked
package dev.praetor.server.endpoint.peering;

import org.jspecify.annotations.NullMarked;
