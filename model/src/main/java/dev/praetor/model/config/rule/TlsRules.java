package dev.praetor.model.config.rule;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for versions and cipher suites of TLS. */
final class TlsRules {

    private static final String ANY = "TLS_AUTO";

    /** From the oldest to the newest. */
    private static final List<String> VERSIONS = List.of("TLSv1_0", "TLSv1_1", "TLSv1_2", "TLSv1_3");

    private static final Set<String> SUITES = Set.of(
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_RSA_WITH_AES_128_CBC_SHA",
            "TLS_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_RSA_WITH_AES_256_CBC_SHA",
            "TLS_RSA_WITH_AES_256_GCM_SHA384");

    private TlsRules() {}

    /** Returns the first error, or an empty string. */
    static String error(String lowest, String highest, @Nullable List<String> suites) {
        for (String version : List.of(lowest, highest)) {
            if (!version.isEmpty() && !version.equals(ANY) && !VERSIONS.contains(version)) {
                return "no matching TLS version found for " + version + ", please specify one of [" + ANY + ", "
                        + String.join(", ", VERSIONS) + "]";
            }
        }
        if (VERSIONS.contains(lowest)
                && VERSIONS.contains(highest)
                && VERSIONS.indexOf(highest) < VERSIONS.indexOf(lowest)) {
            return "configuring max version " + highest + " less than the configured min version " + lowest
                    + " is invalid";
        }
        if (EntryValidation.list(suites).isEmpty()) {
            return "";
        }
        if (lowest.equals(VERSIONS.getLast())) {
            return "configuring CipherSuites is only applicable to connections negotiated with TLS 1.2 or earlier,"
                    + " TLSMinVersion is set to " + lowest;
        }
        for (String suite : EntryValidation.list(suites)) {
            if (!SUITES.contains(suite)) {
                return "no matching Envoy TLS cipher suite found for " + suite;
            }
        }
        return "";
    }

    static void require(String lowest, String highest, @Nullable List<String> suites) {
        String error = error(lowest, highest, suites);
        EntryValidation.require(error.isEmpty(), error);
    }
}
