package dev.praetor.server.endpoint.binding;

import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.EntryId;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.RecordingLookup;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.server.endpoint.binding.GatewayBinding.Attachment;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes the writes that bring bound gateways and status conditions up to date with the other config entries. It
 * records the entries that each route depends on, so that a later change re-evaluates only the affected routes. Not
 * thread-safe.
 */
final class BindingPlan {

    /** One check-and-set of a config entry. */
    record Write(String operation, ConfigEntry entry) {}

    /** A service's protocol, or the reason why its discovery chain is invalid, and the entries that decide it. */
    private record Summary(String protocol, @Nullable String error, List<EntryId> reads) {}

    /** @param reads the entries that make up the discovery chains of the route's services */
    private record RouteBinding(Set<Attachment> attachments, Set<EntryId> reads) {
        static final RouteBinding NONE = new RouteBinding(Set.of(), Set.of());
    }

    /** Replaces the reads of a large chain, which would otherwise be recorded again for each of its routes. */
    private static final EntryId ANY_ENTRY = new EntryId("", "");

    private static final int MAX_READS = 64;
    private static final int MAX_ERROR_LENGTH = 2048;

    private final Map<String, GatewayBinding> gateways = new TreeMap<>();
    private final Set<EntryId> certificates = new HashSet<>();
    private final Map<EntryId, RouteBinding> routes = new HashMap<>();

    /** The routes that depend on each entry. */
    private final Map<EntryId, Set<EntryId>> dependents = new HashMap<>();

    private final boolean writeBound;
    private boolean valid;

    /** Whether a gateway is full. A route's status then depends on the other routes, so every update rebuilds. */
    private boolean full;

    /** @param writeBound false in a secondary datacenter, which replicates bound gateways from the primary */
    BindingPlan(boolean writeBound) {
        this.writeBound = writeBound;
    }

    /** Returns the identity of an entry. Names are case-insensitive, as in the table. */
    static EntryId id(String kind, String name) {
        return new EntryId(kind, Names.lower(name));
    }

    /** Makes the next update start from scratch. */
    void reset() {
        valid = false;
        full = false;
        gateways.clear();
        certificates.clear();
        routes.clear();
        dependents.clear();
    }

    /**
     * Returns the writes, bound gateways first, so that a route that reports itself bound is already in effect. The
     * caller must apply them all, or call {@link #reset}. A write that loses its check-and-set needs no reset, because
     * the competing write is a change.
     *
     * @param changed the {@link #id} of every entry that was written or deleted since the last update
     */
    List<Write> update(StateReader state, Set<EntryId> changed, Instant now) {
        List<Write> writes = valid ? updateRoutes(ConfigTables.lookup(state), changed, now) : null;
        return writes == null ? rebuild(state, now) : writes;
    }

    /**
     * Re-evaluates the routes that the changes affect. Returns null if a gateway is affected too, which requires a
     * rebuild because its bound entry lists all its routes.
     */
    @Nullable
    List<Write> updateRoutes(EntryLookup entries, Set<EntryId> changed, Instant now) {
        Set<EntryId> affected =
                new TreeSet<>(Comparator.comparing(EntryId::kind).thenComparing(EntryId::name));
        affected.addAll(dependents.getOrDefault(ANY_ENTRY, Set.of()));
        for (EntryId id : changed) {
            if (id.kind().equals(APIGatewayConfigEntry.KIND)
                    || id.kind().equals(BoundAPIGatewayConfigEntry.KIND)
                    || certificates.contains(id)) {
                return null;
            }
            if (Route.isRouteKind(id.kind())) {
                affected.add(id);
            }
            affected.addAll(dependents.getOrDefault(id, Set.of()));
        }
        Function<String, Summary> chains = chains(entries);
        List<Write> statuses = new ArrayList<>();
        for (EntryId id : affected) {
            RouteBinding before = remove(id);
            ConfigEntry entry = entries.find(id.kind(), id.name());
            RouteBinding after = entry == null ? RouteBinding.NONE : add(Route.of(entry), chains, now, statuses);
            if (!after.attachments().equals(before.attachments())) {
                return null;
            }
        }
        return statuses;
    }

