package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node with its services as a list.
 */
@GoStruct("NodeServiceList")
public record NodeServiceList(@Nullable Node node, @Nullable List<NodeService> services) {

    /**
     * Returns the services, or an empty list if the node lacks this name or full ID. Servers read an unknown
     * name as an ID prefix, so the response for {@code db1} can describe any node whose ID starts with {@code db}.
     */
    public List<NodeService> servicesOf(String nameOrId) {
        boolean isOther =
                node != null && !nameOrId.equalsIgnoreCase(node.node()) && !nameOrId.equalsIgnoreCase(node.id());
        return isOther || services == null ? List.of() : services;
    }
}
