package dev.praetor.server.endpoint.candidate;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.Excerpt;
import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.CancelReason;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateSync;
import dev.praetor.model.candidate.CandidateTransition;
import dev.praetor.model.candidate.CandidateUpdate;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.candidate.CandidateStateModule;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.Candidates;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Validates and proposes a job's requests. */
public record CandidateWrites(Proposals proposals, Clock clock) {

    /** Starts a candidate for a sync's authorized transaction, which is null if it would change nothing. */
    public Reply<RpcResponse<Candidate>> start(
            CandidateSync request, @Nullable Command write, Permissions permissions) {
        StoredCandidate earlier = find(request.id());
        if (write == null) {
            throw invalid("Nothing to try: the keys already have these values");
        }
        StoredCandidate row = row(request, write, canaries(request, permissions));
        if (earlier != null
                && earlier.hasSameChanges(row)
                && earlier.candidate().canaries().equals(row.candidate().canaries())) {
            return Reply.of(response(earlier, permissions));
        }
        String conflict = CandidateStateModule.conflict(
                proposals.state(), row.candidate(), other -> describe(other, permissions));
        if (conflict != null) {
            throw conflict(conflict);
        }
        StoredCandidate start = new StoredCandidate(row.candidate(), row.entries(), row.deadline(), true);
        return proposals
                .dryRun(write)
                .then(_ -> proposals.propose(CandidateStateModule.START, start, ""))
                .map(applied -> {
                    if (applied.result() instanceof String lateConflict) {
                        throw conflict(lateConflict);
                    }
                    return response(require(request.id()), permissions);
                });
    }

    /** Fails unless a sync's transaction is the one that the canaries are trying. */
    public void requireTried(CandidateSync request, @Nullable Command write) {
        StoredCandidate tried = requireActive(request.id());
        if (write == null || !tried.hasSameChanges(row(request, write, List.of()))) {
            throw conflict("Nothing was written: candidate " + request.id()
                    + " has other changes. Send those that started it");
        }
    }

    Reply<RpcResponse<Candidate>> update(CandidateUpdate request, Permissions permissions) {
        StoredCandidate row = require(request.id());
        Candidate candidate = row.candidate();
        authorize(candidate, permissions);
        CandidateTransition transition = new CandidateTransition(
                candidate.id(),
                candidate.prefix(),
                request.cancel() ? Candidate.CANCELED : Candidate.ACTIVE,
                deadline(),
                row.isRecorded() ? CancelReason.parse(request.reason()).text() : "");
        Reply<?> applied = candidate.isActive()
                ? proposals.by(permissions).propose(new Command(CandidateStateModule.UPDATE, transition), "")
                : Reply.done();
        return applied.map(
                _ -> response(request.cancel() ? require(request.id()) : requireActive(request.id()), permissions));
    }

    /** An ended candidate has no keys, so only its prefix decides. An error names no key that the caller cannot read. */
    private static void authorize(Candidate candidate, Permissions permissions) {
        for (Bytes key : candidate.keys()) {
            if (!permissions.authorizer().allows(Resource.KEY, Access.READ, key.array())) {
                throw permissions.deniedOnHidden(Resource.KEY, Access.WRITE);
            }
            permissions.require(Access.WRITE, key);
        }
        if (!AclFilters.allowsSomeKey(
                permissions.authorizer(), Access.WRITE, new NameFilter(candidate.prefix(), true))) {
            throw permissions.deniedOnHidden(Resource.KEY, Access.WRITE);
        }
    }

