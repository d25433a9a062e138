package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;

/** A dialer's request for a stream secret. */
@GoStruct("SecretExchange")
public record SecretExchange(String peerId, String establishmentSecret) {

    /** Omits the secret. */
    @Override
    public String toString() {
        return "SecretExchange[" + peerId + "]";
    }
}
