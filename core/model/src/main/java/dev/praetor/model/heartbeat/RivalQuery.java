package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;

/**
 * Asks a server whether another process sends the heartbeats of an agent.
 *
 * @param processSecret identifies the process that wants to send them
 */
@GoStruct("RivalQuery")
public record RivalQuery(AgentDetails agent, String processSecret) {

    @Override
    public String toString() {
        return "RivalQuery[" + agent.name() + "]";
    }
}
