package dev.praetor.server.endpoint.binding;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayListener;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayListener;
import dev.praetor.model.config.gateway.BoundServices;
import dev.praetor.model.request.RaftIndex;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Binds certificates and routes to the listeners of one API gateway. Not thread-safe. */
final class GatewayBinding {

    /** Bounds what is derived from one route, and a gateway's status. Fixed, so that all leaders agree. */
    static final long MAX_ENTRY_BYTES = 4L << 20;

    private static final long MAX_BOUND_BYTES = 8L << 20;
    private static final int REFERENCE_BYTES = 64;
    private static final int MAX_NAME_LENGTH = 256;

    private final APIGatewayConfigEntry gateway;
    private final Budget boundSize;
    private final @Nullable MemoryLimitException oversized;

    /** A gateway with a missing certificate gets no routes, so that it never serves them without TLS. */
    private final boolean accepted;

    private final boolean hasHttp2Listener;

    /** The positions of the listeners that each section name selects. */
    private final Map<String, List<Integer>> sections = new HashMap<>();

    private final List<Listener> listeners = new ArrayList<>();
    private final Map<String, Set<ResourceReference>> services = new TreeMap<>();

    /** @param missingCertificate the name of a certificate that does not exist, or null */
    private record Listener(
            APIGatewayListener config,
            List<ResourceReference> certificates,
            @Nullable String missingCertificate,
            Set<ResourceReference> routes) {}

    /**
     * A route's place in a gateway. The bound entry and the gateway's status depend on routes only through these.
     *
     * @param listeners the positions of the listeners in the gateway
     */
    record Attachment(String gateway, BitSet listeners, ResourceReference route, Set<String> services) {

        /** Returns the approximate size in the bound entry, which names the route for each listener and service. */
        long bytes() {
            return ((long) listeners.cardinality() + services.size())
                            * (REFERENCE_BYTES + route.name().length())
                    + services.stream().mapToLong(String::length).sum();
        }
    }

    GatewayBinding(APIGatewayConfigEntry gateway, EntryLookup entries) {
        this.gateway = gateway;
        for (APIGatewayListener listener : orEmpty(gateway.listeners())) {
            List<ResourceReference> found = new ArrayList<>();
            String missing = null;
            for (ResourceReference certificate : orEmpty(listener.tls().certificates())) {
                if (entries.find(certificate.kind(), certificate.name()) == null) {
                    missing = certificate.name();
                } else {
                    found.add(certificate);
                }
            }
            sections.computeIfAbsent(listener.name(), _ -> new ArrayList<>()).add(listeners.size());
            listeners.add(new Listener(listener, found, missing, new LinkedHashSet<>()));
        }
        sections.put("", IntStream.range(0, listeners.size()).boxed().toList());
        boundSize = Budget.of(
                MAX_BOUND_BYTES, "the list of routes bound to gateway " + shorten(gateway.name()), "use more gateways");
        MemoryLimitException exceeded = null;
        try {
            requireBoundedStatus(gateway);
        } catch (MemoryLimitException e) {
            exceeded = e;
        }
        oversized = exceeded;
        hasHttp2Listener = listeners.stream()
                .anyMatch(listener -> Protocols.isHttp2(listener.config().protocol()));
        accepted = exceeded == null && listeners.stream().allMatch(listener -> listener.missingCertificate() == null);
    }

    /** Each listener has two conditions, which name the gateway. */
    static void requireBoundedStatus(APIGatewayConfigEntry gateway) {
        Budget budget = Budget.of(MAX_ENTRY_BYTES, "the gateway's status", "use fewer listeners or shorter names");
        for (APIGatewayListener listener : orEmpty(gateway.listeners())) {
            budget.charge(2L
                    * (Conditions.CONDITION_BYTES
                            + gateway.name().length()
                            + listener.name().length()));
        }
    }

    APIGatewayConfigEntry gateway() {
        return gateway;
    }

    boolean hasHttp2Listener() {
        return hasHttp2Listener;
    }

    private static String shorten(String name) {
        return Conditions.abbreviate(name, MAX_NAME_LENGTH);
    }

