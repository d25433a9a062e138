package dev.praetor.agent.config;

import dev.praetor.agent.config.key.NodeKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Whether the agent reloads when its files change ({@code auto_reload_config}; config.md section 9).
 *
 * @param enabled default false
 * @param files the config files and directories, and the certificates and keys they refer to
 */
public record AutoReload(boolean enabled, List<Path> files) {

    static AutoReload of(Settings settings, ConfigSources sources, TlsConfig tls) {
        List<String> paths = new ArrayList<>(sources.paths());
        for (TlsConfig.Listener each : List.of(tls.internalRpc(), tls.https(), tls.grpc())) {
            paths.addAll(List.of(each.caFile(), each.caPath(), each.certificateFile(), each.keyFile()));
        }
        return new AutoReload(
                settings.get(NodeKeys.AUTO_RELOAD_CONFIG),
                paths.stream()
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .map(Path::of)
                        .toList());
    }
}
