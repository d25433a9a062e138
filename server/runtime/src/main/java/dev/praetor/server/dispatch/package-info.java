/** Calls an RPC method's implementation with the caller's current permissions. */
@NullMarked
package dev.praetor.server.dispatch;

import org.jspecify.annotations.NullMarked;
