/** The agent's mesh endpoints, under {@code /v1/agent/connect}. */
@NullMarked
package dev.praetor.agent.http.handler.leaf;

import org.jspecify.annotations.NullMarked;
