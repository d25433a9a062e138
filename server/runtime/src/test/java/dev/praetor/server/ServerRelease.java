package dev.praetor.server;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.route.CallObserver;
import java.util.List;

/**
 * What a release of the server supports, for tests of clusters with mixed versions.
 *
 * @param newestVersion the newest cluster version
 * @param extraModules modules in addition to the built-in ones
 */
public record ServerRelease(ClusterVersion newestVersion, List<ServerModule> extraModules) {

    public static final ServerRelease CURRENT = new ServerRelease(ClusterVersion.NEWEST, List.of());

    ServerExtensions extensions() {
        return new ServerExtensions(
                newestVersion,
                extraModules,
                _ -> CallObserver.NONE,
                true,
                null,
                ProxySettingsValidator.NONE,
                null,
                null,
                null);
    }
}
