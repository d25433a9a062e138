package dev.praetor.agent.http.handler.peering;

import dev.praetor.model.wire.GoStruct;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /v1/peering/establish}. */
@GoStruct("api.PeeringEstablishRequest")
record EstablishBody(
        String peerName,
        String peeringToken,
        String partition,
        @Nullable Map<String, String> meta) {

    /** Omits the token. */
    @Override
    public String toString() {
        return "EstablishBody[" + peerName + "]";
    }
}
