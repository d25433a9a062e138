package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;

/**
 * Handles requests to one endpoint. Called on an event loop, so it must not block. To reject a request, throw
 * {@link HttpError} or fail the reply with it. Any other failure goes through the status mapping of http-api.md section
 * 1.4.
 */
public interface Handler {

    Reply<Response> handle(Request request);
}
