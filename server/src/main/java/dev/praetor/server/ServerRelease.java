package dev.praetor.server;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.feature.Features;
import dev.praetor.server.module.Relay;
import dev.praetor.server.module.ServerModule;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a release of the server supports. Tests run other releases to cover clusters with mixed versions.
 *
 * @param features the gated features
 * @param extraModules modules in addition to the built-in ones
 * @param relay null unless the server migrates from Consul
 */
public record ServerRelease(
        Set<Feature> features,
        List<ServerModule> extraModules,
        @Nullable Relay relay) {

    public static final ServerRelease CURRENT = new ServerRelease(Features.SUPPORTED, List.of());

    public ServerRelease(Set<Feature> features, List<ServerModule> extraModules) {
        this(features, extraModules, null);
    }

    public ServerRelease {
        features = Set.copyOf(features);
        extraModules = List.copyOf(extraModules);
    }
}
