package dev.praetor.agent.http.handler.leaf;

import dev.praetor.model.wire.GoStruct;

/** The response of {@code agent/connect/authorize}. */
@GoStruct("agent.connectAuthorizeResp")
public record AuthorizeDecision(boolean authorized, String reason) {}
