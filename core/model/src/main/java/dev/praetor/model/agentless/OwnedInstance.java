package dev.praetor.model.agentless;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cluster-owned instance with the latest results of its checks. */
@GoStruct("OwnedInstance")
public record OwnedInstance(NodeService service, @Nullable List<HealthCheck> checks) {

    public List<HealthCheck> checksOrEmpty() {
        return checks == null ? List.of() : checks;
    }
}
