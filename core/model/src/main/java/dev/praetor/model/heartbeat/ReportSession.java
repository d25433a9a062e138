package dev.praetor.model.heartbeat;

import dev.praetor.model.request.ServerClaim;
import dev.praetor.model.wire.GoStruct;

/**
 * Identifies a sequence of reports from one server to the leader.
 *
 * @param server the reporting server's node ID
 * @param secret a random value that the server confirms when the leader calls back
 */
@GoStruct("ReportSession")
public record ReportSession(String server, String secret) implements ServerClaim {

    @Override
    public String sender() {
        return server;
    }

    @Override
    public String toString() {
        return "ReportSession[" + server + "]";
    }
}
