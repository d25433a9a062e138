/** The endpoints under {@code /v1/agent}, which the agent serves locally (http-api.md section 2.2). */
@NullMarked
package dev.praetor.agent.http.handler.agent;

import org.jspecify.annotations.NullMarked;
