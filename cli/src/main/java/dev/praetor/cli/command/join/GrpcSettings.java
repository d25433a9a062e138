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

    /** @param plaintext whether to open the port for sidecars */
    static GrpcSettings missingFrom(RuntimeConfig config, boolean plaintext) {
        Settings settings = config.settings();
        NetworkConfig network = config.network();
        Map<String, Object> ports = new TreeMap<>();
        if (plaintext && !settings.has(NetworkKeys.GRPC_PORT) && !usesGrpcPort(network.ports())) {
            ports.put("grpc", GRPC_PORT);
            if (config.node().server() && !settings.has(NetworkKeys.GRPC_TLS_PORT)) {
                // Earlier releases reject ports.grpc without it.
                ports.put("grpc_tls", (long) network.ports().grpcTls());
            }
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

    private static boolean usesGrpcPort(NetworkConfig.Ports ports) {
        return ports.http() == GRPC_PORT || ports.https() == GRPC_PORT || ports.grpcTls() == GRPC_PORT;
    }

    /** An agent whose HTTP listener was moved or closed may share its machine with others, or forbid plaintext. */
    static boolean hasDefaultHttp(RuntimeConfig config) {
        NetworkConfig network = config.network();
        return network.ports().http() == NetworkKeys.HTTP_PORT.defaultValue()
                && network.http().containsAll(network.client());
    }
}
