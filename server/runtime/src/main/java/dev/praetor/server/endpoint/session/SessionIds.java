package dev.praetor.server.endpoint.session;

import dev.praetor.model.request.SessionSpecificRequest;

/** Extracts a request's session ID. Newer agents send it in {@code SessionID}, older ones in {@code Session}. */
final class SessionIds {

    private SessionIds() {}

    static String of(SessionSpecificRequest request) {
        return request.sessionId().isEmpty() ? request.session() : request.sessionId();
    }
}
