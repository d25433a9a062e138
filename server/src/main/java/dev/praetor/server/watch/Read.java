package dev.praetor.server.watch;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.server.auth.Hiding;
import dev.praetor.server.auth.Rights;
import dev.praetor.state.catalog.Imported;
import dev.praetor.state.interest.Query;
import java.util.Map;

/**
 * A read as an endpoint asks for it.
 *
 * @param query what is evaluated, shared by all who ask the same
 * @param sight what the caller's rights let through, shared by all with the same rights
 * @param rule what the caller wants to see of that, shared by all with the same rule
 * @param assembly makes the reply of the data; every caller's own
 * @param listing whether the result may have any number of rows, so that it is not made on an event loop
 * @param atOnce whether it does not wait, whatever its options say
 */
public record Read<T, V, R>(
        Query<T> query,
        ViewRule<T, T> sight,
        ViewRule<T, V> rule,
        Assembly<V, R> assembly,
        boolean listing,
        boolean atOnce) {

    /**
     * Puts data and meta into a reply. A pure function: the same query, sight and rule always give the same reply data, as
     * its bytes are shared.
     */
    @FunctionalInterface
    public interface Assembly<V, R> {

        R reply(V data, QueryMeta meta);
    }

    /** A read of one row, or of what belongs to one, that hides nothing. */
    public static <T, R> Read<T, T, R> row(Query<T> query, Assembly<T, R> assembly) {
        return row(query, new ViewRule.Everything<>(), assembly);
    }

    /** A read of one row, or of what belongs to one. */
    public static <T, V, R> Read<T, V, R> row(Query<T> query, ViewRule<T, V> rule, Assembly<V, R> assembly) {
        return new Read<>(query, new ViewRule.Everything<>(), rule, assembly, false, false);
    }

    /** A read of any number of rows that hides nothing. */
    public static <T, R> Read<T, T, R> listing(Query<T> query, Assembly<T, R> assembly) {
        return listing(query, new ViewRule.Everything<>(), assembly);
    }

    /** A read of any number of rows. */
    public static <T, V, R> Read<T, V, R> listing(Query<T> query, ViewRule<T, V> rule, Assembly<V, R> assembly) {
        return new Read<>(query, new ViewRule.Everything<>(), rule, assembly, true, false);
    }

    /**
     * The same read for a caller who may not see everything. Rights come before the rule, so that no filter can probe what is hidden (semantics.md 4.15). The
     * answer says that something is missing only to who named a token.
     */
    public Read<T, V, R> seenBy(Rights rights, Hiding<T> hiding) {
        Assembly<V, R> told =
                rights.isNamed() ? assembly : (data, meta) -> assembly.reply(data, meta.filteredByAcls(false));
        return new Read<>(query, hiding.sightOf(rights.authorizer()), rule, told, listing, rights.atOnce());
    }

    /** The same catalog read over the data imported from a peer; this read if the name is empty. */
    public Read<T, V, R> ofPeer(String peerName) {
        return peerName.isEmpty() ? this : new Read<>(new Imported<>(query), sight, rule, assembly, listing, atOnce);
    }

    /**
     * For a query that filters by node metadata before ACLs are applied. Whether rows were hidden would then reveal the metadata of hidden nodes, so a token
     * that cannot read every node is always told that the result may be incomplete.
     */
    public Read<T, V, R> filteredByNodeMeta(Rights rights, Map<String, String> nodeMeta) {
        if (nodeMeta.isEmpty() || rights.authorizer().allowsAll(Resource.NODE, Access.READ)) {
            return this;
        }
        Assembly<V, R> flagged = (data, meta) -> assembly.reply(data, meta.filteredByAcls(true));
        return new Read<>(query, sight, rule, flagged, listing, atOnce);
    }

    /** The same read for a caller who was found to be allowed to make it, and then sees everything. */
    public Read<T, V, R> allowedBy(Rights rights) {
        return new Read<>(query, sight, rule, assembly, listing, rights.atOnce());
    }
}
