/** The RPC methods of the mesh CA. */
@NullMarked
package dev.praetor.server.endpoint.ca;

import org.jspecify.annotations.NullMarked;
