package dev.praetor.server.endpoint.coordinate;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.coordinate.DatacenterMap;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.members.ServerMember;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists the WAN coordinates of the servers in all datacenters. The list is empty without a WAN pool. */
public record CoordinateListDatacenters(Pools pools) implements ServiceMethod<Nothing, List<DatacenterMap>> {

    @Override
    public Reply<RpcResponse<List<DatacenterMap>>> call(Nothing request, Permissions permissions) {
        Pool wan = pools.wan();
        return Reply.of(Responses.unshared(wan == null ? List.of() : maps(wan)));
    }

    private static List<DatacenterMap> maps(Pool wan) {
        SortedMap<String, List<Coordinate>> byDatacenter = new TreeMap<>();
        for (Member member : wan.members()) {
            ServerMember server = ServerMember.of(member);
            if (server == null || server.status() == MemberStatus.LEFT) {
                continue;
            }
            List<Coordinate> serverCoordinates =
                    byDatacenter.computeIfAbsent(server.datacenter(), datacenter -> new ArrayList<>());
            Coord coordinate = wan.coordinate(member.name());
            if (coordinate != null) {
                serverCoordinates.add(new Coordinate(server.name(), "", "", coordinate));
            }
        }
        List<DatacenterMap> maps = new ArrayList<>();
        byDatacenter.forEach((datacenter, coordinates) -> maps.add(new DatacenterMap(datacenter, "wan", coordinates)));
        return maps;
    }
}
