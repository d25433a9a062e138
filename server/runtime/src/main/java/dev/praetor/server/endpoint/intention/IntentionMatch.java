package dev.praetor.server.endpoint.intention;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.intention.IndexedIntentionMatches;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionMatchEntry;
import dev.praetor.model.intention.IntentionQueryMatch;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.intention.MatchLimits;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.config.MatchIntentions;
import dev.praetor.state.config.WildcardIntentions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists the intentions that match the given services. Read access to a service's intentions shows all of them,
 * regardless of the service on the other side.
 */
public final class IntentionMatch implements ServiceMethod<IntentionQueryRequest, IndexedIntentionMatches> {

    private final Watches watches;
    private final WildcardIntentions wildcards = new WildcardIntentions();

    public IntentionMatch(Watches watches) {
        this.watches = watches;
    }

    @Override
    public Reply<RpcResponse<IndexedIntentionMatches>> call(IntentionQueryRequest request, Permissions permissions) {
        IntentionQueryMatch match = request.match();
        if (match == null || match.entries() == null) {
            throw new RpcException("Match must be specified on args");
        }
        for (IntentionMatchEntry service : match.entries()) {
            Namespaces.require("match entry namespace", service.namespace());
            Namespaces.requirePartition("match entry partition", service.partition());
        }
        List<String> names =
                match.entries().stream().map(IntentionMatchEntry::name).toList();
        String violation = MatchLimits.violation(names);
        if (!violation.isEmpty()) {
            throw new RpcException(violation);
        }
        // An empty name matches the wildcard intentions, so it needs permission too.
        names.forEach(name -> permissions.require(Resource.INTENTION, Access.READ, name));
        boolean bySource = isBySource(match.type());
        return watches.read(
                        Read.listing(
                                        new MatchIntentions(bySource, names, wildcards),
                                        (matches, meta) -> new IndexedIntentionMatches(
                                                matches.tooLarge() ? null : emptyToNull(matches.lists()), meta))
                                .authorizedFor(permissions),
                        request.options())
                .map(response -> requireAllowed(response, bySource, names, permissions));
    }

    /** Runs on the result, since a blocking query may find an entry that did not exist when it began. */
    private static RpcResponse<IndexedIntentionMatches> requireAllowed(
            RpcResponse<IndexedIntentionMatches> response,
            boolean bySource,
            List<String> names,
            Permissions permissions) {
        List<@Nullable List<Intention>> matches = response.value().matches();
        if (matches == null) {
            throw new RpcException(MatchLimits.RESULT_TOO_LARGE);
        }
        if (!bySource) {
            for (int i = 0; i < names.size(); i++) {
                IntentionPermissions.requireStoredDestination(
                        permissions, Resource.INTENTION, names.get(i), matches.get(i));
            }
        }
        return response;
    }

    private static boolean isBySource(String type) {
        return switch (type) {
            case IntentionQueryMatch.SOURCE -> true;
            case IntentionQueryMatch.DESTINATION -> false;
            default -> throw new RpcException("invalid intention match type: " + type);
        };
    }

    private static List<@Nullable List<Intention>> emptyToNull(List<List<Intention>> matches) {
        List<@Nullable List<Intention>> lists = new ArrayList<>();
        matches.forEach(match -> lists.add(match.isEmpty() ? null : match));
        return lists;
    }
}
