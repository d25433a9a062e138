/** Runs the agent's health checks. */
@NullMarked
package dev.praetor.agent.check;

import org.jspecify.annotations.NullMarked;
