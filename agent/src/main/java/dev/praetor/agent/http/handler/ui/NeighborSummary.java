package dev.praetor.agent.http.handler.ui;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An upstream or downstream of a service.
 *
 * @param source the origin of the link: {@code proxy-registration} or {@code default-allow}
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
        IntentionSummary intention) {

    static NeighborSummary of(String name, ServiceSummaryAccumulator sum, String source) {
        ServiceSummary summary = sum.summary(name);
        return new NeighborSummary(
                summary.kind(),
                name,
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
                IntentionSummary.ALLOWED);
    }
}
