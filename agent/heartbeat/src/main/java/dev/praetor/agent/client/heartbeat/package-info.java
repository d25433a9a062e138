/** The agent's side of {@link dev.praetor.server.heartbeat heartbeats}: choosing a server, and staying attached to it. */
@NullMarked
package dev.praetor.agent.client.heartbeat;

import org.jspecify.annotations.NullMarked;
