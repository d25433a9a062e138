/** Connects the xDS server and the dataplane service to the agent. */
@NullMarked
package dev.praetor.agent.xds;

import org.jspecify.annotations.NullMarked;
