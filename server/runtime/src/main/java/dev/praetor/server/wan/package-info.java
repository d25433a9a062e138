/** WAN federation: tracks the servers of other datacenters and forwards requests to them. */
@NullMarked
package dev.praetor.server.wan;

import org.jspecify.annotations.NullMarked;