    /**
     * Adds the position of every listener that suits a route to {@code matched}. Does not change this binding.
     *
     * @param section the name of the only listener to consider, or empty for all
     * @return null if any listener took the route, otherwise the reason
     */
    @Nullable
    String match(Route route, boolean routeAccepted, String section, BitSet matched, Budget budget) {
        String failure =
                "failed to bind route " + shorten(route.entry().name()) + " to gateway " + shorten(gateway.name());
        String prefix = "failed to bind route to gateway " + shorten(gateway.name()) + ": ";
        String error = failure + " with listener '" + shorten(section) + "'";
        boolean bound = false;
        for (int position : sections.getOrDefault(section, List.of())) {
            Listener listener = listeners.get(position);
            String name = shorten(listener.config().name());
            budget.charge(
                    listener.config().hostname().isEmpty()
                            ? 1
                            : 1L + route.hostnames().size());
            if (!accepted) {
                return prefix + "gateway has not been accepted";
            }
            if (!routeAccepted) {
                return prefix + "route has not been accepted";
            }
            if (!route.matchesHost(listener.config().hostname())) {
                // The grammar is Consul's; clients may match on the message.
                error = prefix + "listener " + name + " is does not have any hostnames that match the route";
            } else if (route.suits(listener.config().protocol())) {
                matched.set(position);
                bound = true;
            } else if (!section.isEmpty()) {
                error = failure + ": listener " + name + " is not a " + route.protocol() + " listener";
            }
        }
        return bound ? null : error;
    }

    /** @throws MemoryLimitException if the bound entry is full */
    void reserve(Attachment attachment) {
        boundSize.charge(attachment.bytes());
    }

    void attach(Attachment attachment) {
        attachment.listeners().stream()
                .forEach(position -> listeners.get(position).routes().add(attachment.route()));
        attachment
                .services()
                .forEach(service -> services.computeIfAbsent(service, _ -> new LinkedHashSet<>())
                        .add(attachment.route()));
    }

    Conditions conditions() {
        if (oversized != null) {
            return Conditions.of(oversized);
        }
        Conditions conditions = new Conditions();
        if (accepted) {
            conditions.set("Accepted", true, "Accepted", "gateway is valid", Conditions.SELF);
        } else {
            conditions.set(
                    "Accepted",
                    false,
                    "InvalidCertificates",
                    "gateway references invalid certificates",
                    Conditions.SELF);
        }
        for (Listener listener : listeners) {
            ResourceReference section = new ResourceReference(
                    gateway.kind(), gateway.name(), listener.config().name());
            String missing = listener.missingCertificate();
            if (missing == null) {
                conditions.set("ResolvedRefs", true, "ResolvedRefs", "resolved refs", section);
            } else {
                conditions.set(
                        "ResolvedRefs",
                        false,
                        "InvalidCertificateRef",
                        "certificate " + GoQuote.quote(missing) + " not found",
                        section);
            }
            if (listener.config().protocol().equals("tcp") && listener.routes().size() > 1) {
                conditions.set(
                        "Conflicted",
                        true,
                        "RouteConflict",
                        "TCP-based listeners currently only support binding a single route",
                        section);
            } else {
                conditions.set("Conflicted", false, "NoConflict", "listener has no route conflicts", section);
            }
        }
        return conditions;
    }

    /** Returns the gateway's {@code bound-api-gateway} entry, without a hash or indexes. */
    BoundAPIGatewayConfigEntry bound() {
        Map<String, List<ResourceReference>> routes = new TreeMap<>();
        services.forEach((service, references) -> routes.put(service, List.copyOf(references)));
        return new BoundAPIGatewayConfigEntry(
                BoundAPIGatewayConfigEntry.KIND,
                gateway.name(),
                listeners.stream()
                        .map(listener -> new BoundAPIGatewayListener(
                                listener.config().name(), orNull(listener.routes()), orNull(listener.certificates())))
                        .toList(),
                new BoundServices(routes),
                gateway.meta(),
                0,
                new RaftIndex(0, 0));
    }

    private static @Nullable List<ResourceReference> orNull(Collection<ResourceReference> references) {
        return references.isEmpty() ? null : List.copyOf(references);
    }
}
