package dev.praetor.agent.http.handler.ui;

import dev.praetor.model.catalog.GatewaySummary;
import dev.praetor.model.catalog.ServiceSummary;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A service behind a gateway. See {@link ServiceSummary} for the fields. */
@GoStruct("ServiceSummary")
record LinkedServiceSummary(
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
        boolean connectNative) {

    static LinkedServiceSummary of(ServiceSummary service, List<String> addresses) {
        return new LinkedServiceSummary(
                service.kind(),
                service.name(),
                service.datacenter(),
                service.tags(),
                service.nodes(),
                service.externalSources(),
                service.instanceCount(),
                service.checksPassing(),
                service.checksWarning(),
                service.checksCritical(),
                new GatewaySummary(0, addresses),
                service.transparentProxy(),
                service.connectNative());
    }
}
