package dev.praetor.server.endpoint.intention;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.intention.IndexedIntentions;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionQueryExact;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.config.GetIntention;
import dev.praetor.state.table.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads one intention, by ID or by source and destination name. */
public record IntentionGet(Watches watches, Proposals proposals)
        implements ServiceMethod<IntentionQueryRequest, IndexedIntentions> {

    private static final String NOT_FOUND = "Intention not found";

    @Override
    public Reply<RpcResponse<IndexedIntentions>> call(IntentionQueryRequest request, Permissions permissions) {
        IntentionQueryExact names = request.intentionId().isEmpty() ? request.exact() : null;
        if (names != null) {
            Namespaces.require("SourceNS", names.sourceNamespace());
            Namespaces.require("DestinationNS", names.destinationNamespace());
        }
        boolean exists = find(proposals.state(), request.intentionId(), names) != null;
        Read<Intention, Intention, IndexedIntentions> read = Read.row(
                new GetIntention(request.intentionId(), names),
                (intention, meta) -> new IndexedIntentions(
                        intention == null ? null : List.of(intention), IndexedIntentions.FROM_ENTRIES, meta));
        return watches.read(
                        read.authorizedFor(permissions), exists ? request.options() : nonBlocking(request.options()))
                .map(response -> Responses.unshared(requireVisible(response.value(), permissions)));
    }

    private static @Nullable Intention find(StateReader state, String id, @Nullable IntentionQueryExact names) {
        if (names != null) {
            return IntentionLookup.between(state, names);
        }
        return id.isEmpty() ? null : IntentionLookup.byId(state, id);
    }

    /** A query for a missing intention does not block. */
    private static QueryOptions nonBlocking(QueryOptions options) {
        return QueryOptionsBuilder.from(options).minQueryIndex(0).build();
    }

    private static IndexedIntentions requireVisible(IndexedIntentions found, Permissions permissions) {
        if (found.intentions() == null) {
            throw new RpcException(ErrorCode.INTENTION_NOT_FOUND, NOT_FOUND);
        }
        if (!IntentionPermissions.mayRead(
                permissions.authorizer(), found.intentions().getFirst())) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, IntentionPermissions.DENIED);
        }
        return found;
    }
}
