package dev.praetor.agent.http.handler.agent;

import dev.praetor.base.go.GoHash;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServicePort;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Computes the content hash used for hash-based blocking queries (http-api.md 3.3). It equals Consul's hash of the same
 * content, so clients see no change when they migrate. The datacenter and locality are not hashed. Only the proxy
 * configuration is hashed differently, from its JSON.
 */
final class ServiceHash {

    private ServiceHash() {}

    /** Returns the hash in hexadecimal, without leading zeros. */
    static String of(AgentService service) {
        Map<String, ServiceAddress> tagged = service.taggedAddresses();
        AgentProxy proxy = service.proxy();
        AgentConnect connect = service.connect();
        GoHash.Struct fields = GoHash.struct("AgentService")
                .field("Kind", GoHash.string(service.kind()))
                .field("ID", GoHash.string(service.id()))
                .field("Service", GoHash.string(service.service()))
                .field("Tags", GoHash.list(service.tags(), GoHash::string))
                .field("Meta", GoHash.map(service.meta(), GoHash::string))
                .field("Port", GoHash.number(service.port()))
                .field("Address", GoHash.string(service.address()))
                .field("SocketPath", GoHash.string(service.socketPath()))
                .field("TaggedAddresses", GoHash.map(tagged == null ? Map.of() : tagged, ServiceHash::address))
                .field(
                        "Weights",
                        GoHash.struct("AgentWeights")
                                .field(
                                        "Passing",
                                        GoHash.number(service.weights().passing()))
                                .field(
                                        "Warning",
                                        GoHash.number(service.weights().warning()))
                                .hash())
                .field("EnableTagOverride", GoHash.bool(service.enableTagOverride()))
                .field("CreateIndex", GoHash.number(0))
                .field("ModifyIndex", GoHash.number(0))
                .field("ContentHash", GoHash.string(""))
                .field("Proxy", proxy == null ? GoHash.nil() : proxy(proxy))
                .field("Connect", connect == null ? GoHash.nil() : connect(connect))
                .field("PeerName", GoHash.string(service.peerName()));
        List<ServicePort> ports = service.ports();
        if (ports != null) {
            fields = fields.field("Ports", GoHash.list(ports, ServiceHash::port));
        }
        return Long.toHexString(fields.hash());
    }

    private static long port(ServicePort port) {
        return GoHash.struct("ServicePort")
                .field("Name", GoHash.string(port.name()))
                .field("Port", GoHash.number(port.port()))
                .field("Default", GoHash.bool(port.isDefault()))
                .hash();
    }

    private static long address(ServiceAddress address) {
        return GoHash.struct("ServiceAddress")
                .field("Address", GoHash.string(address.address()))
                .field("Port", GoHash.number(address.port()))
                .hash();
    }

    private static long connect(AgentConnect connect) {
        return GoHash.struct("AgentServiceConnect")
                .field("Native", GoHash.bool(connect.connectNative()))
                .field("SidecarService", GoHash.nil())
                .hash();
    }

    private static long proxy(AgentProxy proxy) {
        return GoHash.string(new String(JsonWriter.encode(proxy, AgentProxyCodec.INSTANCE), StandardCharsets.UTF_8));
    }
}
