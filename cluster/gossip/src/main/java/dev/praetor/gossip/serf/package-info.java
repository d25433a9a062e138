/**
 * Serf on top of memberlist: join and leave intents, user events, queries, the rejoin snapshot and keyrings
 * (wire-gossip.md section 7). All state of a pool is confined to the pool's thread; other threads use
 * {@link dev.praetor.gossip.serf.SerfPool}.
 */
@NullMarked
package dev.praetor.gossip.serf;

import org.jspecify.annotations.NullMarked;
