package dev.praetor.state.gateway;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.GatewayService;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Lists the instances of the gateways of one kind in front of a service. An instance of an API gateway appears once for
 * each listener that routes to the service, with that listener's port.
 */
public record ListServiceGateways(String service, String kind) implements Query<List<CheckServiceNode>> {

    @Override
    public Indexed<List<CheckServiceNode>> run(StateSnapshot snapshot) {
        @Unsigned long index = GatewayLinks.index(snapshot);
        List<CheckServiceNode> instances = new ArrayList<>();
        for (String gateway : GatewayLinks.gatewaysOf(snapshot, service, kind)) {
            instances.addAll(
                    new ListCheckServiceNodes(gateway, false).run(snapshot).value());
            index = Math.max(index, Marks.index(snapshot, Scope.LOCAL, MarkKind.HEALTH, Names.lower(gateway)));
        }
        for (GatewayService link :
                kind.equals(ApiGatewayLinks.KIND) ? ApiGatewayLinks.to(snapshot, service) : List.<GatewayService>of()) {
            String gateway = link.gateway().name();
            new ListCheckServiceNodes(gateway, false)
                    .run(snapshot)
                    .value()
                    .forEach(instance -> instances.add(onPort(instance, link.port())));
            index = Math.max(index, Marks.index(snapshot, Scope.LOCAL, MarkKind.HEALTH, Names.lower(gateway)));
        }
        return snapshot.indexed(index, instances);
    }

    private static CheckServiceNode onPort(CheckServiceNode instance, int port) {
        NodeService service = Objects.requireNonNull(instance.service());
        Map<String, ServiceAddress> addresses = new TreeMap<>();
        if (service.taggedAddresses() != null) {
            service.taggedAddresses()
                    .forEach((name, tagged) -> addresses.put(name, new ServiceAddress(tagged.address(), port)));
        }
        return new CheckServiceNode(
                instance.node(),
                NodeServiceBuilder.from(service)
                        .port(port)
                        .ports(null)
                        .taggedAddresses(addresses)
                        .build(),
                instance.checks());
    }

    @Override
    public Interest interest() {
        return GatewayLinks.INTEREST;
    }

    @Override
    public Interest interestOf(List<CheckServiceNode> instances) {
        return GatewayLinks.interestWith(instances.stream().map(CheckServiceNode::service));
    }
}
