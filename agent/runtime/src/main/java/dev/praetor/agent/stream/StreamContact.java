package dev.praetor.agent.stream;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.grpc.subscribe.LeaderContact;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Knows how stale the streams of one connection may be. A quiet stream proves nothing, because its server may be frozen
 * or cut off from the leader. So reads make this class ask the server, over the same connection, when it last heard from
 * the leader. An agent without reads sends nothing. Thread-safe.
 */
final class StreamContact {

    /** Older data is not served locally, because another server may have newer data. */
    static final Duration MAX_AGE = Duration.ofSeconds(5);

    /** A read asks for a new confirmation once the last request is this old, or half as old as the read accepts. */
    private static final Duration REFRESH_AGE = Duration.ofSeconds(2);

    /** @param leaderSeenAt the monotonic time up to which the server knew the leader's state */
    private record Confirmation(long leaderSeenAt, boolean knownLeader) {}

    private final ServerStreams.Origin origin;
    private final Function<ServerAddress, Reply<QueryMeta>> probe;
    private final Clock clock;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile long askedAt;
    private volatile boolean supportsMinIndex;
    private volatile @Nullable Confirmation confirmed;

    StreamContact(ServerStreams.Origin origin, Function<ServerAddress, Reply<QueryMeta>> probe, Clock clock) {
        this.origin = origin;
        this.probe = probe;
        this.clock = clock;
        askedAt = clock.nanoTime() - MAX_AGE.toNanos();
    }

    /**
     * Returns the leader contact of a result that is served now, or {@code null} if it may be too stale.
     *
     * @param maxStale at most {@link #MAX_AGE}
     */
    @Nullable
    LeaderContact within(Duration maxStale, long now) {
        if (now - askedAt > Math.min(REFRESH_AGE.toNanos(), maxStale.toNanos() / 2)
                && asking.compareAndSet(false, true)) {
            askedAt = now;
            ask(clock.nanoTime());
        }
        Confirmation last = confirmed;
        if (last == null || now - last.leaderSeenAt() > maxStale.toNanos()) {
            return null;
        }
        return new LeaderContact(Duration.ofNanos(Math.max(0, now - last.leaderSeenAt())), last.knownLeader());
    }

    /** Returns whether the server is known to honor a read's minimum index. Consul's servers ignore it. */
    boolean supportsMinIndex() {
        return supportsMinIndex;
    }

    /** Counts from the request, because the response may have been delayed for any time. */
    private void ask(long sentAt) {
        PendingReply<LeaderContact> response = new PendingReply<>();
        response.whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<LeaderContact>(LeaderContact contact)) {
                // A server that never had a leader reports centuries, which would overflow.
                Duration age = contact.age().compareTo(MAX_AGE) > 0 ? MAX_AGE.multipliedBy(2) : contact.age();
                confirmed = new Confirmation(sentAt - age.toNanos(), contact.knownLeader());
            }
            asking.set(false);
        });
        origin.connection().call(ServerMethods.SUBSCRIBE, LeaderContact.request(), new Listener(response));
    }

    private final class Listener implements ResponseListener {

        private final PendingReply<LeaderContact> response;
        private @Nullable LeaderContact reported;

        Listener(PendingReply<LeaderContact> response) {
            this.response = response;
        }

        @Override
        public void metadata(Map<String, String> headers) {
            reported = LeaderContact.parse(headers);
        }

        @Override
        public void message(byte[] message) {}

        @Override
        public void ended(Status status) {
            if (reported != null) {
                supportsMinIndex = true;
                response.succeed(reported);
            } else if (status.code() == Code.INVALID_ARGUMENT) {
                // Consul's servers and older ones reject the request. That confirms the connection, and an RPC does the
                // rest.
                probe.apply(origin.server())
                        .map(meta -> new LeaderContact(meta.lastContact(), meta.knownLeader()))
                        .whenDone(response::complete);
            } else {
                response.fail(new RpcException(status.message()));
            }
        }
    }
}
