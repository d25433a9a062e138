/** The leader's part of cluster peering: tokens, the servers' certificate, and the lifecycle of the streams. */
@NullMarked
package dev.praetor.server.peering;

import org.jspecify.annotations.NullMarked;
