package dev.praetor.agent.stream;

import dev.praetor.agent.wan.WanTags;
import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeCodec;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceCodec;
import dev.praetor.model.catalog.ServicePort;
import dev.praetor.state.table.HeapSize;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A later state of a service, which shows which instances of an earlier result are unchanged. It comes from a view with
 * any token. The agent cannot derive a new result from it, because it knows neither a prepared query's filters nor what
 * another token may read. But it can leave out every instance that the view does not confirm.
 *
 * <p>DNS selects from a result by port name and IP version, and instances that agree in those form a <em>group</em>.
 * Leaving out a whole group would deny that a name exists, and leaving out most of one would overload the rest. So the
 * smallest group limits what a result may lose. Not thread-safe.
 */
final class Witness {

    /** A result is read again after one change for this many instances of its smallest group. */
    static final int INSTANCES_PER_CHANGE = 16;

    private enum AddressKind {
        IPV4,
        IPV6,
        HOST
    }

    private record Group(List<String> ports, AddressKind forIpv4, AddressKind forIpv6) {

        static Group of(CheckServiceNode instance) {
            Node node = Objects.requireNonNullElse(instance.node(), NodeCodec.ZERO);
            NodeService service = Objects.requireNonNullElse(instance.service(), NodeServiceCodec.ZERO);
            return new Group(
                    Lists.orEmpty(service.ports()).stream()
                            .map(ServicePort::name)
                            .toList(),
                    addressKind(node, service, WanTags.LAN_4),
                    addressKind(node, service, WanTags.LAN_6));
        }

        private static AddressKind addressKind(Node node, NodeService service, String tag) {
            String address = Stream.of(
                            WanTags.inService(service.taggedAddresses()).apply(tag),
                            service.address(),
                            WanTags.inNode(node.taggedAddresses()).apply(tag),
                            node.address())
                    .filter(candidate -> candidate != null && !candidate.isEmpty())
                    .findFirst()
                    .orElse("");
            if (address.contains(":")) {
                return AddressKind.IPV6;
            }
            return address.chars().anyMatch(Character::isLetter) ? AddressKind.HOST : AddressKind.IPV4;
        }
    }

    /** The part of an instance that a lookup may depend on. A check's output is not. */
    private record Version(String node, long nodeIndex, String id, long serviceIndex, Set<String> statuses) {

        static @Nullable Version of(CheckServiceNode instance) {
            Node node = instance.node();
            NodeService service = instance.service();
            return node == null || service == null
                    ? null
                    : new Version(
                            node.node(),
                            node.raftIndex().modifyIndex(),
                            service.id(),
                            service.raftIndex().modifyIndex(),
                            Lists.orEmpty(instance.checks()).stream()
                                    .map(check -> check.status() + " " + check.checkId())
                                    .collect(Collectors.toSet()));
        }
    }

    /** The unchanged instances of each lookup, which only an outage needs. */
    private final Map<Object, List<CheckServiceNode>> confirmed = new HashMap<>();

    private final long smallestGroup;
    private InstanceSet instances;
    private long index;
    private long bytes;

    /** Estimates how many instances have changed since the results were read. */
    private long changes;

    /** @param results the instances of each result that this witness is for */
    Witness(KnownInstances state, List<List<CheckServiceNode>> results) {
        List<CheckServiceNode> earlier = results.stream().flatMap(List::stream).toList();
        smallestGroup =
                results.stream().mapToLong(Witness::smallestGroupOf).min().orElse(0);
        instances = state.instanceSet();
        index = state.index();
        bytes = HeapSize.of(instances);
        changes = Math.max(1, earlier.size() - unchanged(earlier).size());
    }

    /** Takes a newer state, without looking at its unchanged instances. */
    void advance(KnownInstances state, long events) {
        int growth = state.instances().size() - instances.instances().size();
        changes += Math.max(events, Math.abs(growth));
        bytes += HeapSize.growth(instances, state.instanceSet());
        instances = state.instanceSet();
        index = state.index();
        confirmed.clear();
    }

    /** Returns the unchanged instances of a result, or none if a group may have lost more than half. */
    List<CheckServiceNode> confirmed(Object lookup, List<CheckServiceNode> earlier) {
        return confirmed.computeIfAbsent(lookup, _ -> {
            List<CheckServiceNode> kept = unchanged(earlier);
            return 2L * (earlier.size() - kept.size()) <= smallestGroupOf(earlier) ? kept : List.of();
        });
    }

    private static long smallestGroupOf(List<CheckServiceNode> result) {
        return result.stream().collect(Collectors.groupingBy(Group::of, Collectors.counting())).values().stream()
                .min(Long::compare)
                .orElse(0L);
    }

    private List<CheckServiceNode> unchanged(List<CheckServiceNode> earlier) {
        Set<@Nullable Version> current =
                instances.instances().stream().map(Version::of).collect(Collectors.toSet());
        current.remove(null);
        return earlier.stream()
                .filter(instance -> current.contains(Version.of(instance)))
                .toList();
    }

    long index() {
        return index;
    }

    long bytes() {
        return bytes;
    }

    boolean needsRefresh() {
        return changes * INSTANCES_PER_CHANGE >= smallestGroup;
    }
}
