package dev.praetor.model.config.rule;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.MeshDirectionalTLSConfig;
import dev.praetor.model.config.entry.MeshHTTPConfig;
import dev.praetor.model.config.entry.RequestNormalizationMeshConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rules for {@code mesh}. */
final class MeshRules {

    private static final List<String> ESCAPED_SLASH_ACTIONS = List.of(
            "IMPLEMENTATION_SPECIFIC_DEFAULT",
            "KEEP_UNCHANGED",
            "REJECT_REQUEST",
            "UNESCAPE_AND_REDIRECT",
            "UNESCAPE_AND_FORWARD");

    private static final List<String> UNDERSCORE_ACTIONS = List.of("ALLOW", "REJECT_REQUEST", "DROP_HEADER");

    private static final List<String> CURVES = List.of("X25519MLKEM768", "X25519", "P-256", "P-384", "P-521");

    private MeshRules() {}

    static MeshConfigEntry validate(MeshConfigEntry entry) {
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        if (entry.tls() != null) {
            requireTls("incoming", entry.tls().incoming());
            requireTls("outgoing", entry.tls().outgoing());
        }
        RequestNormalizationMeshConfig requests = requestNormalization(entry.http());
        if (requests != null) {
            requireOneOf(
                    ESCAPED_SLASH_ACTIONS, "PathWithEscapedSlashesAction", requests.pathWithEscapedSlashesAction());
            requireOneOf(UNDERSCORE_ACTIONS, "HeadersWithUnderscoresAction", requests.headersWithUnderscoresAction());
        }
        return entry;
    }

    private static void requireTls(String direction, @Nullable MeshDirectionalTLSConfig tls) {
        if (tls != null) {
            String error = TlsRules.error(tls.tlsMinVersion(), tls.tlsMaxVersion(), tls.cipherSuites());
            EntryValidation.require(error.isEmpty(), "error in " + direction + " TLS configuration: " + error);
            for (String curve : Lists.orEmpty(tls.ecdhCurves())) {
                EntryValidation.require(
                        CURVES.contains(curve),
                        "error in " + direction + " TLS configuration: unsupported ECDH curve " + GoQuote.quote(curve)
                                + ", please specify one of " + CURVES);
            }
        }
    }

    private static @Nullable RequestNormalizationMeshConfig requestNormalization(@Nullable MeshHTTPConfig http) {
        return http == null || http.incoming() == null ? null : http.incoming().requestNormalization();
    }

    private static void requireOneOf(List<String> actions, String field, String action) {
        EntryValidation.require(
                action.isEmpty() || actions.contains(action),
                "error in HTTP incoming request normalization configuration: no matching " + field + " value found for "
                        + action + ", please specify one of " + actions);
    }
}
