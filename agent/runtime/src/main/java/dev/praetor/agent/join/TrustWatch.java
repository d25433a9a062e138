package dev.praetor.agent.join;

import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.model.join.IndexedClusterTrust;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Waits for changes of the cluster's trusted CAs. Owned by one thread.
 *
 * <p>Every result comes from a consistent read, so that a deposed leader cannot take the agent back to an earlier phase.
 * But a consistent blocking query is forwarded, so the leader would hold one for each agent of the datacenter, and get them
 * all again after an election. A client agent therefore waits with a stale query on its own server, and reads from the
 * leader only if that reports another index. A server waits on the leader, because it may need the new CA to replicate.
 */
final class TrustWatch {

    private static final Duration MIN_INTERVAL = Duration.ofMillis(200);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

    @FunctionalInterface
    interface Reader {
        IndexedClusterTrust read(QueryOptions options) throws IOException, InterruptedException;
    }

    private final Reader reader;
    private final boolean server;
    private final QueryPacing pacing = new QueryPacing(BACKOFF);
    private @Nullable IndexedClusterTrust known;
    /** The index that the agent's own server last reported. It may lag behind {@link #known}. */
    private long seen;

    private Duration delay = MIN_INTERVAL;

    TrustWatch(Reader reader, boolean server) {
        this.reader = reader;
        this.server = server;
    }

    /** Blocks until the trust changes or the query times out. Does not block after a failure or {@link #forget}. */
    IndexedClusterTrust next() throws IOException, InterruptedException {
        long started = Clock.SYSTEM.nanoTime();
        try {
            IndexedClusterTrust trust = read(pacing.index());
            delay = pacing.responded(seen, Duration.ofNanos(Clock.SYSTEM.nanoTime() - started), MIN_INTERVAL);
            return trust;
        } catch (IOException | RuntimeException e) {
            delay = pacing.failed(ThreadLocalRandom.current());
            throw e;
        }
    }

    /** Returns how long to wait after {@link #next} has returned or failed. */
    Duration delay() {
        return delay;
    }

    private IndexedClusterTrust read(long index) throws IOException, InterruptedException {
        if (known == null || server) {
            known = readConsistent(index);
            seen = known.meta().index();
        } else {
            long latest = readStale(index).meta().index();
            if (latest != seen && latest != known.meta().index()) {
                known = readConsistent(0);
            }
            seen = latest;
        }
        return known;
    }

    /** Makes the next call read from the leader at once. */
    void forget() {
        known = null;
        pacing.reset();
    }

    private IndexedClusterTrust readConsistent(long index) throws IOException, InterruptedException {
        return reader.read(new QueryOptionsBuilder()
                .minQueryIndex(index)
                .requireConsistent(true)
                .build());
    }

    private IndexedClusterTrust readStale(long index) throws IOException, InterruptedException {
        return reader.read(
                new QueryOptionsBuilder().minQueryIndex(index).allowStale(true).build());
    }
}
