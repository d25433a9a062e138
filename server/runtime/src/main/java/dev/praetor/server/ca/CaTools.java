package dev.praetor.server.ca;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.server.replication.Primary;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.StateSnapshot;
import java.time.Instant;
import java.util.concurrent.Executor;

/**
 * The parts of a server that the CA uses.
 *
 * @param primary sends RPCs to the primary datacenter
 * @param executor runs CPU-bound work
 */
public record CaTools(
        ServerSettings settings,
        Consensus consensus,
        Primary primary,
        Clock clock,
        ExpiryClock expiry,
        Timers timers,
        Executor executor) {

    boolean isPrimary() {
        return settings.primary().isPrimary();
    }

    Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }

    StateSnapshot state() {
        return consensus.snapshot();
    }
}
