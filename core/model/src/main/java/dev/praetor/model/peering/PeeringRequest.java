package dev.praetor.model.peering;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Generates a token for a peering, establishes it with a token, or deletes it. */
@GoStruct("PeeringRequest")
public record PeeringRequest(
        String datacenter,
        String peerName,
        String peeringToken,
        @Nullable Map<String, String> meta,
        @Nullable List<String> serverExternalAddresses,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {

    /** Omits the tokens. */
    @Override
    public String toString() {
        return "PeeringRequest[" + peerName + "]";
    }
}
