package dev.praetor.model.catalog;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Registers a node, optionally with a service and checks, in one log entry (http-api.md 2.3.1).
 *
 * @param id a UUID or empty; a node keeps the ID it was registered with
 * @param address not validated; required unless {@code skipNodeUpdate}
 * @param service null to register only the node
 * @param check an additional check besides {@code checks}
 * @param skipNodeUpdate leaves an existing node unchanged; an unknown node is created without an address
 * @param peerName rejected if a client sets it
 */
@GoStruct("RegisterRequest")
public record RegisterRequest(
        String datacenter,
        @GoType("types.NodeID") @Key("ID") String id,
        String node,
        String address,
        @Nullable Map<String, String> taggedAddresses,
        @Nullable Map<String, String> nodeMeta,
        @Nullable NodeService service,
        @Nullable HealthCheck check,
        @GoType("structs.HealthChecks") @Nullable List<HealthCheck> checks,
        @Nullable Locality locality,
        boolean skipNodeUpdate,
        String peerName,
        @Inline WriteRequest writeRequest,
        @Inline RaftIndex raftIndex)
        implements AddressedWrite {}
