package dev.praetor.model.agentless;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a read of cluster-owned instances.
 *
 * @param instances null if {@code agentless.agent_api} is off
 */
@GoStruct("OwnedInstances")
public record OwnedInstances(
        @Nullable List<OwnedInstance> instances, @Inline QueryMeta meta) implements OrderedResponse {

    public List<OwnedInstance> instancesOrEmpty() {
        return instances == null ? List.of() : instances;
    }
}
