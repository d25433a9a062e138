package dev.praetor.server.watch;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.interest.Query;
import java.util.Map;

/**
 * Describes an endpoint's read.
 *
 * @param query the query to evaluate, shared by all callers with the same query
 * @param viewRule the ACL filter, shared by all callers with the same permissions
 * @param rule the request's own filter, applied after the ACL filter and shared by all callers with the same rule
 * @param assembly builds each caller's response from the data
 * @param listing whether the result can have any number of rows and so must not be built on an event loop
 * @param nonBlocking whether to respond without blocking, regardless of the query options
 */
public record Read<T, V, R>(
        Query<T> query,
        ViewRule<T, T> viewRule,
        ViewRule<T, V> rule,
        Assembly<V, R> assembly,
        boolean listing,
        boolean nonBlocking) {

    /**
     * Builds a response from data and metadata. Must be pure: the same query, ACL filter and rule must always produce
     * the same response data, because its encoding is shared.
     */
    @FunctionalInterface
    public interface Assembly<V, R> {

        R reply(V data, QueryMeta meta);
    }

    /** Returns an unfiltered read of one row and its related data. */
    public static <T, R> Read<T, T, R> row(Query<T> query, Assembly<T, R> assembly) {
        return row(query, new ViewRule.Everything<>(), assembly);
    }

    /** Returns a read of one row and its related data. */
    public static <T, V, R> Read<T, V, R> row(Query<T> query, ViewRule<T, V> rule, Assembly<V, R> assembly) {
        return new Read<>(query, new ViewRule.Everything<>(), rule, assembly, false, false);
    }

    /** Returns an unfiltered read of any number of rows. */
    public static <T, R> Read<T, T, R> listing(Query<T> query, Assembly<T, R> assembly) {
        return listing(query, new ViewRule.Everything<>(), assembly);
    }

    /** Returns a read of any number of rows. */
    public static <T, V, R> Read<T, V, R> listing(Query<T> query, ViewRule<T, V> rule, Assembly<V, R> assembly) {
        return new Read<>(query, new ViewRule.Everything<>(), rule, assembly, true, false);
    }

    /**
     * Returns this read with ACL filtering. ACLs apply before the rule, so that a filter cannot probe hidden data
     * (semantics.md 4.15). Only a caller that supplied a token is told that results were filtered.
     */
    public Read<T, V, R> withAclFilter(Permissions permissions, AclFilter<T> aclFilter) {
        Assembly<V, R> reporting =
                permissions.hasToken() ? assembly : (data, meta) -> assembly.reply(data, meta.filteredByAcls(false));
        return new Read<>(
                query,
                aclFilter.viewFor(permissions.authorizer()),
                rule,
                reporting,
                listing,
                permissions.nonBlocking());
    }

    /**
     * Returns this read for a query that filters by node metadata before ACLs are applied. Reporting whether rows were
     * hidden would reveal the metadata of hidden nodes, so a token that cannot read every node is always told that the
     * result may be incomplete.
     */
    public Read<T, V, R> filteredByNodeMeta(Permissions permissions, Map<String, String> nodeMeta) {
        if (nodeMeta.isEmpty() || permissions.authorizer().allowsAll(Resource.NODE, Access.READ)) {
            return this;
        }
        Assembly<V, R> flagged = (data, meta) -> assembly.reply(data, meta.filteredByAcls(true));
        return new Read<>(query, viewRule, rule, flagged, listing, nonBlocking);
    }

    /** Returns this read for a caller that has already been authorized to see the whole result. */
    public Read<T, V, R> authorizedFor(Permissions permissions) {
        return new Read<>(query, viewRule, rule, assembly, listing, permissions.nonBlocking());
    }
}
