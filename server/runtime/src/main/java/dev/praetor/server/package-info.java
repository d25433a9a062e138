/** The server: stores the cluster state, handles RPCs and, as the leader, runs background tasks. */
@NullMarked
package dev.praetor.server;

import org.jspecify.annotations.NullMarked;
