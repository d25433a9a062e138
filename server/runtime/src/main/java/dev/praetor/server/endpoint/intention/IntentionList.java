package dev.praetor.server.endpoint.intention;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.intention.IndexedIntentions;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionListRequest;
import dev.praetor.model.intention.IntentionSelectors;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.config.ListIntentions;
import java.util.List;

/** Lists all intentions in order of precedence. */
public record IntentionList(Watches watches) implements ServiceMethod<IntentionListRequest, IndexedIntentions> {

    @Override
    public Reply<RpcResponse<IndexedIntentions>> call(IntentionListRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new ListIntentions(),
                                new Matching(
                                        Filters.expression(request.options(), IntentionSelectors.ALL),
                                        request.legacy()),
                                (intentions, meta) ->
                                        new IndexedIntentions(intentions, IndexedIntentions.FROM_ENTRIES, meta))
                        .withAclFilter(permissions, IntentionPermissions.VISIBLE),
                request.options());
    }

    /**
     * Selects the intentions that match a filter expression. Requests for the legacy table, which no longer exists,
     * match nothing.
     */
    record Matching(Filter<Intention> expression, boolean legacy)
            implements ViewRule<List<Intention>, List<Intention>> {

        @Override
        public List<Intention> apply(List<Intention> intentions) {
            return expression.isEmpty() && !legacy
                    ? intentions
                    : Filters.keep(intentions, intention -> !legacy && expression.test(intention));
        }
    }
}
