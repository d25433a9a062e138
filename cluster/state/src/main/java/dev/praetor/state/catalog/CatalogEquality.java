package dev.praetor.state.catalog;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.table.Names;
import java.util.Objects;

/** Decides whether a catalog write changes a row. Raft indexes are ignored. */
public final class CatalogEquality {

    private static final RaftIndex NO_INDEX = new RaftIndex(0, 0);

    private CatalogEquality() {}

    /** As in Consul, a change in locality alone is ignored. */
    public static boolean same(Node left, Node right) {
        return left.id().equals(right.id())
                && Names.same(left.node(), right.node())
                && left.address().equals(right.address())
                && left.datacenter().equals(right.datacenter())
                && left.partition().equals(right.partition())
                && left.peerName().equals(right.peerName())
                && Objects.equals(left.taggedAddresses(), right.taggedAddresses())
                && Objects.equals(left.meta(), right.meta());
    }

    public static boolean same(NodeService left, NodeService right) {
        return content(left).equals(content(right));
    }

    /** Returns the fields to compare. As in Consul, a change in locality alone is ignored. */
    private static NodeService content(NodeService service) {
        return NodeServiceBuilder.from(service)
                .locality(null)
                .raftIndex(NO_INDEX)
                .build();
    }

    public static boolean same(HealthCheck left, HealthCheck right) {
        return Names.same(left.node(), right.node()) && content(left).equals(content(right));
    }

    private static HealthCheck content(HealthCheck check) {
        return HealthCheckBuilder.from(check).node("").raftIndex(NO_INDEX).build();
    }
}
