package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.base.Lists;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.subscribe.LeaderContact;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.health.HealthServiceNodes.Matching;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves the stale reads of one service and token from a {@link HealthView}, whenever the result is known to be one that
 * a server could give. The package's design note lists the conditions. Thread-safe.
 */
final class LocalView {

    /** The minimum time between two reference reads. */
    private static final Duration REFERENCE_INTERVAL = Duration.ofSeconds(1);

    /** The age of a reference read from which the next review repeats it. */
    private static final Duration VERIFY_AGE = Duration.ofSeconds(20);

    /** The age from which it no longer counts. */
    private static final Duration MAX_REFERENCE_AGE = Duration.ofSeconds(40);

    /** A view closes after this many differences in a row. A single one usually means that an event was under way. */
    private static final int MAX_DIFFERENCES = 3;

    /** How often HTTP reads check the token's permissions, which the agent caches for {@code acl.token_ttl}. */
    private static final Duration PERMISSIONS_INTERVAL = Duration.ofSeconds(10);

    /** The oldest result for HTTP. By default, consul-template repeats a read on the leader if it is any older. */
    private static final Duration MAX_HTTP_AGE = Duration.ofSeconds(2);

    /** The dependencies shared by all local views of an agent. */
    record Context(
            StreamedHealth streams,
            Function<ServerStreams.Origin, StreamContact> contacts,
            RecentWrites writes,
            SeenIndexes seen,
            LocalPermissions permissions,
            Duration aclTtl) {}

    /**
     * An unfiltered read from a server that agreed with the view. It also shows that the token may make the read at all.
     *
     * @param snapshot the stream's snapshot that preceded the read. A change of permissions causes a new one
     * @param form {@code null} if ACLs hid instances, or there was no memory for it
     * @param viewIndex the index of the view at the comparison. A concurrent reader may still hold an earlier state
     * @param seen the sequence of the newest {@link SeenIndexes.Mark} that the view is known to include
     */
    private record Reference(
            int snapshot, @Nullable ServerForm form, long index, long viewIndex, long seen, long sentAt) {}

    private final Context context;
    private final ViewKey key;
    private final HealthView view;
    private final ViewPolicy policy;
    private final LongAdder served = new LongAdder();
    private final LongAdder missed = new LongAdder();
    private final AtomicBoolean referencing = new AtomicBoolean();
    private volatile long referencedAt;
    private volatile long permissionsAt;
    private volatile int permissionsSnapshot;

    /** The snapshot for which ACLs can hide no instance from the token, or 0. */
    private volatile int seesAllIn;

    private volatile @Nullable Reference reference;
    private volatile RecentWrites.@Nullable Verdict verdict;

    @GuardedBy("this")
    private long charged;

    @GuardedBy("this")
    private int differences;

    @GuardedBy("this")
    private boolean released;

    LocalView(Context context, ViewKey key, HealthView view, ViewPolicy policy, long now) {
        this.context = context;
        this.key = key;
        this.view = view;
        this.policy = policy;
        referencedAt = now - REFERENCE_INTERVAL.toNanos();
        permissionsAt = now - PERMISSIONS_INTERVAL.toNanos();
    }

    HealthView view() {
        return view;
    }

    /**
     * Returns the response, or {@code null} if the read must go to a server.
     *
     * @param forDns whether the reader ignores the order, the ACL flag and the encoding of the instances
     */
    @Nullable
    RpcResponse<IndexedCheckServiceNodes> read(ServiceSpecificRequest request, boolean forDns, long now) {
        HealthView.Live live = view.live();
        if (live == null) {
            return null;
        }
        LeaderContact contact = context.contacts().apply(live.origin()).within(maxStale(request, forDns), now);
        Reference known = reference(live, now);
        KnownInstances state = known == null ? null : forDns ? live.state() : exact(live, known, now);
        if (contact == null || known == null || state == null) {
            // The first reads of a snapshot always miss, however many there are.
            missed.add(referencing.get() ? 0 : 1);
            return null;
        }
        if (mayLackWrite(state, now)) {
            return null;
        }
        if (!includes(context.seen().latest(), live, known)) {
            // The reference read is the only extra cost, and a miss counts as half a read.
            missed.add(readReference(live, now) ? 2 : 0);
            return null;
        }
        RpcResponse<IndexedCheckServiceNodes> shared;
        try {
            shared = state.response(Matching.of(request), HealthReader.filterBytes(request));
        } catch (RpcException invalidFilter) {
            // A server words the error.
            return null;
        }
        served.increment();
        // A server's index also moves for instances that ACLs hide. With the view's lower index, the copy for an outage
        // would take each lookup for a restore.
        long index = state.index() == known.viewIndex() ? Math.max(state.index(), known.index()) : state.index();
        QueryMeta meta = QueryMetaBuilder.from(shared.value().meta())
                .index(index)
                .backend(0)
                .lastContact(contact.age())
                .knownLeader(contact.knownLeader())
                .build();
        return new RpcResponse<>(new IndexedCheckServiceNodes(shared.value().nodes(), meta), shared.encodings());
    }

    /** A bound of zero means none over HTTP, but accepts only the leader's results for DNS. */
    private static Duration maxStale(ServiceSpecificRequest request, boolean forDns) {
        Duration bound = request.options().maxStaleDuration();
        Duration limit = forDns ? StreamContact.MAX_AGE : MAX_HTTP_AGE;
        return (forDns || bound.isPositive()) && bound.compareTo(limit) < 0 ? bound : limit;
    }

