package dev.praetor.agent;

import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership of a server that is about to stop. Otherwise the cluster would have no leader while the server
 * closes its files, because the followers start an election only once its port refuses connections.
 */
final class FinalHandover {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** Short, because the other servers may be stopping too. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private FinalHandover() {}

    /** Blocks until another server leads, the transfer fails or the timeout passes. */
    static void run(Consensus consensus) {
        if (!consensus.leadership().leading()) {
            return;
        }
        // A stalled disk can hold Raft's lock.
        Thread thread = Thread.ofPlatform().daemon().name("final-handover").start(() -> transfer(consensus));
        try {
            thread.join(TIMEOUT);
            thread.interrupt();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void transfer(Consensus consensus) {
        if (consensus.members().stream().filter(member -> member.voter()).count() < 2) {
            return;
        }
        LOG.info("transferring leadership before stopping");
        try {
            if (consensus.transferLeadership("").awaitOutcome() instanceof Outcome.Failure<Void>(Throwable cause)) {
                LOG.atInfo().addKeyValue("error", cause.getMessage()).log("stopping without a successor");
            }
        } catch (InterruptedException timedOut) {
            LOG.atInfo().addKeyValue("error", "timeout").log("stopping without a successor");
        }
    }
}
