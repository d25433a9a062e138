/** Connects the agent to the mesh CA. */
@NullMarked
package dev.praetor.agent.connect;

import org.jspecify.annotations.NullMarked;
