/** The Raft transport over the server port: connections, handshake and framing. */
@NullMarked
package dev.praetor.consensus.jraft.net;

import org.jspecify.annotations.NullMarked;