    private List<Write> rebuild(StateReader state, Instant now) {
        reset();
        EntryLookup entries = ConfigTables.lookup(state);
        RecordingLookup recording = new RecordingLookup(entries);
        for (ConfigEntry entry : FindEntries.ofKind(state, APIGatewayConfigEntry.KIND)) {
            if (entry instanceof APIGatewayConfigEntry gateway) {
                gateways.put(gateway.name(), new GatewayBinding(gateway, recording));
            }
        }
        certificates.addAll(reads(recording));
        Function<String, Summary> chains = chains(entries);
        List<Write> statuses = new ArrayList<>();
        for (Route route : Route.all(state)) {
            for (Attachment attachment : add(route, chains, now, statuses).attachments()) {
                Objects.requireNonNull(gateways.get(attachment.gateway())).attach(attachment);
            }
        }
        gateways.values().forEach(binding -> addStatus(binding.conditions().applyTo(binding.gateway(), now), statuses));
        List<Write> writes = writeBound ? boundGateways(state, entries) : new ArrayList<>();
        writes.addAll(statuses);
        valid = !full;
        return writes;
    }

    /** Evaluates and records a route, and adds a write if its status is out of date. */
    private RouteBinding add(Route route, Function<String, Summary> chains, Instant now, List<Write> statuses) {
        Set<Attachment> attachments = new HashSet<>();
        Conditions conditions;
        try {
            conditions = bind(route, gateways::get, chains, attachments);
            if (!valid) {
                reserve(attachments);
            }
        } catch (MemoryLimitException exceeded) {
            attachments.clear();
            conditions = Conditions.of(exceeded);
        }
        addStatus(conditions.applyTo(route.entry(), now), statuses);
        Set<EntryId> reads = new HashSet<>();
        route.services().forEach(service -> reads.addAll(chains.apply(service).reads()));
        EntryId id = id(route.entry().kind(), route.entry().name());
        reads.forEach(
                read -> dependents.computeIfAbsent(read, _ -> new HashSet<>()).add(id));
        RouteBinding binding = new RouteBinding(Set.copyOf(attachments), Set.copyOf(reads));
        routes.put(id, binding);
        return binding;
    }

    private void reserve(Set<Attachment> attachments) {
        try {
            attachments.forEach(attachment ->
                    Objects.requireNonNull(gateways.get(attachment.gateway())).reserve(attachment));
        } catch (MemoryLimitException exceeded) {
            full = true;
            throw exceeded;
        }
    }

    /** @throws MemoryLimitException if binding the route to the stored gateways exceeds the limit for one route */
    static void requireBounded(Route route, EntryLookup entries) {
        Map<String, GatewayBinding> parents = new HashMap<>();
        for (ResourceReference parent : route.parents()) {
            if (entries.find(APIGatewayConfigEntry.KIND, parent.name()) instanceof APIGatewayConfigEntry gateway) {
                parents.computeIfAbsent(gateway.name(), _ -> new GatewayBinding(gateway, entries));
            }
        }
        bind(route, parents::get, _ -> new Summary(route.protocol(), null, List.of()), new HashSet<>());
    }

    private RouteBinding remove(EntryId route) {
        RouteBinding binding = Objects.requireNonNullElse(routes.remove(route), RouteBinding.NONE);
        for (EntryId read : binding.reads()) {
            dependents.computeIfPresent(read, (_, readers) -> {
                readers.remove(route);
                return readers.isEmpty() ? null : readers;
            });
        }
        return binding;
    }

    private static void addStatus(@Nullable ControlledEntry changed, List<Write> writes) {
        if (changed != null) {
            writes.add(new Write(ConfigEntryRequest.UPSERT_WITH_STATUS_CAS, changed));
        }
    }

    private List<Write> boundGateways(StateReader state, EntryLookup entries) {
        List<Write> writes = new ArrayList<>();
        for (GatewayBinding binding : gateways.values()) {
            ConfigEntry bound = binding.bound();
            ConfigEntry stored = entries.find(bound.kind(), bound.name());
            if (stored == null || !stored.equals(bound.withHashAndIndex(stored.hash(), stored.raftIndex()))) {
                writes.add(new Write(
                        ConfigEntryRequest.UPSERT_CAS,
                        bound.withHashAndIndex(
                                EntryHash.withHash(bound).hash(),
                                stored == null ? bound.raftIndex() : stored.raftIndex())));
            }
        }
        for (ConfigEntry stored : FindEntries.ofKind(state, BoundAPIGatewayConfigEntry.KIND)) {
            if (entries.find(APIGatewayConfigEntry.KIND, stored.name()) == null) {
                writes.add(new Write(ConfigEntryRequest.DELETE_CAS, stored));
            }
        }
        return writes;
    }

