package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The contents of a peering token (semantics.md 13.1). */
@GoStruct("PeeringToken")
public record PeeringToken(
        @Key("CA") @Nullable List<String> ca,
        @Nullable List<String> manualServerAddresses,
        @Nullable List<String> serverAddresses,
        String serverName,
        @Key("PeerID") String peerId,
        String establishmentSecret,
        TokenRemote remote) {

    /** Omits the secret. */
    @Override
    public String toString() {
        return "PeeringToken[" + serverName + "]";
    }
}
