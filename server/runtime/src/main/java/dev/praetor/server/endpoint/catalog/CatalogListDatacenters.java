package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.coordinate.Coordinates;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.members.ServerMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists the local datacenter and those with servers in the WAN pool that have not left. Sorted by median server
 * distance, then by name (semantics.md 7.6).
 *
 * @param datacenter the local datacenter
 */
public record CatalogListDatacenters(Pools pools, String datacenter)
        implements ServiceMethod<DatacentersRequest, List<String>> {

    @Override
    public Reply<RpcResponse<List<String>>> call(DatacentersRequest request, Permissions permissions) {
        return Reply.of(Responses.unshared(nearestFirst()));
    }

    /** Returns the datacenter names, nearest first. */
    public List<String> nearestFirst() {
        SortedMap<String, List<Double>> distances = new TreeMap<>();
        distances.put(datacenter, List.of(0.0));
        Pool wan = pools.wan();
        if (wan != null) {
            measure(wan, distances);
        }
        List<String> nearest = new ArrayList<>(distances.keySet());
        nearest.sort(Comparator.comparingDouble(name -> median(distances.getOrDefault(name, List.of()))));
        return nearest;
    }

    private void measure(Pool wan, SortedMap<String, List<Double>> distances) {
        Coord local = wan.coordinate();
        for (Member member : wan.members()) {
            ServerMember server = ServerMember.of(member);
            if (server != null
                    && server.status() != MemberStatus.LEFT
                    && !server.datacenter().equals(datacenter)) {
                distances
                        .computeIfAbsent(server.datacenter(), name -> new ArrayList<>())
                        .add(Coordinates.distance(local, wan.coordinate(member.name())));
            }
        }
    }

    private static double median(List<Double> distances) {
        if (distances.isEmpty()) {
            return Double.POSITIVE_INFINITY;
        }
        List<Double> sorted = distances.stream().sorted().toList();
        return sorted.get(sorted.size() / 2);
    }
}
