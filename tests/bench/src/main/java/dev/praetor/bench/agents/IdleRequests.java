package dev.praetor.bench.agents;

import static dev.praetor.bench.agents.SimulatedAgent.DATACENTER;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ClusterCaMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Imitates the requests that an idle agent from {@code praetor join} sends besides its heartbeats. Each job names the
 * agent's class that it follows. A job's first wait is shortened at random, as in a fleet that has been running for a long
 * time, so that a short measurement sees the average rate. Thread-safe.
 */
final class IdleRequests {

    private static final Duration MAX_WAIT = Duration.ofMinutes(5);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(3);
    private static final Duration SYNC_INTERVAL = Duration.ofMinutes(1);
    private static final int UNSCALED_NODES = 128;

    private final String node;
    private final String token;
    private final Router router;
    private final IntSupplier members;
    private final Timers timers;
    private final AtomicInteger succeeded = new AtomicInteger();
    private volatile boolean closed;

    IdleRequests(String node, String token, Router router, IntSupplier members, Timers timers) {
        this.node = node;
        this.token = token;
        this.router = router;
        this.members = members;
        this.timers = timers;
    }

    /** Parks the blocking queries. */
    void start() {
        watch(this::readChecks, 0, partOf(MAX_WAIT));
        readTrustFromLeader();
    }

    /** Starts the periodic jobs. Their intervals depend on the size of the fleet, so call this once it is complete. */
    void startPolling() {
        repeat(this::sync, partOf(syncInterval()), this::syncInterval);
        repeat(this::readToken, partOf(tokenInterval()), this::tokenInterval);
    }

    /** {@code TokenReplacement} keeps this query parked, to learn when the agent's token is deleted. */
    private Reply<QueryMeta> readChecks(QueryOptionsBuilder options) {
        return call(HealthMethods.NODE_CHECKS, ofNode(options)).map(checks -> checks.meta());
    }

    /** {@code TrustWatch} reads from the leader once, and then keeps a stale query parked. */
    private void readTrustFromLeader() {
        readTrust(new QueryOptionsBuilder().requireConsistent(true)).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<QueryMeta>(QueryMeta meta)) {
                watch(this::readTrust, meta.index(), partOf(MAX_WAIT));
            } else {
                after(RETRY_DELAY, this::readTrustFromLeader);
            }
        });
    }

    private Reply<QueryMeta> readTrust(QueryOptionsBuilder options) {
        return call(
                        ClusterCaMethods.TRUST,
                        new DCSpecificRequest(DATACENTER, null, QuerySourceCodec.ZERO, "", options.build()))
                .map(trust -> trust.meta());
    }

    /** A full anti-entropy sync of {@code CatalogCalls} that finds no difference. */
    private Reply<?> sync() {
        NodeSpecificRequest request = ofNode(new QueryOptionsBuilder().allowStale(true));
        return call(CatalogMethods.NODE_SERVICE_LIST, request).then(_ -> call(HealthMethods.NODE_CHECKS, request));
    }

    /** The average of {@code SyncPace}, whose jitter grows by one interval for each doubling of the fleet. */
    private Duration syncInterval() {
        int doublings =
                Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(0, members.getAsInt() - 1) / UNSCALED_NODES);
        return SYNC_INTERVAL.plus(SYNC_INTERVAL.multipliedBy(1L + doublings).dividedBy(2));
    }

    /** {@code DnsAccess} polls the agent's token. */
    private Reply<?> readToken() {
        QueryOptions options =
                new QueryOptionsBuilder().token(token).allowStale(true).build();
        return call(
                AclMethods.TOKEN_READ,
                new ACLTokenGetRequest(token, ACLTokenGetRequest.SECRET, false, DATACENTER, options));
    }

    private Duration tokenInterval() {
        return Duration.ofSeconds(1).plusMillis(20L * members.getAsInt());
    }

    private NodeSpecificRequest ofNode(QueryOptionsBuilder options) {
        return new NodeSpecificRequest(
                DATACENTER, node, "", false, options.token(token).build());
    }

    private void watch(Function<QueryOptionsBuilder, Reply<QueryMeta>> read, long index, Duration wait) {
        read.apply(new QueryOptionsBuilder()
                        .allowStale(true)
                        .minQueryIndex(index)
                        .maxQueryTime(wait))
                .whenDone(outcome -> {
                    if (outcome instanceof Outcome.Success<QueryMeta>(QueryMeta meta)) {
                        Duration next = meta.index() == index ? MAX_WAIT : wait;
                        after(Duration.ofSeconds(1), () -> watch(read, meta.index(), next));
                    } else {
                        after(RETRY_DELAY, () -> watch(read, 0, wait));
                    }
                });
    }

    private void repeat(Supplier<Reply<?>> job, Duration delay, Supplier<Duration> interval) {
        after(delay, () -> job.get().whenDone(_ -> repeat(job, interval.get(), interval)));
    }

    private void after(Duration delay, Runnable task) {
        if (!closed) {
            timers.schedule(delay, task);
        }
    }

    private <Q, R> Reply<R> call(Method<Q, R> method, Q request) {
        return Reply.defer(() -> router.call(method, request, Caller.SELF)).map(response -> {
            succeeded.incrementAndGet();
            return response.value();
        });
    }

    private static Duration partOf(Duration time) {
        return Duration.ofMillis(1 + ThreadLocalRandom.current().nextLong(time.toMillis()));
    }

    int succeeded() {
        return succeeded.get();
    }

    void close() {
        closed = true;
    }
}
