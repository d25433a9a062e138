/** The RPC methods of gateways. */
@NullMarked
package dev.praetor.server.endpoint.gateway;

import org.jspecify.annotations.NullMarked;
