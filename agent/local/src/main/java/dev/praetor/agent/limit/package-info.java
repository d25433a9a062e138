/** Counts and limits RPCs: an agent's own, and all that a server receives ({@code limits.request_limits}). */
@NullMarked
package dev.praetor.agent.limit;

import org.jspecify.annotations.NullMarked;
