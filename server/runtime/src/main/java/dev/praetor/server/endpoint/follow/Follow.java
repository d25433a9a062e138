package dev.praetor.server.endpoint.follow;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.catalog.AllHealthRequest;
import dev.praetor.model.catalog.AllHealthRequestBuilder;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.follow.FollowRequest;
import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.follow.Overlap;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.DistanceSorter;
import dev.praetor.server.endpoint.health.AllHealth;
import dev.praetor.server.endpoint.health.HealthServiceNodes;
import dev.praetor.server.endpoint.kv.KvsGet;
import dev.praetor.server.endpoint.kv.KvsList;
import dev.praetor.server.module.ServerContext;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of an event stream through the endpoint of the plain read, so that the same filters and ACLs apply and
 * the evaluation is shared with blocking queries.
 */
final class Follow implements ServiceMethod<FollowRequest, FollowResponse> {

    private final ServerContext context;
    private final ResumeRules resumeRules;
    private final KvsGet key;
    private final KvsList keys;
    private final HealthServiceNodes service;
    private final AllHealth health;
    private final SentInstances sent;

    private record Rows(
            @Nullable List<DirEntry> entries,
            @Nullable List<CheckServiceNode> nodes,
            Overlap overlap,
            QueryMeta meta,
            Encodings encodings) {

        Rows(
                @Nullable List<DirEntry> entries,
                @Nullable List<CheckServiceNode> nodes,
                QueryMeta meta,
                Encodings encodings) {
            this(entries, nodes, Overlap.NONE, meta, encodings);
        }

        Rows withoutOverlap(Rows known, boolean withRuns) {
            if (entries != null && known.entries != null) {
                Overlap common = Overlap.of(known.entries, entries);
                return new Rows(common.middle(entries), null, common, meta, encodings);
            }
            if (nodes != null && known.nodes != null) {
                Overlap common =
                        withRuns ? Overlap.withRuns(known.nodes, nodes, Rows::name) : Overlap.of(known.nodes, nodes);
                return new Rows(null, common.middle(nodes), common, meta, encodings);
            }
            return this;
        }

        private static String name(CheckServiceNode instance) {
            return Objects.requireNonNull(instance.node()).node() + "/"
                    + Objects.requireNonNull(instance.service()).id();
        }

        static Rows ofKeys(RpcResponse<IndexedDirEntries> read) {
            return new Rows(read.value().entries(), null, read.value().meta(), read.encodings());
        }

        static Rows none(QueryMeta meta) {
            return new Rows(null, null, meta, Encodings.NONE);
        }
    }

    Follow(ServerContext context, ResumeRules resumeRules) {
        this.context = context;
        this.resumeRules = resumeRules;
        key = new KvsGet(context.consensus(), context.watches(), false);
        keys = new KvsList(
                context.consensus(), context.watches(), context.settings().acl().keyList(), false);
        service = new HealthServiceNodes(
                context.watches(), new DistanceSorter(context.consensus(), context.datacenter()));
        sent = new SentInstances(context.timers());
        health = new AllHealth(context.watches());
    }

    @Override
    public Reply<RpcResponse<FollowResponse>> call(FollowRequest request, Permissions permissions) {
        FollowTarget target = request.target();
        if (target.isKeys() && !target.recurse()) {
            permissions.require(Access.READ, target.key());
        }
        boolean samePermissions = permissions.authorizer().fingerprint().equals(request.knownPermissions());
        if (request.resumeFrom() != 0) {
            return samePermissions
                    ? resume(request, permissions)
                    : withoutRows(FollowResponse.UNKNOWN, request, permissions);
        }
        Reply<Rows> read = samePermissions && request.omitOverlap()
                ? readChange(request, permissions)
                : read(target, request.options(), samePermissions ? permissions : permissions.asNonBlocking())
                        .map(rows -> toSend(rows, null, request, permissions));
        return read.map(rows -> samePermissions && rows.meta().index() == request.knownIndex()
                ? response(FollowResponse.UNCHANGED, Rows.none(rows.meta()), permissions)
                : response(FollowResponse.ROWS, rows, permissions));
    }

