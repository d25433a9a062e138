/** A server beside Consul's: it relays, holds or serves requests according to the replicated phase. */
@NullMarked
package dev.praetor.migration.standby;

import org.jspecify.annotations.NullMarked;
