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
            requireCertificateCurve(entry.tls().incoming(), entry.tls().outgoing());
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

    /** Before TLS 1.3, a client accepts only certificates on the curves that it offers. */
    private static void requireCertificateCurve(
            @Nullable MeshDirectionalTLSConfig incoming, @Nullable MeshDirectionalTLSConfig outgoing) {
        List<String> curves = outgoing == null ? null : outgoing.ecdhCurves();
        EntryValidation.require(
                curves == null || curves.contains("P-256") || allowsTls13(incoming) && allowsTls13(outgoing),
                "error in outgoing TLS configuration: ECDHCurves " + curves
                        + " lacks P-256, which mesh certificates need before TLS 1.3; add it, or raise TLSMaxVersion");
    }

    private static boolean allowsTls13(@Nullable MeshDirectionalTLSConfig tls) {
        return tls == null || List.of("", "TLS_AUTO", "TLSv1_3").contains(tls.tlsMaxVersion());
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
