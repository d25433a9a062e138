package dev.praetor.agent.http.handler.ui;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The number of a gateway's services, or the addresses at which a gateway exposes a service. */
@GoStruct("GatewayConfig")
record GatewaySummary(
        @OmitEmpty int associatedServiceCount,
        @OmitEmpty @Nullable List<String> addresses) {

    static final GatewaySummary NONE = new GatewaySummary(0, null);
}
