package dev.praetor.state.catalog;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceCodec;
import dev.praetor.state.table.RowCodec;

/** A row of the services table: a service and its node name, as registered. */
public record ServiceInstance(String node, NodeService service) {

    static final RowCodec<ServiceInstance> CODEC = RowCodec.of(
            (instance, out) -> {
                out.string(instance.node);
                NodeServiceCodec.INSTANCE.writeMsgpack(instance.service, out);
            },
            in -> new ServiceInstance(in.string(), NodeServiceCodec.INSTANCE.readMsgpack(in)));
}
