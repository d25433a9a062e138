package dev.praetor.grpc.catalog;

import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Locality;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.PeeringServiceMeta;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.request.RaftIndex;

/**
 * Encodes service instances with their nodes and checks. Like Consul, it writes some nested messages, such as the mesh
 * settings, even when they are empty, because clients assume they are present.
 */
public final class InstanceWriter {

    private InstanceWriter() {}

    /** Writes a {@code CheckServiceNode}. */
    public static void instance(MessageWriter out, CheckServiceNode instance) {
        out.message(1, instance.node(), InstanceWriter::node)
                .message(2, instance.service(), InstanceWriter::service)
                .messages(3, instance.checks(), InstanceWriter::check);
    }

    /** Writes the {@code CheckServiceNode} of a deregistered instance. Its node has only a name. */
    public static void goneInstance(MessageWriter out, CheckServiceNode instance) {
        out.message(
                        1,
                        instance.node(),
                        (node, gone) -> node.text(2, gone.node()).empty(7))
                .message(2, instance.service(), InstanceWriter::service);
    }

    private static void node(MessageWriter out, Node node) {
        out.text(1, node.id())
                .text(2, node.node())
                .text(3, node.address())
                .text(4, node.datacenter())
                .textMap(5, node.taggedAddresses())
                .textMap(6, node.meta())
                .message(7, node.raftIndex(), InstanceWriter::raftIndex)
                .text(8, node.partition())
                .text(9, node.peerName())
                .message(10, node.locality(), InstanceWriter::locality);
    }

    private static void service(MessageWriter out, NodeService service) {
        out.text(1, service.kind())
                .text(2, service.id())
                .text(3, service.service())
                .texts(4, service.tags())
                .text(5, service.address())
                .textMap(6, service.meta())
                .number(7, service.port())
                .message(8, service.weights(), InstanceWriter::weights)
                .flag(9, service.enableTagOverride())
                .message(11, service.proxy(), ProxyWriter::proxy)
                .message(12, service.connect(), InstanceWriter::connect)
                .flag(13, service.locallyRegisteredAsSidecar())
                .message(14, service.raftIndex(), InstanceWriter::raftIndex)
                .map(
                        15,
                        service.taggedAddresses(),
                        (entry, address) -> entry.message(
                                2,
                                address,
                                (value, each) -> value.text(1, each.address()).number(2, each.port())))
                .empty(16)
                .text(17, service.socketPath())
                .text(18, service.peerName())
                .message(19, service.locality(), InstanceWriter::locality);
    }

    private static void check(MessageWriter out, HealthCheck check) {
        out.text(1, check.node())
                .text(2, check.checkId())
                .text(3, check.name())
                .text(4, check.status())
                .text(5, check.notes())
                .text(6, check.output())
                .text(7, check.serviceId())
                .text(8, check.serviceName())
                .texts(9, check.serviceTags())
                .message(10, check.definition(), CheckDefinitionWriter::definition)
                .message(11, check.raftIndex(), InstanceWriter::raftIndex)
                .text(12, check.type())
                .empty(13)
                .number(14, check.exposedPort())
                .text(15, check.interval())
                .text(16, check.timeout())
                .text(17, check.peerName());
    }

    private static void raftIndex(MessageWriter out, RaftIndex index) {
        out.number(1, index.createIndex()).number(2, index.modifyIndex());
    }

    private static void locality(MessageWriter out, Locality locality) {
        out.text(1, locality.region()).text(2, locality.zone());
    }

    private static void weights(MessageWriter out, Weights weights) {
        out.number(1, weights.passing()).number(2, weights.warning());
    }

    private static void connect(MessageWriter out, ServiceConnect connect) {
        out.flag(1, connect.connectNative()).message(4, connect.peerMeta(), InstanceWriter::peerMeta);
    }

    private static void peerMeta(MessageWriter out, PeeringServiceMeta meta) {
        out.texts(1, meta.sni()).texts(2, meta.spiffeId()).text(3, meta.protocol());
    }
}
