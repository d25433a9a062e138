/** The RPC methods between agents and servers, and the interface for calling them. */
@NullMarked
package dev.praetor.protocol;

import org.jspecify.annotations.NullMarked;