    /** Returns the canaries in order, with the catalog's names. */
    private List<Canary> canaries(CandidateSync request, Permissions permissions) {
        int count = request.canaries().size();
        if (count == 0 || count > Candidate.MAX_CANARIES) {
            throw invalid(
                    "Invalid Canaries: there are " + count + ", but a candidate needs 1 to " + Candidate.MAX_CANARIES);
        }
        StateSnapshot state = proposals.state();
        Set<Canary> canaries = new TreeSet<>(Candidates.CANARY_ORDER);
        for (Canary named : request.canaries()) {
            ServiceInstance instance = CatalogReads.service(state, named.node(), named.serviceId());
            if (instance == null) {
                throw conflict("Unknown service ID " + quote(named.serviceId()) + " on node " + quote(named.node())
                        + ". Choose a registered instance as the canary");
            }
            NodeService service = instance.service();
            new StoredPermissions(permissions, state).requireOnStored(Resource.SERVICE, Access.READ, service.service());
            canaries.add(new Canary(instance.node(), service.id(), service.service()));
        }
        return List.copyOf(canaries);
    }

    private StoredCandidate row(CandidateSync request, Command write, List<Canary> canaries) {
        List<TxnKVOp> operations = Objects.requireNonNull(((TxnRequest) write.request()).ops()).stream()
                .map(operation -> Objects.requireNonNull(operation.kv()))
                .sorted(Comparator.comparing(operation -> operation.dirEnt().key()))
                .toList();
        List<Bytes> keys =
                operations.stream().map(operation -> operation.dirEnt().key()).toList();
        List<DirEntry> entries = operations.stream()
                .filter(operation -> operation.verb().equals("set"))
                .map(operation -> asStored(operation.dirEnt()))
                .toList();
        SyncRequest sync = request.sync();
        return new StoredCandidate(
                new Candidate(
                        request.id(),
                        SyncRequest.directory(sync.prefix()),
                        sync.message(),
                        Candidate.ACTIVE,
                        keys,
                        canaries,
                        0,
                        0),
                entries,
                deadline());
    }

    private static DirEntry asStored(DirEntry entry) {
        return entry.value() != null && entry.value().isEmpty()
                ? DirEntryBuilder.from(entry).value(null).build()
                : entry;
    }

    private long deadline() {
        return clock.wallMillis() + Candidate.TTL.toMillis();
    }

    private @Nullable StoredCandidate find(String id) {
        if (!Candidate.isId(id)) {
            throw invalid("Invalid candidate ID " + quote(id) + ": pass a UUID in lowercase");
        }
        return Candidates.find(proposals.state(), id);
    }

    private StoredCandidate require(String id) {
        StoredCandidate row = find(id);
        if (row == null) {
            throw conflict("Unknown candidate " + id
                    + ": it never started, ended long ago or was removed by a snapshot restore");
        }
        return row;
    }

    private StoredCandidate requireActive(String id) {
        StoredCandidate row = require(id);
        Candidate candidate = row.candidate();
        if (candidate.isActive()) {
            return row;
        }
        String cause = switch (candidate.state()) {
            case Candidate.STORED -> "it was stored";
            case Candidate.WRITTEN -> "one of its keys was written";
            case Candidate.CANARY_LEFT -> "a canary deregistered, restarted or stopped using it";
            case Candidate.EXPIRED -> "it was not renewed for " + Candidate.TTL.toSeconds() + " seconds";
            default -> "it was canceled";
        };
        throw conflict("Candidate " + id + " ended at index " + Long.toUnsignedString(candidate.modifyIndex())
                + ", because " + cause);
    }

    private static RpcResponse<Candidate> response(StoredCandidate row, Permissions permissions) {
        return RpcResponse.written(
                AclFilters.visiblePart(permissions.authorizer(), row.candidate()),
                row.candidate().modifyIndex());
    }

    private static String describe(Candidate other, Permissions permissions) {
        if (!AclFilters.canReadCandidate(permissions.authorizer(), other)) {
            return other.id();
        }
        return other.id() + " on " + quote(other.prefix().utf8())
                + (other.message().isEmpty() ? "" : " with the message " + quote(other.message()));
    }

    private static String quote(String text) {
        return GoQuote.quote(Excerpt.of(text));
    }

    private static RpcException invalid(String reason) {
        return RpcException.from(HistoryException.invalid(reason));
    }

    private static RpcException conflict(String reason) {
        return RpcException.from(HistoryException.conflict(reason));
    }
}
