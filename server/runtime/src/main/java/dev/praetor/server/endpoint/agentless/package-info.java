/** The RPC methods with which all servers act as one agent. */
@NullMarked
package dev.praetor.server.endpoint.agentless;

import org.jspecify.annotations.NullMarked;
