package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.subscribe.LeaderContact;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.endpoint.health.HealthServiceNodes.Matching;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves the DNS lookups of one service and token from a {@link HealthView}, whenever the result is known to be one that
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

    /** The dependencies shared by all local views of an agent. */
    record Context(
            StreamedHealth streams,
            Function<ServerStreams.Origin, StreamContact> contacts,
            RecentWrites writes,
            SeenIndexes seen) {}

    /**
     * An unfiltered read from a server that agreed with the view. It also shows that the token may make the read at all.
     *
     * @param snapshot the stream's snapshot that preceded the read. A change of permissions causes a new one
     * @param viewIndex the index of the view at the comparison. A concurrent reader may still hold an earlier state
     * @param seen the sequence of the newest {@link SeenIndexes.Mark} that the view is known to include
     */
    private record Reference(int snapshot, long index, long viewIndex, long seen, long sentAt) {}

    private final Context context;
    private final ViewKey key;
    private final HealthView view;
    private final ViewPolicy policy;

    /** The reads that were served since the last review, less those that only confirmed the view. */
    private final LongAdder saved = new LongAdder();

    private final AtomicBoolean referencing = new AtomicBoolean();
    private volatile long referencedAt;
    private volatile @Nullable Reference reference;
    private volatile RecentWrites.@Nullable Verdict verdict;

    @GuardedBy("this")
    private int differences;

    LocalView(Context context, ViewKey key, HealthView view, ViewPolicy policy, long now) {
        this.context = context;
        this.key = key;
        this.view = view;
        this.policy = policy;
        referencedAt = now - REFERENCE_INTERVAL.toNanos();
    }

    HealthView view() {
        return view;
    }

    /** Returns the response, or {@code null} if the read must go to a server. */
    @Nullable
    RpcResponse<IndexedCheckServiceNodes> read(ServiceSpecificRequest request, long now) {
        HealthView.Live live = view.live();
        if (live == null) {
            return null;
        }
        Duration maxAge = Collections.min(List.of(request.options().maxStaleDuration(), StreamContact.MAX_AGE));
        LeaderContact contact = context.contacts().apply(live.origin()).within(maxAge, now);
        Reference known = reference(live, now);
        KnownInstances state = live.state();
        if (contact == null || known == null || mayLackWrite(state, now)) {
            return null;
        }
        if (!includes(context.seen().latest(), live, known)) {
            saved.add(readReference(live, now) ? -1 : 0);
            return null;
        }
        RpcResponse<IndexedCheckServiceNodes> shared = state.response(Matching.of(request), request);
        saved.increment();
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

    /** Returns whether the view has every change of its service up to a mark. */
    private static boolean includes(SeenIndexes.Mark mark, HealthView.Live live, @Nullable Reference known) {
        return live.state().index() >= mark.index()
                || (known != null
                        && known.snapshot() == live.snapshot()
                        && live.state().index() >= known.viewIndex()
                        && known.seen() >= mark.sequence());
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
                        view.close("the reference read differs or is denied");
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
        if (live == null || live.snapshot() != before.snapshot()) {
            return true;
        }
        List<CheckServiceNode> instances = Lists.orEmpty(read.nodes());
        if (!agree(instances, live.state().instances())
                && !agree(instances, before.state().instances())) {
            reference = null;
            return ++differences < MAX_DIFFERENCES;
        }
        differences = 0;
        reference =
                new Reference(live.snapshot(), read.meta().index(), live.state().index(), mark.sequence(), sentAt);

        return true;
    }

    /** Compares versions, because a stream differs from a response in its order and in details such as empty maps. */
    private static boolean agree(List<CheckServiceNode> read, List<CheckServiceNode> streamed) {
        return read.size() == streamed.size() && versions(read).equals(versions(streamed));
    }

    private static Map<List<String>, Long> versions(List<CheckServiceNode> instances) {
        Map<List<String>, Long> versions = new HashMap<>();
        for (CheckServiceNode instance : instances) {
            Node node = Objects.requireNonNull(instance.node());
            NodeService service = Objects.requireNonNull(instance.service());
            versions.put(List.of(node.node()), node.raftIndex().modifyIndex());
            versions.put(List.of(node.node(), service.id()), service.raftIndex().modifyIndex());
            for (HealthCheck check : Lists.orEmpty(instance.checks())) {
                versions.put(
                        List.of(node.node(), service.id(), check.checkId()),
                        check.raftIndex().modifyIndex());
            }
        }
        return versions;
    }

    /** Returns whether the view is still worth its cost, judged by the time since the last call. */
    boolean review(long now) {
        HealthView.Live live = view.live();
        int instances = live == null ? 0 : live.state().instances().size();
        return policy.keeps(saved.sumThenReset(), view.takeUnawaitedEvents(), instances, now);
    }

    /** Returns the policy for the next view. */
    ViewPolicy release(long now) {
        policy.closed(now);
        return policy;
    }
}
