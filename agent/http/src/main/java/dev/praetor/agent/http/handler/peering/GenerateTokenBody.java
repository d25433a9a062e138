package dev.praetor.agent.http.handler.peering;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /v1/peering/token}. */
@GoStruct("api.PeeringGenerateTokenRequest")
record GenerateTokenBody(
        String peerName,
        String partition,
        @Nullable Map<String, String> meta,
        @Nullable List<String> serverExternalAddresses) {}
