package dev.praetor.agent.stream;

import dev.praetor.agent.stream.SeenIndexes.Name;
import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.server.endpoint.health.HealthServiceNodes;
import dev.praetor.state.table.HeapSize;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What DNS knows about one service, or one other name, at a single index. That is the state of the service's view if
 * it has one, and the results of its lookups. Anything at a newer index replaces all of it, so two tags of a service
 * never come from different times.
 *
 * <p>Reading a large result again for every change would cost far more than the change. So while any view of the service
 * reports the changes, the copy keeps its results and omits the instances that have changed ({@link Witness}). It is
 * read again only when enough have changed to pay for that. Not thread-safe.
 */
final class IndexedCopy {

    /** The maximum number of different lookups of a service. */
    private static final int MAX_LOOKUPS = 256;

    private static final int ENTRY_BYTES = 320;

    private static final long UNTIL_READ = Long.MAX_VALUE;

    /**
     * The subject of a copy.
     *
     * @param name a {@link ViewKey} in lower case for a service, and otherwise the identity of the read
     * @param origin the datacenter and peer of a remote service; empty for everything local
     */
    record Subject(String method, Object name, String origin, String token) {

        static Subject ofService(ViewKey view, String origin) {
            ViewKey folded = new ViewKey(view.service().toLowerCase(Locale.ROOT), view.connect(), view.token());
            return new Subject(HealthMethods.SERVICE_NODES.name(), folded, origin, view.token());
        }

        /** Omits the token. */
        @Override
        public String toString() {
            return "Subject[" + method + "]";
        }
    }

    /** @param receivedAt the monotonic time of the response or event */
    record Result(Object value, long bytes, long receivedAt) {

        QueryMeta meta() {
            return metaOf(value);
        }

        Duration age(long now) {
            return meta().lastContact().plusNanos(now - receivedAt);
        }
    }

    /**
     * What the agent knew when it sent a read.
     *
     * @param seen the highest index
     * @param writes the number of its catalog writes
     * @param onLeader whether the result is current even if its index is lower, as after a restore
     */
    record Sent(long seen, long writes, boolean onLeader) {}

    private record Lookup(DnsRead<?, ?> read, long bytes, long usedAt, RefreshBudget budget) {}

    private record Streamed(InstanceSet instances, long bytes, long receivedAt) {}

    /** @param nodes the nodes of the instances, as {@link WriteTarget#nodesOf} returns them */
    private record Summary(Set<Name> dependencies, int[] nodes) {}

    private final Subject key;
    private final LinkedHashMap<Object, Lookup> lookups = new LinkedHashMap<>();
    private final Map<Object, Result> results = new HashMap<>();
    private @Nullable Streamed streamed;
    private @Nullable Witness witness;
    private long index;

    /**
     * Derived from the content, and dropped when that changes. Every write and refresh examines all copies, and would
     * otherwise visit each of their instances.
     */
    private @Nullable Summary summary;

    /** The index up to which the content is known not to have changed. */
    private long currentThrough;

    /** The number of the agent's last write that may have changed the content. */
    private long lastWrite;

    /** The index that a view must reach, because a write or a lower index has called the content into question. */
    private long doubtedUntil;

    /** The highest index that has outdated the content. */
    private long required;

    IndexedCopy(Subject key) {
        this.key = key;
    }

    Subject key() {
        return key;
    }

    private static QueryMeta metaOf(Object value) {
        return switch (value) {
            case CatalogResponse response -> response.meta();
            case PreparedQueryExecuteResponse response -> response.meta();
            default -> QueryMetaCodec.ZERO;
        };
    }

    void noteLookup(DnsRead<?, ?> read, long now) {
        Object identity = read.identity();
        Lookup known = lookups.get(identity);
        RefreshBudget budget = known == null ? new RefreshBudget() : known.budget();
        budget.lookedUp();
        lookups.putLast(
                identity,
                new Lookup(
                        read, known == null ? ENTRY_BYTES + HeapSize.of(read.request()) : known.bytes(), now, budget));
        if (lookups.size() > MAX_LOOKUPS) {
            results.remove(lookups.pollFirstEntry().getKey());
            summary = null;
        }
    }

