/** The FederationState RPC methods. */
@NullMarked
package dev.praetor.server.endpoint.federation;

import org.jspecify.annotations.NullMarked;
