package dev.praetor.agent.join;

import dev.praetor.consensus.Consensus;
import dev.praetor.server.join.Revocations;
import java.time.Duration;

/** Applies a server's list of enrolled nodes to its connections. */
record RevocationCheck(EnrolledAgent agent) implements Routine {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    @Override
    public Duration runOnce() {
        Consensus consensus = agent.consensus().get();
        if (consensus != null) {
            Revocations revocations =
                    new Revocations(agent.config().get().node().name(), consensus.leadership(), consensus.snapshot());
            agent.tls().connections().enforce(revocations::isRevoked);
        }
        return INTERVAL;
    }
}
