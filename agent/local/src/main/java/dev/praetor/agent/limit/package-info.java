/** Server rate limits ({@code limits.request_limits}). */
@NullMarked
package dev.praetor.agent.limit;

import org.jspecify.annotations.NullMarked;
