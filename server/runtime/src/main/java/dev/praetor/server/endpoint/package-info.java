/** Code shared by all RPC endpoints. */
@NullMarked
package dev.praetor.server.endpoint;

import org.jspecify.annotations.NullMarked;
