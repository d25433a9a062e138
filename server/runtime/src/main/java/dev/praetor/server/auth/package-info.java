/** Resolves request tokens to permissions and enforces them for every RPC method. */
@NullMarked
package dev.praetor.server.auth;

import org.jspecify.annotations.NullMarked;