    /** Waits for the next result, and omits the rows that the caller is known to have. */
    private Reply<Rows> readChange(FollowRequest request, Permissions permissions) {
        return read(request.target(), request.options(), permissions.asNonBlocking())
                .then(current -> current.meta().index() == request.knownIndex()
                        ? read(request.target(), request.options(), permissions)
                                .map(next -> toSend(next, current, request, permissions))
                        : Reply.of(toSend(current, null, request, permissions)));
    }

    /** @param known the caller's rows, or null if the current result no longer has them */
    private Rows toSend(Rows rows, @Nullable Rows known, FollowRequest request, Permissions permissions) {
        if (request.omitRuns() == null || rows.nodes() == null) {
            return known == null ? rows : rows.withoutOverlap(known, false);
        }
        String fingerprint = permissions.authorizer().fingerprint();
        LongFunction<SentInstances.Key> at = index ->
                new SentInstances.Key(request.target(), request.options().filter(), fingerprint, index);
        List<CheckServiceNode> base = known != null ? known.nodes() : sent.get(at.apply(request.knownIndex()));
        if (base == null || !fingerprint.equals(request.knownPermissions())) {
            sent.put(at.apply(rows.meta().index()), rows.nodes(), List.of());
            return rows;
        }
        Rows change = rows.withoutOverlap(new Rows(null, base, rows.meta(), Encodings.NONE), true);
        sent.put(at.apply(rows.meta().index()), rows.nodes(), Lists.orEmpty(change.nodes()));
        return change;
    }

    private Reply<RpcResponse<FollowResponse>> resume(FollowRequest request, Permissions permissions) {
        @Unsigned long index = request.resumeFrom();
        if (!resumeRules.hasSamePermissions(request.options().token(), index)) {
            return withoutRows(FollowResponse.UNKNOWN, request, permissions);
        }
        if (index == request.knownIndex()) {
            return withoutRows(FollowResponse.UNCHANGED, request, permissions);
        }
        QueryOptions past = QueryOptionsBuilder.from(request.options())
                .at(Long.toUnsignedString(index))
                .build();
        return resumeRules
                .isRecorded(request.target(), past.filter(), index)
                .then(recorded -> recorded
                        ? read(request.target(), past, permissions)
                                .map(rows -> response(FollowResponse.ROWS, rows, permissions))
                        : withoutRows(FollowResponse.UNKNOWN, request, permissions))
                .otherwise(cause -> HistoryException.of(cause) == null
                        ? Reply.failed(cause)
                        : withoutRows(FollowResponse.UNKNOWN, request, permissions));
    }

    private Reply<Rows> read(FollowTarget target, QueryOptions options, Permissions permissions) {
        ServiceSpecificRequest oneService = target.service();
        if (oneService != null) {
            return service.call(
                            ServiceSpecificRequestBuilder.from(oneService)
                                    .options(options)
                                    .build(),
                            permissions)
                    .map(read ->
                            new Rows(null, read.value().nodes(), read.value().meta(), read.encodings()));
        }
        AllHealthRequest manyServices = target.health();
        if (manyServices != null) {
            return health.call(
                            AllHealthRequestBuilder.from(manyServices)
                                    .options(options)
                                    .build(),
                            permissions)
                    .map(read ->
                            new Rows(null, read.value().nodes(), read.value().meta(), read.encodings()));
        }
        KeyRequest request = new KeyRequest("", target.key(), options);
        return (target.recurse() ? keys.call(request, permissions) : key.call(request, permissions)).map(Rows::ofKeys);
    }

    private Reply<RpcResponse<FollowResponse>> withoutRows(
            String status, FollowRequest request, Permissions permissions) {
        QueryMeta meta = context.watches().metaSource().meta(request.resumeFrom());
        return Reply.of(response(status, Rows.none(meta), permissions));
    }

    private RpcResponse<FollowResponse> response(String status, Rows rows, Permissions permissions) {
        return new RpcResponse<>(
                new FollowResponse(
                        status,
                        rows.entries(),
                        rows.nodes(),
                        rows.overlap(),
                        permissions.authorizer().fingerprint(),
                        context.consensus().snapshot().floor(),
                        rows.meta()),
                rows.encodings());
    }
}
