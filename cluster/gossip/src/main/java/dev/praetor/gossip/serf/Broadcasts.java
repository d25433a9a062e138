package dev.praetor.gossip.serf;

import dev.praetor.gossip.swim.TransmitQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Serf's broadcast queues. Intents are sent first, then queries, then events (wire-gossip.md section 2). Confined to
 * the pool's thread.
 */
final class Broadcasts {

    /** A message that does not fit in memberlist's 1400-byte packets would stay queued forever. */
    private static final int MAX_MESSAGE_SIZE = 1_300;

    private static final int MIN_DEPTH = 4_096;

    private final TransmitQueue intents;
    private final TransmitQueue queries;
    private final TransmitQueue events;
    private final IntSupplier members;
    private final SerfMetrics metrics;
    private final Logger log;

    Broadcasts(IntSupplier members, int retransmitMultiplier, SerfMetrics metrics, Logger log) {
        this.intents = new TransmitQueue(members, retransmitMultiplier);
        this.queries = new TransmitQueue(members, retransmitMultiplier);
        this.events = new TransmitQueue(members, retransmitMultiplier);
        this.members = members;
        this.metrics = metrics;
        this.log = log;
    }

    void intent(byte[] message) {
        add(intents, message, null);
    }

    /**
     * @param sent runs after the last retransmission
     */
    void intent(byte[] message, Runnable sent) {
        add(intents, message, sent);
    }

    void query(byte[] message) {
        add(queries, message, null);
    }

    void event(byte[] message) {
        add(events, message, null);
    }

    private static void add(TransmitQueue queue, byte[] message, @Nullable Runnable sent) {
        if (message.length <= MAX_MESSAGE_SIZE) {
            queue.add(null, message, sent);
        }
    }

    /** Returns the messages for one packet. See {@link dev.praetor.gossip.swim.Delegate#broadcasts}. */
    List<byte[]> take(int overhead, int limit) {
        List<byte[]> taken = new ArrayList<>();
        int free = limit;
        for (TransmitQueue queue : List.of(intents, queries, events)) {
            for (byte[] message : queue.take(overhead, free)) {
                free -= overhead + message.length;
                metrics.sent(message.length);
                taken.add(message);
            }
        }
        return taken;
    }

    /** Reports the queue depths and prunes queues that are too long (wire-gossip.md 7.15). */
    void check() {
        metrics.queues(intents.size(), events.size(), queries.size());
        int maxDepth = Math.max(MIN_DEPTH, 2 * members.getAsInt());
        prune("Intent", intents, maxDepth);
        prune("Event", events, maxDepth);
        prune("Query", queries, maxDepth);
    }

    private void prune(String name, TransmitQueue queue, int maxDepth) {
        if (queue.size() > maxDepth) {
            log.warn("serf: {} queue depth ({}) exceeds limit ({}), dropping messages!", name, queue.size(), maxDepth);
            queue.prune(maxDepth);
        }
    }

    int intents() {
        return intents.size();
    }

    int queries() {
        return queries.size();
    }

    int events() {
        return events.size();
    }
}
