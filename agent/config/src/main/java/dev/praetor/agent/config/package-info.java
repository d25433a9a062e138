/** Loads, merges and validates the agent's configuration. */
@NullMarked
package dev.praetor.agent.config;

import org.jspecify.annotations.NullMarked;
