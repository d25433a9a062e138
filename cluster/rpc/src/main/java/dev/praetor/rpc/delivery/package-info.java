/**
 * Delivers typed RPCs to another process: encodes them, gives writes a ticket, and retries while there is no server or
 * no leader. A client agent sends all RPCs this way, and a server those for the leader or for another datacenter.
 */
@NullMarked
package dev.praetor.rpc.delivery;

import org.jspecify.annotations.NullMarked;
