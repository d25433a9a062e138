package dev.praetor.agent.event;

import dev.praetor.agent.local.LocalService;
import dev.praetor.base.go.GoParseException;
import dev.praetor.model.event.UserEvent;
import dev.praetor.model.filter.GoRegexp;
import java.util.Collection;
import java.util.List;

/** Validates and applies event filters (semantics.md 8.1). Pure. */
public final class EventRules {

    private EventRules() {}

    /**
     * Rejects an event with invalid filters, checking in Consul's order.
     *
     * @throws GoParseException with the message for the client
     */
    public static void check(UserEvent event) {
        if (!event.tagFilter().isEmpty() && event.serviceFilter().isEmpty()) {
            throw new GoParseException("Cannot provide tag filter without service filter");
        }
        check("node", event.nodeFilter());
        check("service", event.serviceFilter());
        check("tag", event.tagFilter());
    }

    private static void check(String kind, String filter) {
        if (filter.isEmpty()) {
            return;
        }
        try {
            GoRegexp.compile(filter);
        } catch (GoParseException malformed) {
            throw new GoParseException("Invalid " + kind + " filter: " + malformed.getMessage());
        }
    }

    /**
     * Returns whether an event's filters match an agent. As in Consul, the service filter matches service IDs, which
     * default to the names.
     *
     * @param services the agent's services
     * @throws GoParseException if a filter is invalid, which cannot happen if the sender validated it
     */
    static boolean matches(UserEvent event, String nodeName, Collection<LocalService> services) {
        if (!event.nodeFilter().isEmpty()
                && !GoRegexp.compile(event.nodeFilter()).isFoundIn(nodeName)) {
            return false;
        }
        if (event.serviceFilter().isEmpty()) {
            return true;
        }
        GoRegexp id = GoRegexp.compile(event.serviceFilter());
        GoRegexp tag = GoRegexp.compile(event.tagFilter());
        return services.stream()
                .anyMatch(service ->
                        id.isFoundIn(service.id()) && (event.tagFilter().isEmpty() || hasTag(service, tag)));
    }

    private static boolean hasTag(LocalService service, GoRegexp expected) {
        List<String> tags = service.service().tags();
        return tags != null && tags.stream().anyMatch(expected::isFoundIn);
    }
}
