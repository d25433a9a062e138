package dev.praetor.envoy.input;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A server in the local datacenter.
 *
 * @param address the address of its server port
 * @param meta the metadata of its {@code consul} service, which includes its gRPC ports
 */
public record Server(String node, ServiceAddress address, Map<String, String> meta) {
    /** Reduces the instances of the {@code consul} service, and sorts them by node. */
    public static List<Server> of(List<CheckServiceNode> instances) {
        List<Server> servers = new ArrayList<>();
        for (CheckServiceNode instance : instances) {
            Node node = instance.node();
            NodeService service = instance.service();
            if (node != null && service != null) {
                String host = service.address().isEmpty() ? node.address() : service.address();
                servers.add(new Server(
                        node.node(),
                        new ServiceAddress(host, service.port()),
                        Objects.requireNonNullElse(service.meta(), Map.of())));
            }
        }
        servers.sort(Comparator.comparing(Server::node));
        return List.copyOf(servers);
    }
}
