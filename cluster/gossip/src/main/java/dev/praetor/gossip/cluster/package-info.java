/** An agent's LAN and WAN pools, and the tags that Praetor adds to its members. */
@NullMarked
package dev.praetor.gossip.cluster;

import org.jspecify.annotations.NullMarked;
