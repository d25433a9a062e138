package dev.praetor.server.failing;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.config.EntryKind;
import dev.praetor.server.endpoint.EntryReadRules;
import java.util.function.Predicate;

/**
 * An entry as {@code doctor} names it.
 *
 * @param description contains no secret, such as {@code node "web-1"}
 * @param visibleTo whether a token may learn the description and the error
 */
public record Subject(String description, Predicate<Authorizer> visibleTo) {
    private static final int MAX_NAME = 256;

    /** Returns an entry that needs read access to a resource without names, such as {@code acl}. */
    public static Subject of(Resource resource, String kind, String name) {
        return new Subject(kind + " " + quote(name), token -> token.allows(resource, Access.READ, ""));
    }

    public static Subject node(String name) {
        return new Subject("node " + quote(name), token -> token.allows(Resource.NODE, Access.READ, name));
    }

    public static Subject check(HealthCheck check) {
        String node = check.node();
        String service = check.serviceName();
        return new Subject(
                "check " + quote(check.checkId()) + " on node " + quote(node),
                token -> token.allows(Resource.NODE, Access.READ, node)
                        && (service.isEmpty() || token.allows(Resource.SERVICE, Access.READ, service)));
    }

    public static Subject configEntry(String kind, String name) {
        EntryKind known = EntryKind.of(kind);
        return new Subject(
                kind + " " + quote(name), token -> known != null && EntryReadRules.mayRead(token, known, name));
    }

    /** Returns a service that is imported or exported. Names from a peer are untrusted, so only an excerpt is kept. */
    public static Subject peeredService(String peer, String name) {
        return new Subject(
                "service " + quote(name) + " of the peering " + quote(peer),
                token -> token.allows(Resource.PEERING, Access.READ, "")
                        && token.allowsAll(Resource.SERVICE, Access.READ));
    }

    private static String quote(String name) {
        return GoQuote.quote(Excerpt.of(name, MAX_NAME));
    }
}