    /** Charges the result of a background read, which {@link #accept} has seen, to the budget of its lookup. */
    void noteRefresh(DnsRead<?, ?> read, long now) {
        Object identity = read.identity();
        Lookup lookup = lookups.get(identity);
        Result result = results.get(identity);
        if (lookup != null && result != null) {
            lookup.budget().refreshed(result.bytes(), now);
        }
    }

    /** Forgets the lookups that were last made before a time, and returns whether any remain. */
    boolean retainSince(long time) {
        lookups.values().removeIf(lookup -> lookup.usedAt() - time < 0);
        results.keySet().retainAll(lookups.keySet());
        summary = null;
        return !lookups.isEmpty();
    }

    /** Takes a read's result unless it is older than the content. Returns whether the copy may now need a refresh. */
    boolean accept(DnsRead<?, ?> read, Object value, Sent sent, long now) {
        long at = metaOf(value).index();
        boolean isService = key.name() instanceof ViewKey;
        // Only a service's index follows all of its content. Other results are ordered by when they were requested.
        long through = isService && !sent.onLeader() ? at : Math.max(at, sent.seen());
        if (value instanceof PreparedQueryExecuteResponse query && query.failovers() == 0) {
            through = Math.max(through, newestLocalRow(instancesOf(query)));
        }
        if (sent.writes() < lastWrite) {
            return true;
        }
        if (isService && at < index && through < currentThrough) {
            doubtedUntil = UNTIL_READ;
            return true;
        }
        // LocalReads makes a service lookup show the agent's writes. Other lookups may come from a follower without
        // them.
        if (isService || sent.onLeader()) {
            doubtedUntil = 0;
        }
        witness = null;
        boolean replaces = at != index || !isService;
        if (replaces) {
            clear(at);
        }
        currentThrough = Math.max(currentThrough, through);
        Object identity = read.identity();
        Result previous = results.get(identity);
        long bytes =
                previous != null && hasSameInstances(previous.value(), value) ? previous.bytes() : HeapSize.of(value);
        results.put(identity, new Result(value, bytes, now));
        summary = null;
        return replaces || previous == null;
    }

    /** A prepared query has no index, but its server had applied the last write to each of its rows. */
    private static long newestLocalRow(List<CheckServiceNode> instances) {
        long newest = 0;
        for (CheckServiceNode instance : instances) {
            Node node = instance.node();
            if (node != null && node.peerName().isEmpty() && instance.service() != null) {
                newest = Math.max(newest, node.raftIndex().modifyIndex());
                newest = Math.max(newest, instance.service().raftIndex().modifyIndex());
                for (HealthCheck check : Lists.orEmpty(instance.checks())) {
                    newest = Math.max(newest, check.raftIndex().modifyIndex());
                }
            }
        }
        return newest;
    }

    /** Takes the state of the service's view, which shares its instances with this copy. */
    void accept(KnownInstances state, long now) {
        // Older Consul servers return no proxies to a token that cannot read their destination, but do stream them.
        boolean mayBeHidden = key.name() instanceof ViewKey view
                && view.connect()
                && instances().isEmpty();
        if (state.index() >= index && !mayBeHidden) {
            long bytes = streamed == null
                    ? HeapSize.of(state.instanceSet())
                    : streamed.bytes() + HeapSize.growth(streamed.instances(), state.instanceSet());
            // Most events change a check, which leaves the set of nodes as it is.
            Summary kept = streamed != null
                            && summary != null
                            && instances().size() == state.instances().size()
                            && summary.dependencies().containsAll(namesOf(state.updated()))
                    ? summary
                    : null;
            clear(state.index());
            streamed = new Streamed(state.instanceSet(), bytes, now);
            summary = kept;
        }
    }

