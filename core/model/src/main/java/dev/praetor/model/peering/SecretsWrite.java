package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;

/**
 * A log command that advances the secrets of an accepting peering.
 *
 * @param presented the secret that the dialer sent
 * @param issued the new stream secret for which the establishment secret is exchanged; empty to activate the pending
 *     one
 * @param remote the dialer's location, stored on activation
 */
@GoStruct("SecretsWrite")
public record SecretsWrite(String peeringId, String presented, String issued, RemoteInfo remote) {

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "SecretsWrite[" + peeringId + "]";
    }
}
