package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log command that writes or deletes rows. Each has the modify index of the row that it replaces, or 0 if it is new.
 */
@GoStruct("HeartbeatAgentsUpdate")
public record HeartbeatAgentsUpdate(@Nullable List<HeartbeatAgent> agents) {

    public boolean addsRows() {
        return agents != null && agents.stream().anyMatch(agent -> agent.modifyIndex() == 0);
    }
}
