package dev.praetor.agent.http.handler.agent;

import dev.praetor.model.wire.GoStruct;

/** The body of {@code agent/token/<target>}. */
@GoStruct("api.AgentToken")
public record AgentTokenBody(String token) {

    /** Omits the secret. */
    @Override
    public String toString() {
        return "AgentTokenBody[]";
    }
}
