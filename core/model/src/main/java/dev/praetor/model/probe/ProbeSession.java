package dev.praetor.model.probe;

import dev.praetor.model.request.ServerClaim;
import dev.praetor.model.wire.GoStruct;

/**
 * Identifies a sequence of syncs between the leader and one server.
 *
 * @param leader the leader's node ID
 * @param server the probing server's node ID
 * @param secret a random value that the leader confirms when the server calls back
 */
@GoStruct("ProbeSession")
public record ProbeSession(String leader, String server, String secret) implements ServerClaim {

    @Override
    public String sender() {
        return leader;
    }

    @Override
    public String toString() {
        return "ProbeSession[" + server + "]";
    }
}
