package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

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
    static String error(String minVersion, String maxVersion, @Nullable List<String> suites) {
        for (String version : List.of(minVersion, maxVersion)) {
            if (!version.isEmpty() && !version.equals(ANY) && !VERSIONS.contains(version)) {
                return "no matching TLS version found for " + version + ", please specify one of [" + ANY + ", "
                        + String.join(", ", VERSIONS) + "]";
            }
        }
        if (VERSIONS.contains(minVersion)
                && VERSIONS.contains(maxVersion)
                && VERSIONS.indexOf(maxVersion) < VERSIONS.indexOf(minVersion)) {
            return "configuring max version " + maxVersion + " less than the configured min version " + minVersion
                    + " is invalid";
        }
        if (orEmpty(suites).isEmpty()) {
            return "";
        }
        if (minVersion.equals(VERSIONS.getLast())) {
            return "configuring CipherSuites is only applicable to connections negotiated with TLS 1.2 or earlier,"
                    + " TLSMinVersion is set to " + minVersion;
        }
        for (String suite : orEmpty(suites)) {
            if (!SUITES.contains(suite)) {
                return "no matching Envoy TLS cipher suite found for " + suite;
            }
        }
        return "";
    }

    static void require(String minVersion, String maxVersion, @Nullable List<String> suites) {
        String error = error(minVersion, maxVersion, suites);
        EntryValidation.require(error.isEmpty(), error);
    }
}
