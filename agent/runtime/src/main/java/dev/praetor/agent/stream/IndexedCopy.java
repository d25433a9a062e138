package dev.praetor.agent.stream;

import dev.praetor.agent.stream.SeenIndexes.Name;
import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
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
 * never come from different times. Not thread-safe.
 */
final class IndexedCopy {

    /** The maximum number of different lookups of a service. */
    private static final int MAX_LOOKUPS = 256;

    private static final int ENTRY_BYTES = 320;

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
    private record Summary(List<Name> dependencies, int[] nodes) {}

    private final Subject key;
    private final LinkedHashMap<Object, Lookup> lookups = new LinkedHashMap<>();
    private final Map<Object, Result> results = new HashMap<>();
    private @Nullable Streamed streamed;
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

    /** Whether only a read can show what is current, because a write or a lower index has called that into question. */
    private boolean doubted;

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
        if (sent.writes() < lastWrite) {
            return true;
        }
        if (isService && at < index && through < currentThrough) {
            doubted = true;
            return true;
        }
        boolean replaces = at != index || !isService;
        if (replaces) {
            clear(at);
        }
        currentThrough = Math.max(currentThrough, through);
        // LocalReads makes a service lookup show the agent's writes. Other lookups may come from a follower without
        // them.
        doubted &= !isService && !sent.onLeader();
        Object identity = read.identity();
        Result previous = results.get(identity);
        long bytes =
                previous != null && hasSameInstances(previous.value(), value) ? previous.bytes() : HeapSize.of(value);
        results.put(identity, new Result(value, bytes, now));
        summary = null;
        return replaces || previous == null;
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
            clear(state.index());
            streamed = new Streamed(state.instanceSet(), bytes, now);
        }
    }

    private void clear(long at) {
        results.clear();
        streamed = null;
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
        return result;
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
        doubted |= index > seen;
        return index > seen;
    }

    void noteWrite(long number) {
        lastWrite = number;
        doubted = true;
    }

    /** Returns whether the agent has seen or written something newer about the subject or one of its nodes. */
    boolean isOutdated(SeenIndexes seen) {
        long newest = 0;
        for (Name name : dependencies()) {
            newest = Math.max(newest, seen.indexOf(name));
        }
        required = Math.max(newest, required > currentThrough ? required : 0);
        return doubted || required > currentThrough;
    }

    /** Returns the services and nodes whose changes outdate this copy. Only the local datacenter's are tracked. */
    List<Name> dependencies() {
        return key.origin().isEmpty() ? summary().dependencies() : List.of();
    }

    private Summary summary() {
        if (summary == null) {
            List<CheckServiceNode> instances = instances();
            summary = new Summary(namesOf(instances), WriteTarget.nodesOf(instances));
        }
        return summary;
    }

    private List<Name> namesOf(List<CheckServiceNode> instances) {
        Set<Name> names = new HashSet<>();
        names.add(
                key.name() instanceof NodeSpecificRequest lookup
                        ? Name.ofNode(lookup.node())
                        : Name.ofService(service(), key.name() instanceof ViewKey view && view.connect()));
        for (CheckServiceNode instance : instances) {
            if (instance.node() != null) {
                names.add(Name.ofNode(instance.node().node()));
            }
            if (instance.service() != null) {
                names.add(Name.ofService(instance.service().service(), false));
            }
        }
        return List.copyOf(names);
    }

    /** Returns the lookups that have no current result, and the budget for a refresh. */
    List<DnsRead<?, ?>> missing(SeenIndexes seen, long now) {
        boolean outdated = isOutdated(seen);
        return lookups.entrySet().stream()
                .filter(entry -> outdated || (streamed == null && !results.containsKey(entry.getKey())))
                .filter(entry -> entry.getValue().budget().allowsRefresh(now))
                .<DnsRead<?, ?>>map(entry -> entry.getValue().read())
                .toList();
    }

    /** Describes a refresh that is sent now. Only a service's index shows whether a follower's result is new enough. */
    Sent refresh(long writes, boolean onLeader) {
        return new Sent(
                Math.max(required, currentThrough), writes, onLeader || doubted || !(key.name() instanceof ViewKey));
    }

    long bytes() {
        long bytes = ENTRY_BYTES + (streamed == null ? 0 : streamed.bytes());
        for (Lookup lookup : lookups.values()) {
            bytes += lookup.bytes();
        }
        for (Result result : results.values()) {
            bytes += result.bytes();
        }
        return bytes;
    }
}
