package dev.praetor.server.endpoint.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.watch.Read;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.candidate.ListFollowed;
import dev.praetor.state.kv.Candidates;
import dev.praetor.state.kv.ListEntries;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Serves the lists that name an instance, which may be a canary. Thread-safe.
 *
 * <p>A query per instance would evaluate and encode a prefix once for each follower. So only an instance that has or
 * recently had a candidate gets its own query. The others wait on a shared one, and the start of a candidate interrupts
 * the waits of its canaries. A wait is registered before it checks the state, and a commit is published before it checks
 * the waits, so one of them sees the other.
 */
final class FollowerReads {

    /** Short, so that a canary can tell an outage from a candidate that is still active. */
    private static final Duration CANARY_WAIT = Duration.ofSeconds(3);

    private final ServerContext context;
    private final KvsList plain;
    private final Map<PendingReply<RpcResponse<IndexedDirEntries>>, Follower> waiting = new ConcurrentHashMap<>();

    private record Follower(Canary instance, Bytes prefix, Permissions permissions, QueryOptions options) {}

    FollowerReads(ServerContext context, KvsList plain) {
        this.context = context;
        this.plain = plain;
    }

    Reply<RpcResponse<IndexedDirEntries>> list(KeyRequest request, Permissions permissions) {
        QueryOptions options = request.options();
        if (request.serviceId().isEmpty()
                || options.at() != null
                || !permissions
                        .authorizer()
                        .allows(
                                Resource.KEY,
                                plain.keyList() ? Access.LIST : Access.READ,
                                request.key().array())) {
            return plain.call(request, permissions);
        }
        Follower follower =
                new Follower(new Canary(request.node(), request.serviceId()), request.key(), permissions, options);
        if (!needsOwnQuery(follower)) {
            return readShared(follower);
        }
        Duration wait = options.maxQueryTime();
        boolean shorten = Candidates.offeredTo(state(), follower.instance(), follower.prefix()) != null
                && (!wait.isPositive() || wait.compareTo(CANARY_WAIT) > 0);
        return read(
                follower,
                follower.instance(),
                shorten
                        ? QueryOptionsBuilder.from(options)
                                .maxQueryTime(CANARY_WAIT)
                                .build()
                        : options);
    }

    /** Called on the apply thread. */
    void committed(ChangeSet changes) {
        changes.forEach(Candidates.TABLE, change -> {
            if (change.before() == null) {
                context.tools().watchExecutor().execute(() -> waiting.forEach(this::interruptIfChosen));
            }
        });
    }

    private Reply<RpcResponse<IndexedDirEntries>> readShared(Follower follower) {
        Reply<RpcResponse<IndexedDirEntries>> shared = read(follower, null, follower.options());
        PendingReply<RpcResponse<IndexedDirEntries>> reply = new PendingReply<>();
        waiting.put(reply, follower);
        shared.whenDone(outcome -> {
            // The shared result may be newer than the start of a candidate that it lacks.
            if (!interruptIfChosen(reply, follower)) {
                reply.complete(outcome);
            }
        });
        interruptIfChosen(reply, follower);
        return reply.whenEnded(() -> {
            waiting.remove(reply);
            shared.cancel();
        });
    }

    private boolean interruptIfChosen(PendingReply<RpcResponse<IndexedDirEntries>> reply, Follower follower) {
        boolean chosen = needsOwnQuery(follower);
        if (chosen && waiting.remove(reply) != null) {
            QueryOptions now = QueryOptionsBuilder.from(follower.options())
                    .minQueryIndex(0)
                    .build();
            Reply.defer(() -> read(follower, follower.instance(), now)).whenDone(reply::complete);
        }
        return chosen;
    }

    private boolean needsOwnQuery(Follower follower) {
        return Candidates.lastChange(state(), follower.instance(), follower.prefix()) != 0;
    }

    private Reply<RpcResponse<IndexedDirEntries>> read(
            Follower follower, @Nullable Canary canary, QueryOptions options) {
        ListFollowed query = new ListFollowed(ListEntries.in(state(), follower.prefix()), canary);
        return context.watches()
                .read(
                        Read.listing(query, FollowerReads::response)
                                .withAclFilter(follower.permissions(), AclFilters.FOLLOWED_KEYS),
                        options);
    }

    private static IndexedDirEntries response(ListFollowed.Version version, QueryMeta meta) {
        return new IndexedDirEntries(version.entries(), meta, null, version.candidate());
    }

    private StateSnapshot state() {
        return context.consensus().snapshot();
    }
}