    /** Returns whether the view has every change of its service up to a mark. */
    private static boolean includes(SeenIndexes.Mark mark, HealthView.Live live, @Nullable Reference known) {
        return live.state().index() >= mark.index()
                || (known != null
                        && known.snapshot() == live.snapshot()
                        && live.state().index() >= known.viewIndex()
                        && known.seen() >= mark.sequence());
    }

    private @Nullable KnownInstances exact(HealthView.Live live, Reference known, long now) {
        checkPermissions(live.snapshot(), now);
        // The index of an empty result moves without an event.
        if (known.form() == null
                || seesAllIn != live.snapshot()
                || live.state().index() < known.index()
                || live.state().instances().isEmpty()) {
            return null;
        }
        KnownInstances exact = live.state().inForm(known.form());
        if (exact == null) {
            readReference(live, now);
        }
        return exact;
    }

    private boolean mayLackWrite(KnownInstances state, long now) {
        RecentWrites.Verdict current = context.writes().judge(key.service(), state, verdict, now);
        verdict = current;
        return current.pendingUntil() - now > 0;
    }

    private @Nullable Reference reference(HealthView.Live live, long now) {
        Reference known = reference;
        if (known != null
                && known.snapshot() == live.snapshot()
                && now - known.sentAt() < MAX_REFERENCE_AGE.toNanos()) {
            return known;
        }
        readReference(live, now);
        return null;
    }

    /** Compares the view with a server, unless that happened recently. */
    void verifyIfDue(HealthView.Live live, long now) {
        if (now - referencedAt >= VERIFY_AGE.toNanos()) {
            readReference(live, now);
        }
    }

    /** Returns whether a read was sent. */
    private boolean readReference(HealthView.Live live, long now) {
        if (now - referencedAt < REFERENCE_INTERVAL.toNanos() || !referencing.compareAndSet(false, true)) {
            return false;
        }
        referencedAt = now;
        SeenIndexes.Mark mark = context.seen().latest();
        context.streams()
                .query(key, stale -> includes(mark, live, reference) ? stale : reaching(mark, live, stale))
                .map(response -> compare(live, response.value(), mark, now))
                .whenDone(outcome -> {
                    referencing.set(false);
                    boolean wrong = switch (outcome) {
                        case Outcome.Success<Boolean>(Boolean trusted) -> !trusted;
                        case Outcome.Failure<Boolean>(Throwable cause) ->
                            ErrorCode.of(cause) == ErrorCode.PERMISSION_DENIED;
                    };
                    if (wrong) {
                        view.close();
                    }
                });
        return true;
    }

    /** A follower that lags as much as the view would agree with it. */
    private QueryOptionsBuilder reaching(SeenIndexes.Mark mark, HealthView.Live live, QueryOptionsBuilder stale) {
        return context.contacts().apply(live.origin()).supportsMinIndex()
                ? stale.minAppliedIndex(new MinIndex(mark.index()))
                : stale.allowStale(false);
    }

    /** Makes a read the reference if it agrees with the view. Returns false if the view must be wrong. */
    private synchronized boolean compare(
            HealthView.Live before, IndexedCheckServiceNodes read, SeenIndexes.Mark mark, long sentAt) {
        HealthView.Live live = view.live();
        if (released || live == null || live.snapshot() != before.snapshot()) {
            return true;
        }
        List<CheckServiceNode> instances = Lists.orEmpty(read.nodes());
        if (!ServerForm.agree(instances, live.state().instances())
                && !ServerForm.agree(instances, before.state().instances())) {
            reference = null;
            return ++differences < MAX_DIFFERENCES;
        }
        differences = 0;
        ServerForm form = read.meta().resultsFilteredByAcls()
                ? null
                : new ServerForm(instances, live.state().instances());
        HeapPool memory = context.streams().memory();
        memory.release(charged);
        boolean fits = form != null && memory.tryReserve(form.bytes());
        charged = fits && form != null ? form.bytes() : 0;
        reference = new Reference(
                live.snapshot(),
                fits ? form : null,
                read.meta().index(),
                live.state().index(),
                mark.sequence(),
                sentAt);
        return true;
    }

    /** A stream does not say that it hides an instance, so only a token from which none can be hidden is served. */
    private void checkPermissions(int snapshot, long now) {
        if (snapshot > permissionsSnapshot) {
            // A change of permissions causes a new snapshot, but reaches the agent's ACL cache only later.
            permissionsAt = now
                    - PERMISSIONS_INTERVAL.toNanos()
                    + (snapshot > 1 ? context.aclTtl().toNanos() : 0);
            permissionsSnapshot = snapshot;
        }
        if (now - permissionsAt < PERMISSIONS_INTERVAL.toNanos()) {
            return;
        }
        permissionsAt = now;
        context.permissions()
                .of(key.token())
                .whenDone(outcome -> seesAllIn = outcome instanceof Outcome.Success<Permissions>(Permissions granted)
                                && !granted.isFallback()
                                && canReadAll(granted.authorizer())
                        ? snapshot
                        : 0);
    }

    private boolean canReadAll(Authorizer authorizer) {
        return authorizer.allowsAll(Resource.NODE, Access.READ)
                && (authorizer.allowsAll(Resource.SERVICE, Access.READ)
                        || (!key.connect() && authorizer.allows(Resource.SERVICE, Access.READ, key.service())));
    }

    /** Returns whether the view is still worth its cost, judged by the time since the last call. */
    boolean review(long now) {
        return policy.keeps(view.usage(served.sumThenReset(), missed.sumThenReset()), now);
    }

    /** Releases the memory, and returns the policy for the next view. */
    synchronized ViewPolicy release(long now) {
        released = true;
        context.streams().memory().release(charged);
        charged = 0;
        policy.closed(now);
        return policy;
    }
}
