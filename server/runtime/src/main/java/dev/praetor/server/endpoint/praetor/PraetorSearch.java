package dev.praetor.server.endpoint.praetor;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.search.IndexedSearchResult;
import dev.praetor.model.search.SearchRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.search.Search;
import dev.praetor.state.search.SearchQuery;
import java.util.List;

/** Searches keys, values and names. Each request does a bounded amount of work, so that it cannot stall others. */
public final class PraetorSearch implements ServiceMethod<SearchRequest, IndexedSearchResult> {

    /** About 30 ms on one core with a million keys. */
    private static final Search.Bounds WORK_LIMIT = new Search.Bounds(100_000, 8L << 20);

    private final Watches watches;
    private final Access keyAccess;

    /**
     * @param keyList whether listing keys requires {@code list} access ({@code acl.enable_key_list_policy}); searching
     *     then requires it too
     */
    public PraetorSearch(Watches watches, boolean keyList) {
        this.watches = watches;
        this.keyAccess = keyList ? Access.LIST : Access.READ;
    }

    @Override
    public Reply<RpcResponse<IndexedSearchResult>> call(SearchRequest request, Permissions permissions) {
        List<String> in = request.in() == null ? List.of() : request.in();
        SearchQuery query;
        try {
            query = SearchQuery.of(request.text(), in, request.limit(), request.after());
        } catch (IllegalArgumentException e) {
            return Reply.failed(new RpcException(String.valueOf(e.getMessage())));
        }
        return watches.once(state -> search(state, query, permissions), request.options());
    }

    private RpcResponse<IndexedSearchResult> search(StateSnapshot state, SearchQuery request, Permissions permissions) {
        Search.Bounds bounds;
        try {
            // This compiles the regular expressions, which can take too long for an event loop.
            bounds = WORK_LIMIT.dividedAmongTerms(request);
        } catch (IllegalArgumentException tooLarge) {
            throw new RpcException(ErrorCode.INVALID_REQUEST, String.valueOf(tooLarge.getMessage()));
        }
        Search.Result result = Search.run(state, request, permissions.authorizer(), keyAccess, bounds);
        return Responses.unshared(new IndexedSearchResult(
                result.response(),
                watches.metaSource().meta(state.index()).filteredByAcls(result.hidden() && permissions.hasToken())));
    }
}
