package dev.praetor.model.probe;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * Tells a server to run a check.
 *
 * @param id unique in a session; a check gets a new ID whenever it moves or its definition changes
 * @param definition the check as JSON, which may hold secrets
 * @param status the status from which thresholds count; empty if the check has had no result
 * @param once whether to probe only once, for a second opinion
 * @param delayed whether the first run waits for one interval
 * @param registered whether the check has just been registered, and so gets early probes; versions before 0.9.0 ignore it
 */
@GoStruct("ProbeOrder")
public record ProbeOrder(
        @Key("ID") long id, String definition, String status, boolean once, boolean delayed, boolean registered) {

    @Override
    public String toString() {
        return "ProbeOrder[" + id + "]";
    }
}