    /**
     * Takes the state of a view that cannot replace the results. Returns whether the copy's size has changed.
     *
     * @param events the number of changes since the previous call
     * @param maxBytes the limit of the copy's size
     */
    boolean confirm(KnownInstances state, long events, long maxBytes) {
        if (streamed != null
                || state.index() <= Math.max(currentThrough, viewIndex())
                || fewestInstances() <= Witness.INSTANCES_PER_CHANGE) {
            return false;
        }
        if (witness == null) {
            witness = new Witness(
                    state,
                    results.values().stream()
                            .map(result -> instancesOf(result.value()))
                            .toList());
        } else {
            witness.advance(state, events);
        }
        if (bytes() > maxBytes) {
            witness = null;
        }
        return true;
    }

    /** A protected result counts as empty, because the other instances decide whether it lists the failing ones. */
    private int fewestInstances() {
        return results.values().stream()
                .mapToInt(result -> result.meta().isProtected() == null
                        ? instancesOf(result.value()).size()
                        : 0)
                .min()
                .orElse(0);
    }

    /** Returns the index of the last state of a view that the content reflects, or 0. */
    private long viewIndex() {
        return witness != null ? witness.index() : streamed != null ? index : 0;
    }

    private boolean isDoubted() {
        return doubtedUntil > viewIndex();
    }

    private void clear(long at) {
        results.clear();
        streamed = null;
        witness = null;
        summary = null;
        index = at;
        currentThrough = at;
    }

    @SuppressWarnings("ReferenceEquality") // comparing the content would take as long as measuring it
    private static boolean hasSameInstances(Object previous, Object value) {
        return previous instanceof IndexedCheckServiceNodes before
                && value instanceof IndexedCheckServiceNodes after
                && before.nodes() == after.nodes();
    }

    /** Returns the result of a read, which may be {@linkplain #isOutdated outdated}. */
    @Nullable
    Result result(DnsRead<?, ?> read) {
        Object identity = read.identity();
        Result result = results.get(identity);
        if (result == null && streamed != null && identity instanceof HealthServiceNodes.Matching matching) {
            QueryMeta meta = new QueryMetaBuilder().index(index).build();
            return new Result(
                    HealthServiceNodes.response(matching.apply(streamed.instances()), meta), 0, streamed.receivedAt());
        }
        if (result == null || witness == null) {
            return result;
        }
        List<CheckServiceNode> confirmed = witness.confirmed(identity, instancesOf(result.value()));
        Object value = result.value() instanceof PreparedQueryExecuteResponse query
                ? PreparedQueryExecuteResponseBuilder.from(query)
                        .nodes(confirmed)
                        .build()
                : new IndexedCheckServiceNodes(confirmed, result.meta());
        return confirmed.isEmpty() ? null : new Result(value, 0, result.receivedAt());
    }

    /** Returns the result of a node lookup, if one of the instances is on that node. */
    @Nullable
    Result node(String name) {
        for (Lookup lookup : lookups.sequencedValues().reversed()) {
            Result result = result(lookup.read());
            if (result != null) {
                for (CheckServiceNode instance : instancesOf(result.value())) {
                    Node node = instance.node();
                    if (node != null && node.node().equalsIgnoreCase(name)) {
                        return new Result(
                                new IndexedNodeServices(new NodeServices(node, null), result.meta()),
                                0,
                                result.receivedAt());
                    }
                }
            }
        }
        return null;
    }

    private List<CheckServiceNode> instances() {
        return streamed != null
                ? streamed.instances().instances()
                : results.values().stream()
                        .flatMap(result -> instancesOf(result.value()).stream())
                        .toList();
    }

    private static List<CheckServiceNode> instancesOf(Object value) {
        return switch (value) {
            case IndexedCheckServiceNodes found -> Lists.orEmpty(found.nodes());
            case PreparedQueryExecuteResponse found -> Lists.orEmpty(found.nodes());
            default -> List.of();
        };
    }

