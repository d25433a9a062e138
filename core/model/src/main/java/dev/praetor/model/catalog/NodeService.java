package dev.praetor.model.catalog;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.filter.NotFilterable;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonSkip;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A service instance on a node (http-api.md 3.3).
 *
 * @param kind empty for a typical service, otherwise {@code connect-proxy} or a gateway kind
 * @param id unique within the node; defaults to the service name
 * @param tags null is encoded as null, but {@code catalog} and {@code health} return an empty list instead
 * @param port not validated; 0 is omitted from JSON. Defaults to the default port of {@code ports}
 * @param ports the named ports; never empty
 * @param weights null means 1 for both passing and warning
 * @param peerName the peer it was imported from; empty for a local service
 */
@Filterable
@GoStruct(value = "NodeService", droppedKeys = "AI")
public record NodeService(
        @GoType("structs.ServiceKind") @OmitEmpty String kind,
        @Key("ID") String id,
        String service,
        @Nullable List<String> tags,
        String address,
        @OmitEmpty @Nullable Map<String, ServiceAddress> taggedAddresses,
        @Nullable Map<String, String> meta,
        @OmitEmpty int port,
        @Addition(json = true) @OmitEmpty @Nullable List<ServicePort> ports,
        @OmitEmpty String socketPath,
        @Nullable Weights weights,
        boolean enableTagOverride,
        @NotFilterable @OmitEmpty @Nullable Locality locality,
        ConnectProxyConfig proxy,
        ServiceConnect connect,
        @NotFilterable @JsonSkip boolean locallyRegisteredAsSidecar,
        String peerName,
        @Inline RaftIndex raftIndex) {

    public NodeService {
        ports = ServicePorts.normalize(ports);
        port = ServicePorts.portOrDefault(port, ports);
    }
}
