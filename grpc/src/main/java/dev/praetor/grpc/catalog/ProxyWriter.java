package dev.praetor.grpc.catalog;

import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.model.catalog.AccessLogsConfig;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.Upstream;

/** Encodes the mesh proxy configuration of an instance. */
final class ProxyWriter {

    private ProxyWriter() {}

    static void proxy(MessageWriter out, ConnectProxyConfig proxy) {
        out.text(1, proxy.destinationServiceName())
                .text(2, proxy.destinationServiceId())
                .text(3, proxy.localServiceAddress())
                .number(4, proxy.localServicePort())
                .message(5, proxy.config(), ProtoStructWriter::struct)
                .messages(6, proxy.upstreams(), ProxyWriter::upstream)
                .message(7, proxy.meshGateway(), ProxyWriter::meshGateway)
                .message(8, proxy.expose(), ProxyWriter::expose)
                .text(9, proxy.mode())
                .message(
                        10,
                        proxy.transparentProxy(),
                        (part, transparent) -> part.number(1, transparent.outboundListenerPort())
                                .flag(2, transparent.dialedDirectly()))
                .text(11, proxy.localServiceSocketPath())
                .messages(12, proxy.envoyExtensions(), ProxyWriter::extension)
                .message(13, proxy.accessLogs(), ProxyWriter::accessLogs);
    }

    private static void upstream(MessageWriter out, Upstream upstream) {
        out.text(1, upstream.destinationType())
                .text(2, upstream.destinationNamespace())
                .text(3, upstream.destinationName())
                .text(4, upstream.datacenter())
                .text(5, upstream.localBindAddress())
                .number(6, upstream.localBindPort())
                .message(7, upstream.config(), ProtoStructWriter::struct)
                .message(8, upstream.meshGateway(), ProxyWriter::meshGateway)
                .flag(9, upstream.centrallyConfigured())
                .text(10, upstream.localBindSocketPath())
                .text(11, upstream.localBindSocketMode())
                .text(12, upstream.destinationPartition())
                .text(13, upstream.destinationPeer());
    }

    private static void meshGateway(MessageWriter out, MeshGatewayConfig gateway) {
        out.text(1, gateway.mode());
    }

    private static void expose(MessageWriter out, ExposeConfig expose) {
        out.flag(1, expose.checks()).messages(2, expose.paths(), ProxyWriter::path);
    }

    private static void path(MessageWriter out, ExposePath path) {
        out.number(1, path.listenerPort())
                .text(2, path.path())
                .number(3, path.localPathPort())
                .text(4, path.protocol())
                .flag(5, path.parsedFromCheck());
    }

    private static void extension(MessageWriter out, EnvoyExtension extension) {
        out.text(1, extension.name())
                .flag(2, extension.required())
                .message(3, extension.arguments(), ProtoStructWriter::struct)
                .text(4, extension.consulVersion())
                .text(5, extension.envoyVersion());
    }

    private static void accessLogs(MessageWriter out, AccessLogsConfig logs) {
        out.flag(1, logs.enabled())
                .flag(2, logs.disableListenerLogs())
                .text(3, logs.type())
                .text(4, logs.path())
                .text(5, logs.jsonFormat())
                .text(6, logs.textFormat());
    }
}
