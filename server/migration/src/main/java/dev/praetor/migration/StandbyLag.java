package dev.praetor.migration;

import dev.praetor.consensus.Member;
import dev.praetor.migration.standby.Replies;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.route.PeerCalls;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;

/** Waits for Praetor's followers. Raft commits an entry once it is stored, but a large restore takes time to apply. */
final class StandbyLag {
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private StandbyLag() {}

    /** Blocks until each server has applied what this one has now, does not respond, or has had enough time. */
    static void await(ServerContext context) throws InterruptedIOException {
        long index = context.consensus().stats().appliedIndex();
        long started = context.clock().nanoTime();
        for (Member member : context.consensus().members()) {
            while (!member.id().equals(context.settings().nodeId())
                    && isBehind(context.peers(), member.id(), index)
                    && context.clock().nanoTime() - started < MAX_WAIT.toNanos()) {
                try {
                    Thread.sleep(INTERVAL);
                } catch (InterruptedException abandoned) {
                    throw Replies.interrupted();
                }
            }
        }
    }

    private static boolean isBehind(PeerCalls peers, String id, long index) {
        try {
            long applied = Replies.await(peers.call(id, RecoveryMethods.STATUS, DCSpecificRequestCodec.ZERO, TIMEOUT))
                    .appliedIndex();
            return applied > 0 && applied < index;
        } catch (IOException unreachable) {
            return false;
        }
    }
}
