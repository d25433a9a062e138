package dev.praetor.agent.check;

import org.jspecify.annotations.Nullable;

/**
 * The response to an HTTP check.
 *
 * @param status the status code and reason phrase as received
 * @param location the redirect target, or {@code null}
 * @param body the tail of the body
 * @param output the same tail, preceded by a line with the total size if it was truncated
 */
record CheckHttpResponse(int code, String status, @Nullable String location, String body, String output) {}
