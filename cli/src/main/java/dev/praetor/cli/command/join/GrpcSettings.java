package dev.praetor.cli.command.join;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.NetworkKeys;
import dev.praetor.base.go.GoAddress;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings that open gRPC to sidecars and peers, without those that the configuration already has.
 *
 * @param ports entries for the {@code ports} block
 * @param addresses entries for the {@code addresses} block
 */
record GrpcSettings(Map<String, Object> ports, Map<String, Object> addresses) {

    private static final long GRPC_PORT = 8502;
    private static final long GRPC_TLS_PORT = 8503;

    /** @param plaintext whether to open the port for sidecars */
    static GrpcSettings missingFrom(RuntimeConfig config, boolean plaintext) {
        Settings settings = config.settings();
        NetworkConfig network = config.network();
        Map<String, Object> ports = new TreeMap<>();
        if (plaintext && !settings.has(NetworkKeys.GRPC_PORT) && !uses(network.ports(), GRPC_PORT)) {
            ports.put("grpc", GRPC_PORT);
            if (config.node().server() && !settings.has(NetworkKeys.GRPC_TLS_PORT)) {
                // Beside a plaintext port, the TLS port stays explicit.
                ports.put("grpc_tls", (long) network.ports().grpcTls());
            }
        }
        if ((plaintext || hasOnlyDefaultHttps(network.ports())) && lacksTlsPort(config)) {
            // Nomad over HTTPS places sidecars only where this port is open. It listens on client_addr.
            ports.put("grpc_tls", GRPC_TLS_PORT);
        }
        if (!config.node().server()
                || network.grpcTls().isEmpty()
                || settings.has(NetworkKeys.ADDRESSES_GRPC_TLS)
                || network.isReachable(network.grpcTls())) {
            return new GrpcSettings(ports, Map.of());
        }
        // Uses the settings as written, because they may be templates.
        String addresses = GoAddress.of(network.bind()).isAnyLocalAddress()
                ? network.bind()
                : settings.get(NetworkKeys.CLIENT_ADDR) + " " + settings.get(NetworkKeys.BIND_ADDR);
        return new GrpcSettings(ports, Map.of("grpc_tls", addresses));
    }

    /** A server has the port by default. An operator who has moved or closed the plaintext port decides on both. */
    private static boolean lacksTlsPort(RuntimeConfig config) {
        return !config.node().server()
                && !config.settings().has(NetworkKeys.GRPC_PORT)
                && !config.settings().has(NetworkKeys.GRPC_TLS_PORT)
                && !uses(config.network().ports(), GRPC_TLS_PORT);
    }

    private static boolean hasOnlyDefaultHttps(NetworkConfig.Ports ports) {
        return ports.http() < 0 && ports.https() == ClusterSettings.HTTPS_PORT;
    }

    private static boolean uses(NetworkConfig.Ports ports, long port) {
        return ports.http() == port || ports.https() == port || ports.grpcTls() == port;
    }

    /** An agent whose HTTP listener was moved or closed may share its machine with others, or forbid plaintext. */
    static boolean hasDefaultHttp(RuntimeConfig config) {
        NetworkConfig network = config.network();
        return network.ports().http() == NetworkKeys.HTTP_PORT.defaultValue()
                && network.http().containsAll(network.client());
    }
}
