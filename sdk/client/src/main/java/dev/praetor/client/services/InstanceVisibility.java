package dev.praetor.client.services;

import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.watch.Permission;
import dev.praetor.client.watch.Visibility;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An instance is visible only to a token that may read both its service and its node. */
record InstanceVisibility(String service) implements Visibility {
    @Override
    public Set<Permission> required(@Nullable AgentResponse previous, AgentResponse current) {
        Set<Permission> required = previous == null ? new HashSet<>() : nodes(previous);
        required.removeAll(nodes(current));
        if (required.isEmpty() && current.isEmpty()) {
            // The nodes of hidden instances are unknown.
            required.add(Permission.node(""));
        }
        if (!required.isEmpty()) {
            required.add(Permission.service(service));
        }
        return required;
    }

    private static Set<Permission> nodes(AgentResponse response) {
        Set<Permission> nodes = new HashSet<>();
        response.objects()
                .forEach(entry -> nodes.add(Permission.node(entry.object("Node").text("Node"))));
        return nodes;
    }
}
