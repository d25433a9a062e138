package dev.praetor.gossip.swim;

import dev.praetor.gossip.codec.Ack;
import dev.praetor.gossip.codec.Nack;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The handlers waiting for acks, by sequence number. An unexpected ack is dropped. Confined to the pool's thread. */
final class AckHandlers {

    /** Receives the responses to one ping. */
    interface Waiter {

        /** Called for the ack; no calls follow. {@code arrivedNanos} is on the pool's clock. */
        void acknowledged(Ack ack, long arrivedNanos);

        /** Called for a nack, which means that an indirect ping got no response. */
        default void nacked() {}
    }

    /** The limit on concurrent indirect pings for other nodes. Further requests are dropped. */
    private static final int MAX_PENDING = 8_192;

    private final Map<Long, Waiter> waiters = new HashMap<>();

    /** Returns whether further indirect ping requests should be dropped. */
    boolean isFull() {
        return waiters.size() >= MAX_PENDING;
    }

    void add(long sequence, Waiter waiter) {
        waiters.put(sequence, waiter);
    }

    void remove(long sequence) {
        waiters.remove(sequence);
    }

    void dispatch(Ack ack, long arrivedNanos) {
        Waiter waiter = waiters.remove(ack.seqNo());
        if (waiter != null) {
            waiter.acknowledged(ack, arrivedNanos);
        }
    }

    void dispatch(Nack nack) {
        @Nullable Waiter waiter = waiters.get(nack.seqNo());
        if (waiter != null) {
            waiter.nacked();
        }
    }
}
