/** Gossip membership of servers and clients, based on Consul's tags (wire-gossip.md section 10). */
@NullMarked
package dev.praetor.server.members;

import org.jspecify.annotations.NullMarked;
