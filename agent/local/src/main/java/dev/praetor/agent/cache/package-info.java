/** The agent's cache of server responses, used for {@code ?cached} reads. */
@NullMarked
package dev.praetor.agent.cache;

import org.jspecify.annotations.NullMarked;