    /** Parents match by exact name, because the permission to write the route was checked against that spelling. */
    private static Conditions bind(
            Route route,
            Function<String, @Nullable GatewayBinding> gateways,
            Function<String, Summary> chains,
            Set<Attachment> attachments) {
        Budget budget = Budget.of(
                GatewayBinding.MAX_ENTRY_BYTES,
                "binding the route",
                "use fewer parents, listeners or services, or shorter names");
        Map<String, BitSet> matched = new HashMap<>();
        Conditions conditions = new Conditions();
        boolean http2 = route.protocol().equals("http")
                && route.parents().stream()
                        .map(parent -> gateways.apply(parent.name()))
                        .anyMatch(gateway -> gateway != null && gateway.hasHttp2Listener());
        boolean accepted = accept(route, http2, chains, conditions);
        Route needs = accepted
                        && route.services().stream()
                                .anyMatch(service ->
                                        Protocols.isHttp2(chains.apply(service).protocol()))
                ? route.overHttp2()
                : route;
        for (ResourceReference parent : route.parents()) {
            GatewayBinding gateway = gateways.apply(parent.name());
            BitSet listeners = matched.computeIfAbsent(parent.name(), _ -> new BitSet());
            String error =
                    gateway == null ? null : gateway.match(needs, accepted, parent.sectionName(), listeners, budget);
            budget.charge((long) Conditions.CONDITION_BYTES + (error == null ? 0 : error.length()));
            if (gateway == null) {
                conditions.set("Bound", false, "GatewayNotFound", "gateway was not found", parent);
            } else if (error != null) {
                conditions.set("Bound", false, "FailedToBind", error, parent);
            } else {
                conditions.set("Bound", true, "Bound", "successfully bound route", parent);
            }
        }
        Set<String> services = new HashSet<>(route.services());
        matched.values().removeIf(BitSet::isEmpty);
        matched.forEach((gateway, listeners) -> {
            Attachment attachment = new Attachment(gateway, listeners, route.reference(), services);
            budget.charge(attachment.bytes());
            attachments.add(attachment);
        });
        return conditions;
    }

    /** @param http2 whether a parent has a listener for services that speak HTTP/2 */
    private static boolean accept(Route route, boolean http2, Function<String, Summary> chains, Conditions conditions) {
        if (route.services().isEmpty()) {
            conditions.set(
                    "Accepted",
                    false,
                    "NoUpstreamServicesTargeted",
                    "route must target at least one upstream service",
                    Conditions.SELF);
            return false;
        }
        for (String service : route.services()) {
            Summary chain = chains.apply(service);
            boolean reachable =
                    chain.protocol().equals(route.protocol()) || http2 && Protocols.isHttp2(chain.protocol());
            if (chain.error() != null || !reachable) {
                conditions.set(
                        "Accepted",
                        false,
                        "InvalidDiscoveryChain",
                        Objects.requireNonNullElse(
                                chain.error(), "route protocol does not match targeted service protocol"),
                        Conditions.SELF);
                return false;
            }
        }
        conditions.set("Accepted", true, "Accepted", "route is valid", Conditions.SELF);
        return true;
    }

    /** Returns a function that summarizes each service once. */
    private static Function<String, Summary> chains(EntryLookup entries) {
        Map<String, Summary> summaries = new HashMap<>();
        return service -> summaries.computeIfAbsent(service, _ -> summarize(entries, service));
    }

    private static List<EntryId> reads(RecordingLookup recording) {
        return recording.reads().stream()
                .map(read -> id(read.kind(), read.name()))
                .toList();
    }

    private static List<EntryId> chainReads(RecordingLookup recording) {
        return recording.reads().size() > MAX_READS ? List.of(ANY_ENTRY) : reads(recording);
    }

    private static Summary summarize(EntryLookup entries, String service) {
        RecordingLookup recording = new RecordingLookup(entries);
        try {
            String protocol = ChainCompiler.validate(recording, service).protocol();
            return new Summary(protocol, null, chainReads(recording));
        } catch (ChainException invalid) {
            return new Summary("", Conditions.abbreviate(invalid.text(), MAX_ERROR_LENGTH), chainReads(recording));
        }
    }
}