    /** Returns the name of the service or of a prepared query's service, or an empty string. */
    private String service() {
        if (key.name() instanceof ViewKey view) {
            return view.service();
        }
        Result only = results.get(key.name());
        return only != null && only.value() instanceof PreparedQueryExecuteResponse query ? query.service() : "";
    }

    Name serviceName() {
        return Name.ofService(service(), key.name() instanceof ViewKey view && view.connect());
    }

    boolean isAffectedBy(WriteTarget target) {
        if (!key.origin().isEmpty()) {
            return false;
        }
        return key.name() instanceof NodeSpecificRequest lookup
                ? target.isNode(lookup.node())
                : target.affects(service(), target.isOnAny(summary().nodes()) ? instances() : List.of());
    }

    /** Returns whether the content has a higher index, and then distrusts it until it is read again. */
    boolean doubtIfNewerThan(long seen) {
        boolean isNewer = Math.max(index, viewIndex()) > seen;
        doubtedUntil = isNewer ? UNTIL_READ : doubtedUntil;
        return isNewer;
    }

    /** @param at the index of the write, or 0 if that is unknown */
    void noteWrite(long number, long at) {
        lastWrite = number;
        doubtedUntil = Math.max(doubtedUntil, at == 0 ? UNTIL_READ : at);
    }

    /** Returns whether the agent has seen or written something newer about the subject or one of its nodes. */
    boolean isOutdated(SeenIndexes seen) {
        long newest = 0;
        for (Name name : dependencies()) {
            newest = Math.max(newest, seen.indexOf(name));
        }
        required = Math.max(newest, required > currentThrough ? required : 0);
        return isDoubted() || required > Math.max(currentThrough, viewIndex());
    }

    /** Returns the services and nodes whose changes outdate this copy. Only the local datacenter's are tracked. */
    Set<Name> dependencies() {
        return key.origin().isEmpty() ? summary().dependencies() : Set.of();
    }

    private Summary summary() {
        if (summary == null) {
            List<CheckServiceNode> instances = instances();
            summary = new Summary(namesOf(instances), WriteTarget.nodesOf(instances));
        }
        return summary;
    }

    private Set<Name> namesOf(List<CheckServiceNode> instances) {
        Set<Name> names = new HashSet<>();
        names.add(key.name() instanceof NodeSpecificRequest lookup ? Name.ofNode(lookup.node()) : serviceName());
        for (CheckServiceNode instance : instances) {
            if (instance.node() != null) {
                names.add(Name.ofNode(instance.node().node()));
            }
            if (instance.service() != null) {
                names.add(Name.ofService(instance.service().service(), false));
            }
        }
        return names;
    }

    /** Returns the lookups that have no current result, and the budget for a refresh. */
    List<DnsRead<?, ?>> missing(SeenIndexes seen, long now) {
        boolean outdated = isOutdated(seen) || (witness != null && witness.needsRefresh());
        return lookups.entrySet().stream()
                .filter(entry -> outdated || (streamed == null && !results.containsKey(entry.getKey())))
                .filter(entry -> entry.getValue().budget().allowsRefresh(now))
                .<DnsRead<?, ?>>map(entry -> entry.getValue().read())
                .toList();
    }

    /** Describes a refresh that is sent now. Only a service's index shows whether a follower's result is new enough. */
    Sent refresh(long writes, boolean onLeader) {
        return new Sent(
                Math.max(required, currentThrough),
                writes,
                onLeader || isDoubted() || !(key.name() instanceof ViewKey));
    }

    long bytes() {
        long bytes = ENTRY_BYTES + (streamed == null ? 0 : streamed.bytes()) + (witness == null ? 0 : witness.bytes());
        for (Lookup lookup : lookups.values()) {
            bytes += lookup.bytes();
        }
        for (Result result : results.values()) {
            bytes += result.bytes();
        }
        return bytes;
    }
}
