package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The instance and check counts of a service.
 *
 * @param kind the kind of its last instance
 * @param tags the distinct tags of all instances, sorted
 * @param nodes the distinct nodes with instances, sorted
 * @param externalSources the distinct external sources that registered instances
 * @param checksPassing counts a node check once, however many instances the node has
 * @param transparentProxy whether all of its proxies are transparent
 * @param connectedWithProxy whether it has a sidecar proxy
 * @param connectedWithGateway whether a gateway routes to it
 * @param instances an extension, present only on request; see {@link InstanceSummary#addTo}
 */
@GoStruct("ServiceListingSummary")
public record ServiceSummary(
        @OmitEmpty String kind,
        String name,
        String datacenter,
        @Nullable List<String> tags,
        @Nullable List<String> nodes,
        @Nullable List<String> externalSources,
        int instanceCount,
        int checksPassing,
        int checksWarning,
        int checksCritical,
        GatewaySummary gatewayConfig,
        boolean transparentProxy,
        boolean connectNative,
        @OmitEmpty String peerName,
        boolean connectedWithProxy,
        boolean connectedWithGateway,
        @OmitEmpty @Nullable List<InstanceSummary> instances) {}
