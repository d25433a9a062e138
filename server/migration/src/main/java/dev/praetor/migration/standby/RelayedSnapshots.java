package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.server.cluster.ServerLinks.SnapshotDialer;
import dev.praetor.server.snapshot.SnapshotClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** Saves and restores Consul's snapshots for clients. Thread-safe. */
final class RelayedSnapshots implements SnapshotService {
    /** Each transfer has its own connection, and Consul limits those per address. */
    static final int MAX_TRANSFERS = 8;

    /** A client that leaves before its download starts never closes the transfer, so each counts only this long. */
    static final Duration COUNTED_FOR = Duration.ofMinutes(5);

    private final SnapshotDialer dialer;
    private final Timers timers;
    private final SnapshotService fromLeader;
    private final SnapshotService fromAnyServer;
    private final Semaphore transfers = new Semaphore(MAX_TRANSFERS);

    RelayedSnapshots(ConsulLeader leader, SnapshotDialer dialer, Executor blocking, Timers timers) {
        this.timers = timers;
        this.dialer = dialer;
        fromLeader = new SnapshotClient(() -> leader.serverFor(CallKind.WRITE), this::open, blocking);
        fromAnyServer = new SnapshotClient(() -> leader.serverFor(CallKind.STALE_READ), this::open, blocking);
    }

    @Override
    public Reply<SavedSnapshot> save(SnapshotRequest request) {
        return (request.allowStale() ? fromAnyServer : fromLeader).save(request);
    }

    @Override
    public Reply<Restored> restore(SnapshotRequest request, InputStream archive) {
        return fromLeader.restore(request, archive);
    }

    SnapshotExchange open(ServerAddress server) throws CallFailedException {
        if (!transfers.tryAcquire()) {
            throw CallFailedException.unconnected(
                    "this standby is already relaying " + MAX_TRANSFERS + " snapshots; try again later", null);
        }
        AtomicBoolean released = new AtomicBoolean();
        Runnable release = () -> transfers.release(released.getAndSet(true) ? 0 : 1);
        try {
            return new Counted(dialer.open(server), release, timers.schedule(COUNTED_FOR, release));
        } catch (CallFailedException | RuntimeException failure) {
            release.run();
            throw failure;
        }
    }

    private record Counted(SnapshotExchange exchange, Runnable release, Timers.Timeout expiry)
            implements SnapshotExchange {
        @Override
        public CallOrigin origin() {
            return exchange.origin();
        }

        @Override
        public InputStream input() {
            return exchange.input();
        }

        @Override
        public OutputStream output() {
            return exchange.output();
        }

        @Override
        public byte[] readValue(int limit) throws IOException {
            return exchange.readValue(limit);
        }

        @Override
        public void close() {
            exchange.close();
            expiry.cancel();
            release.run();
        }
    }
}
