/** The agent's local services and checks: definitions, state and persistence. */
@NullMarked
package dev.praetor.agent.local;

import org.jspecify.annotations.NullMarked;
