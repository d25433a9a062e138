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
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.health.HealthServiceNodes.Matching;
import java.time.Duration;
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

    /** How often HTTP reads check the token's permissions, which the agent caches for {@code acl.token_ttl}. */
    private static final Duration PERMISSIONS_INTERVAL = Duration.ofSeconds(10);

    /** The oldest result for HTTP. By default, consul-template repeats a read on the leader if it is any older. */
    private static final Duration MAX_HTTP_AGE = Duration.ofSeconds(2);

    /** The dependencies shared by all local views of an agent. */
    record Context(
            StreamedHealth streams,
            Function<ServerStreams.Origin, StreamContact> contacts,
            RecentWrites writes,
            LocalPermissions permissions) {}

    /**
     * The result of an unfiltered read from a server, which shows that the token may make the read at all.
     *
     * @param snapshot the stream's snapshot that preceded the read. A change of permissions causes a new one
     * @param form {@code null} if ACLs hid instances, or there was no memory for it
     * @param empty whether the read returned no instances
     */
    private record Reference(int snapshot, @Nullable ServerForm form, boolean empty) {}

    private final Context context;
    private final ViewKey key;
    private final HealthView view;
    private final ViewPolicy policy;
    private final LongAdder served = new LongAdder();
    private final LongAdder missed = new LongAdder();
    private final AtomicBoolean referencing = new AtomicBoolean();
    private volatile long referencedAt;
    private volatile long permissionsAt;
    private volatile boolean seesAll;
    private volatile @Nullable Reference reference;
    private volatile RecentWrites.@Nullable Verdict verdict;

    @GuardedBy("this")
    private long charged;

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
     * @param forDns whether the reader ignores the index, the order, the ACL flag and the encoding of the instances
     */
    @Nullable
    RpcResponse<IndexedCheckServiceNodes> read(ServiceSpecificRequest request, boolean forDns, long now) {
        HealthView.Live live = view.live();
        if (live == null) {
            return null;
        }
        LeaderContact contact = context.contacts().apply(live.origin()).within(maxStale(request, forDns), now);
        KnownInstances state = forDns ? permitted(live, now) : exact(live, now);
        if (contact == null || state == null) {
            // The first reads of a snapshot always miss, however many there are.
            missed.add(referencing.get() ? 0 : 1);
            return null;
        }
        if (mayLackWrite(state, now)) {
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
        QueryMeta meta = QueryMetaBuilder.from(shared.value().meta())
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

    private @Nullable KnownInstances permitted(HealthView.Live live, long now) {
        Reference known = reference(live, now);
        if (known == null) {
            return null;
        }
        // Older Consul servers return no proxies to a token that cannot read their destination, but do stream them.
        if (key.connect() && known.empty() && !live.state().instances().isEmpty()) {
            readReference(live.snapshot(), now);
            return null;
        }
        return live.state();
    }

    private @Nullable KnownInstances exact(HealthView.Live live, long now) {
        checkPermissions(now);
        Reference known = reference(live, now);
        // The index of an empty result moves without an event.
        if (known == null
                || known.form() == null
                || !seesAll
                || live.state().instances().isEmpty()) {
            return null;
        }
        KnownInstances exact = live.state().inForm(known.form());
        if (exact == null) {
            readReference(live.snapshot(), now);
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
        if (known != null && known.snapshot() == live.snapshot()) {
            return known;
        }
        readReference(live.snapshot(), now);
        return null;
    }

    private void readReference(int snapshot, long now) {
        if (now - referencedAt < REFERENCE_INTERVAL.toNanos() || !referencing.compareAndSet(false, true)) {
            return;
        }
        referencedAt = now;
        context.streams()
                .query(key)
                .map(response -> setReference(snapshot, response.value()))
                .whenDone(_ -> referencing.set(false));
    }

    private synchronized boolean setReference(int snapshot, IndexedCheckServiceNodes read) {
        HealthView.Live live = view.live();
        if (released || live == null) {
            return false;
        }
        ServerForm form = read.meta().resultsFilteredByAcls()
                ? null
                : new ServerForm(Lists.orEmpty(read.nodes()), live.state().instances());
        HeapPool memory = context.streams().memory();
        memory.release(charged);
        boolean fits = form != null && memory.tryReserve(form.bytes());
        charged = fits && form != null ? form.bytes() : 0;
        reference = new Reference(
                snapshot, fits ? form : null, Lists.orEmpty(read.nodes()).isEmpty());
        return true;
    }

    /** A stream does not say that it hides an instance, so only a token from which none can be hidden is served. */
    private void checkPermissions(long now) {
        if (now - permissionsAt < PERMISSIONS_INTERVAL.toNanos()) {
            return;
        }
        permissionsAt = now;
        context.permissions()
                .of(key.token())
                .whenDone(outcome -> seesAll = outcome instanceof Outcome.Success<Permissions>(Permissions granted)
                        && !granted.isFallback()
                        && canReadAll(granted.authorizer()));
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
