/** The audit log: two JSON lines per HTTP API request, written in the background. */
@NullMarked
package dev.praetor.agent.audit;

import org.jspecify.annotations.NullMarked;
