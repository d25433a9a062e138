package dev.praetor.agent.http.handler.operator;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;

/**
 * The body of a keyring change. Only the key is used; the other values come from the query parameters and the caller's
 * token.
 */
@GoStruct("agent.keyringArgs")
record KeyringArgs(
        String key, String token, @GoType("uint8") int relayFactor, boolean localOnly) {

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "KeyringArgs[]";
    }
}
