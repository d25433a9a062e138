/** Declares each agent setting once, with its name, type, default, reloadability and description. */
@NullMarked
package dev.praetor.agent.config.key;

import org.jspecify.annotations.NullMarked;
