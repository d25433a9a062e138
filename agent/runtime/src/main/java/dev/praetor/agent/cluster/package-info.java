/** An agent's cluster connectivity: its server port, gossip pools and join logic. */
@NullMarked
package dev.praetor.agent.cluster;

import org.jspecify.annotations.NullMarked;
