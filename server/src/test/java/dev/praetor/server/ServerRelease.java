package dev.praetor.server;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.feature.Features;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.route.CallObserver;
import java.util.List;
import java.util.Set;

/**
 * What a release of the server supports, for tests of clusters with mixed versions.
 *
 * @param features the gated features
 * @param extraModules modules in addition to the built-in ones
 */
public record ServerRelease(Set<Feature> features, List<ServerModule> extraModules) {

    public static final ServerRelease CURRENT = new ServerRelease(Features.SUPPORTED, List.of());

    ServerExtensions extensions() {
        return new ServerExtensions(
                features,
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
