package dev.praetor.server;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.server.endpoint.config.ImpactAnalyzer;
import dev.praetor.server.endpoint.migration.MigrationControl;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.server.module.Relay;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.peering.PeerStreams;
import dev.praetor.server.route.CallObserver;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the enclosing agent, or a test, adds to a server. The server reads it while it starts, and does not keep it.
 *
 * @param newestVersion the newest cluster version that the server supports; tests pass another to act as an older release
 * @param modules modules in addition to the built-in ones
 * @param callObserver creates the observer that measures all RPCs
 * @param peeringEnabled the setting {@code peering.enabled}
 * @param peerStreams the transport for peering; null to run no streams
 * @param proxySettings validates the settings that become Envoy configuration
 * @param proxyImpact predicts the effect of a dry run on proxies; null to predict nothing
 * @param relay null unless the server migrates from Consul
 * @param migration serves the migration methods; null unless the server migrates from Consul
 */
public record ServerExtensions(
        ClusterVersion newestVersion,
        List<ServerModule> modules,
        Function<Consensus, CallObserver> callObserver,
        boolean peeringEnabled,
        PeerStreams.@Nullable Factory peerStreams,
        ProxySettingsValidator proxySettings,
        @Nullable ImpactAnalyzer proxyImpact,
        @Nullable Relay relay,
        @Nullable MigrationControl migration) {

    /** For a server without an agent. */
    public static final ServerExtensions NONE = new ServerExtensions(
            ClusterVersion.NEWEST,
            List.of(),
            _ -> CallObserver.NONE,
            true,
            null,
            ProxySettingsValidator.NONE,
            null,
            null,
            null);

    /** Returns a copy for a server that migrates from Consul. The added modules must include the relay. */
    public ServerExtensions migrating(Relay standby, @Nullable MigrationControl control, List<ServerModule> added) {
        List<ServerModule> all = Stream.concat(modules.stream(), added.stream()).toList();
        return new ServerExtensions(
                newestVersion,
                all,
                callObserver,
                peeringEnabled,
                peerStreams,
                proxySettings,
                proxyImpact,
                standby,
                control);
    }
}
