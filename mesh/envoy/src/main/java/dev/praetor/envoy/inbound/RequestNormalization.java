package dev.praetor.envoy.inbound;

import dev.praetor.envoy.common.MeshEntry;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.MeshDirectionalHTTPConfig;
import dev.praetor.model.config.entry.MeshHTTPConfig;

/** How listeners normalize incoming requests before intentions or routes match them. */
public record RequestNormalization(
        boolean normalizePath, boolean mergeSlashes, String escapedSlashes, String underscores) {

    /** Reads the settings of the {@code mesh} config entry. */
    public static RequestNormalization read(Reader reader) {
        return MeshEntry.read(reader)
                .map(MeshConfigEntry::http)
                .map(MeshHTTPConfig::incoming)
                .map(MeshDirectionalHTTPConfig::requestNormalization)
                .map(config -> new RequestNormalization(
                        !config.insecureDisablePathNormalization(),
                        config.mergeSlashes(),
                        config.pathWithEscapedSlashesAction(),
                        config.headersWithUnderscoresAction()))
                .orElseGet(() -> new RequestNormalization(true, false, "", ""));
    }

    /** Adds the settings to an HTTP connection manager, which keeps its own where the mesh has none. */
    public Message applyTo(Message manager) {
        return manager.withIf(normalizePath, "normalize_path", true)
                .withIf(mergeSlashes, "merge_slashes", true)
                .withIf(!escapedSlashes.isEmpty(), "path_with_escaped_slashes_action", escapedSlashes)
                .withIf(
                        !underscores.isEmpty(),
                        "common_http_protocol_options.headers_with_underscores_action",
                        underscores);
    }
}
