/** The RPC methods that list, erase and roll back changes, and reads at a past point. */
@NullMarked
package dev.praetor.server.endpoint.history;

import org.jspecify.annotations.NullMarked;
