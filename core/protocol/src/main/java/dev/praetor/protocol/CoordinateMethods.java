package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.coordinate.CoordinateUpdateRequestCodec;
import dev.praetor.model.coordinate.DatacenterMap;
import dev.praetor.model.coordinate.DatacenterMapCodec;
import dev.praetor.model.coordinate.IndexedCoordinates;
import dev.praetor.model.coordinate.IndexedCoordinatesCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** The {@code Coordinate.*} RPC methods (wire-rpc.md section 5). */
public final class CoordinateMethods {

    /** Updates a node's network coordinate. */
    public static final Method<CoordinateUpdateRequest, Nothing> UPDATE = new Method<>(
            "Coordinate.Update",
            PermissionRules.of(check(Resource.NODE, WRITE)),
            RateClass.WRITE,
            Routing.<CoordinateUpdateRequest>write().harmlessToRepeat(),
            CoordinateUpdateRequestCodec.INSTANCE,
            new NothingCodec());

    /** Lists the coordinates of the servers in all datacenters. */
    public static final Method<Nothing, List<DatacenterMap>> LIST_DATACENTERS = new Method<>(
            "Coordinate.ListDatacenters",
            PermissionRules.none(),
            RateClass.READ,
            Routing.<Nothing>open(request -> "").harmlessToRepeat(),
            new NothingCodec(),
            Codecs.list(DatacenterMapCodec.INSTANCE));

    /** Lists the coordinates of all nodes. */
    public static final Method<DCSpecificRequest, IndexedCoordinates> LIST_NODES = new Method<>(
            "Coordinate.ListNodes",
            PermissionRules.of(filter(Resource.NODE)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedCoordinatesCodec.INSTANCE);

    /** Returns a node's coordinates. */
    public static final Method<NodeSpecificRequest, IndexedCoordinates> NODE = new Method<>(
            "Coordinate.Node",
            PermissionRules.of(require(Resource.NODE, READ, NodeSpecificRequest::node)),
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedCoordinatesCodec.INSTANCE);

    private CoordinateMethods() {}
}
