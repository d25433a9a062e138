package dev.praetor.grpc.catalog;

import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.model.catalog.AccessLogsConfig;
import dev.praetor.model.catalog.AccessLogsConfigBuilder;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.TransparentProxyConfig;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.catalog.UpstreamBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Decodes the mesh proxy configuration that {@link ProxyWriter} writes. */
final class ProxyReader {

    private ProxyReader() {}

    static ConnectProxyConfig proxy(MessageReader in) {
        ConnectProxyConfigBuilder proxy = new ConnectProxyConfigBuilder();
        List<Upstream> upstreams = new ArrayList<>();
        List<EnvoyExtension> extensions = new ArrayList<>();
        in.fields(field -> {
            switch (field) {
                case 1 -> proxy.destinationServiceName(in.text());
                case 2 -> proxy.destinationServiceId(in.text());
                case 3 -> proxy.localServiceAddress(in.text());
                case 4 -> proxy.localServicePort((int) in.number());
                case 5 -> proxy.config(ProtoStructReader.struct(in.message()));
                case 6 -> upstreams.add(upstream(in.message()));
                case 7 -> proxy.meshGateway(meshGateway(in.message()));
                case 8 -> proxy.expose(expose(in.message()));
                case 9 -> proxy.mode(in.text());
                case 10 -> proxy.transparentProxy(transparent(in.message()));
                case 11 -> proxy.localServiceSocketPath(in.text());
                case 12 -> extensions.add(extension(in.message()));
                case 13 -> proxy.accessLogs(accessLogs(in.message()));
                default -> {}
            }
        });
        return proxy.upstreams(upstreams.isEmpty() ? null : upstreams)
                .envoyExtensions(extensions.isEmpty() ? null : extensions)
                .build();
    }

    private static Upstream upstream(MessageReader in) {
        UpstreamBuilder upstream = new UpstreamBuilder();
        in.fields(field -> {
            switch (field) {
                case 1 -> upstream.destinationType(in.text());
                case 2 -> upstream.destinationNamespace(in.text());
                case 3 -> upstream.destinationName(in.text());
                case 4 -> upstream.datacenter(in.text());
                case 5 -> upstream.localBindAddress(in.text());
                case 6 -> upstream.localBindPort((int) in.number());
                case 7 -> upstream.config(ProtoStructReader.struct(in.message()));
                case 8 -> upstream.meshGateway(meshGateway(in.message()));
                case 9 -> upstream.centrallyConfigured(in.flag());
                case 10 -> upstream.localBindSocketPath(in.text());
                case 11 -> upstream.localBindSocketMode(in.text());
                case 12 -> upstream.destinationPartition(in.text());
                case 13 -> upstream.destinationPeer(in.text());
                default -> {}
            }
        });
        return upstream.build();
    }

    private static MeshGatewayConfig meshGateway(MessageReader in) {
        String[] mode = {""};
        in.fields(_ -> mode[0] = in.text());
        return new MeshGatewayConfig(mode[0]);
    }

    private static ExposeConfig expose(MessageReader in) {
        boolean checks = false;
        List<ExposePath> paths = new ArrayList<>();
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> checks = in.flag();
                case 2 -> paths.add(path(in.message()));
                default -> {}
            }
        }
        return new ExposeConfig(checks, paths.isEmpty() ? null : paths);
    }

    private static ExposePath path(MessageReader in) {
        int listenerPort = 0;
        String path = "";
        int localPort = 0;
        String protocol = "";
        boolean fromCheck = false;
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> listenerPort = (int) in.number();
                case 2 -> path = in.text();
                case 3 -> localPort = (int) in.number();
                case 4 -> protocol = in.text();
                case 5 -> fromCheck = in.flag();
                default -> {}
            }
        }
        return new ExposePath(listenerPort, path, localPort, protocol, fromCheck);
    }

    private static TransparentProxyConfig transparent(MessageReader in) {
        int port = 0;
        boolean direct = false;
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> port = (int) in.number();
                case 2 -> direct = in.flag();
                default -> {}
            }
        }
        return new TransparentProxyConfig(port, direct);
    }

    private static EnvoyExtension extension(MessageReader in) {
        String name = "";
        boolean required = false;
        Map<String, Object> arguments = null;
        String consulVersion = "";
        String envoyVersion = "";
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> name = in.text();
                case 2 -> required = in.flag();
                case 3 -> arguments = ProtoStructReader.struct(in.message());
                case 4 -> consulVersion = in.text();
                case 5 -> envoyVersion = in.text();
                default -> {}
            }
        }
        return new EnvoyExtension(name, required, arguments, consulVersion, envoyVersion);
    }

    private static AccessLogsConfig accessLogs(MessageReader in) {
        AccessLogsConfigBuilder logs = new AccessLogsConfigBuilder();
        in.fields(field -> {
            switch (field) {
                case 1 -> logs.enabled(in.flag());
                case 2 -> logs.disableListenerLogs(in.flag());
                case 3 -> logs.type(in.text());
                case 4 -> logs.path(in.text());
                case 5 -> logs.jsonFormat(in.text());
                case 6 -> logs.textFormat(in.text());
                default -> {}
            }
        });
        return logs.build();
    }
}
