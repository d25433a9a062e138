/** User events received by this agent. */
@NullMarked
package dev.praetor.agent.event;

import org.jspecify.annotations.NullMarked;
