package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An instance of a gateway's service. The node, service and checks are null if the service has no instances. */
@GoStruct("ServiceInfo")
public record ServiceInfo(
        @Nullable Node node,
        @Nullable NodeService service,
        @Nullable List<HealthCheck> checks,
        @Nullable GatewayService gatewayService) {}
