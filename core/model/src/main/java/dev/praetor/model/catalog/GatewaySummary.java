package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The number of a gateway's services, or the addresses at which a gateway exposes a service. */
@GoStruct("GatewayConfig")
public record GatewaySummary(
        @OmitEmpty int associatedServiceCount,
        @OmitEmpty @Nullable List<String> addresses) {

    public static final GatewaySummary NONE = new GatewaySummary(0, null);
}
