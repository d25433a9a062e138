package dev.praetor.agent.http.handler.ui;

import dev.praetor.model.catalog.GatewaySummary;
import dev.praetor.model.catalog.ServiceSummary;
import dev.praetor.model.mesh.IntentionDecision;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An upstream or downstream of a service.
 *
 * @param source the origin of the link: one of the constants in {@link ServiceTopology}
 */
@GoStruct("ServiceTopologySummary")
record NeighborSummary(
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
        String source,
        IntentionDecision intention) {

    static NeighborSummary of(ServiceSummary summary, String source, IntentionDecision intention) {
        return new NeighborSummary(
                summary.kind(),
                summary.name(),
                summary.datacenter(),
                summary.tags(),
                summary.nodes(),
                summary.externalSources(),
                summary.instanceCount(),
                summary.checksPassing(),
                summary.checksWarning(),
                summary.checksCritical(),
                summary.gatewayConfig(),
                summary.transparentProxy(),
                summary.connectNative(),
                source,
                intention);
    }
}
