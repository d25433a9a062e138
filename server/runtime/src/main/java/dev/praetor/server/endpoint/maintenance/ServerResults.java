package dev.praetor.server.endpoint.maintenance;

import dev.praetor.model.catalog.HealthCheck;
import java.time.Duration;

/** The leader's knowledge of the checks that have no agent. Thread-safe. */
public interface ServerResults {

    enum Age {
        /** The latest result is a recent success, or the check only has a status that clients write. */
        RECENT,
        OLD,
        /** Another program, such as consul-esm, probes the target. */
        UNKNOWN
    }

    /** If a probe's success is too old, this also starts a new probe. */
    Age ageOf(HealthCheck check, Duration limit);
}
