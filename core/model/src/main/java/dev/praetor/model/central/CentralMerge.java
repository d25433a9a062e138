package dev.praetor.model.central;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.catalog.ServiceNodeBuilder;
import dev.praetor.model.config.EntryLookup;
import java.util.List;

/** Merges the central configuration into the proxies and gateways of one type of catalog result. */
@FunctionalInterface
public interface CentralMerge<T> {

    CentralMerge<List<ServiceNode>> SERVICE_NODES = (entries, instances) ->
            instances.stream().map(instance -> merge(entries, instance)).toList();

    CentralMerge<List<CheckServiceNode>> CHECK_SERVICE_NODES = (entries, instances) ->
            instances.stream().map(instance -> merge(entries, instance)).toList();

    CentralMerge<InstanceSet> INSTANCE_SET =
            (entries, set) -> set.with(CHECK_SERVICE_NODES.apply(entries, set.instances()));

    CentralMerge<NodeServiceList> NODE_SERVICES = (entries, list) -> list.services() == null
            ? list
            : new NodeServiceList(
                    list.node(),
                    list.services().stream()
                            .map(service -> CentralConfig.apply(entries, service))
                            .toList());

    T apply(EntryLookup entries, T result);

    private static CheckServiceNode merge(EntryLookup entries, CheckServiceNode instance) {
        NodeService service = instance.service();
        return service == null || !CentralConfig.appliesTo(service.kind())
                ? instance
                : new CheckServiceNode(instance.node(), CentralConfig.apply(entries, service), instance.checks());
    }

    private static ServiceNode merge(EntryLookup entries, ServiceNode instance) {
        if (!CentralConfig.appliesTo(instance.serviceKind())) {
            return instance;
        }
        NodeService service = new NodeServiceBuilder()
                .kind(instance.serviceKind())
                .service(instance.serviceName())
                .proxy(instance.serviceProxy())
                .build();
        return ServiceNodeBuilder.from(instance)
                .serviceProxy(CentralConfig.apply(entries, service).proxy())
                .build();
    }
}
