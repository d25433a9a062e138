/** The RPC methods of {@code migrate}. */
@NullMarked
package dev.praetor.server.endpoint.migration;

import org.jspecify.annotations.NullMarked;
