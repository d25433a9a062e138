package dev.praetor.model.backup;

import dev.praetor.model.wire.GoStruct;

/** The request with which a 0.4.0 server shares its schedule. */
@GoStruct("ScheduleOffer")
public record ScheduleOffer(SharedSchedule schedule, String secret) {

    /** Omits the secret. */
    @Override
    public String toString() {
        return "ScheduleOffer[schedule=" + schedule + "]";
    }
}
