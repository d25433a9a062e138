package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoBase64;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import dev.praetor.model.config.intention.JSONWebKeySet;
import dev.praetor.model.config.intention.JWKSCluster;
import dev.praetor.model.config.intention.JWKSTLSCertTrustedCA;
import dev.praetor.model.config.intention.JWKSTLSCertificate;
import dev.praetor.model.config.intention.JWTLocation;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.config.intention.JWTProviderConfigEntryBuilder;
import dev.praetor.model.config.intention.LocalJWKS;
import dev.praetor.model.config.intention.RemoteJWKS;
import dev.praetor.model.config.intention.RetryPolicyBackOff;
import java.net.MalformedURLException;
import java.util.List;
import java.util.Set;

/** Rules for {@code jwt-provider}. */
final class ProviderRules {

    private static final int CLOCK_SKEW_SECONDS = 30;

    private static final Set<String> DISCOVERY_TYPES =
            Set.of("", "STATIC", "STRICT_DNS", "LOGICAL_DNS", "EDS", "ORIGINAL_DST");

    private ProviderRules() {}

    static JWTProviderConfigEntry validate(JWTProviderConfigEntry entry) {
        EntryValidation.require(!entry.name().isEmpty(), "Name is required");
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        JSONWebKeySet keys = entry.jsonWebKeySet();
        if (keys == null) {
            throw new EntryException("JSONWebKeySet is required");
        }
        EntryValidation.require(
                EntryValidation.count(keys.local() != null, keys.remote() != null) == 1,
                "must specify exactly one of Local or Remote JSON Web key set");
        if (keys.local() != null) {
            require(keys.local());
        }
        if (keys.remote() != null) {
            require(keys.remote());
        }
        List<String> errors = orEmpty(entry.locations()).stream()
                .map(ProviderRules::error)
                .filter(error -> !error.isEmpty())
                .toList();
        EntryValidation.requireNoErrors(errors);
        EntryValidation.require(
                entry.forwarding() == null || !entry.forwarding().headerName().isEmpty(),
                "Header name required for forwarding config");
        return entry.clockSkewSeconds() == 0
                ? JWTProviderConfigEntryBuilder.from(entry)
                        .clockSkewSeconds(CLOCK_SKEW_SECONDS)
                        .build()
                : entry;
    }

    private static void require(LocalJWKS keys) {
        EntryValidation.require(
                EntryValidation.count(!keys.jwks().isEmpty(), !keys.filename().isEmpty()) == 1,
                "must specify exactly one of String or filename for local keyset");
        EntryValidation.require(
                GoBase64.decode(keys.jwks()).error().isEmpty(), "JWKS must be valid base64 encoded string");
    }

    private static void require(RemoteJWKS keys) {
        String uri = keys.uri();
        EntryValidation.require(!uri.isEmpty(), "Remote JWKS URI is required");
        EntryValidation.require(
                isUri(uri),
                "Remote JWKS URI is invalid: parse " + GoQuote.quote(uri) + ": invalid URI for request, uri: " + uri);
        RetryPolicyBackOff backoff =
                keys.retryPolicy() == null ? null : keys.retryPolicy().retryPolicyBackOff();
        EntryValidation.require(
                backoff == null
                        || backoff.maxInterval().isZero()
                        || backoff.baseInterval().compareTo(backoff.maxInterval()) <= 0,
                "retry policy backoff's MaxInterval should be greater or equal to BaseInterval");
        if (keys.jwksCluster() != null) {
            require(keys.jwksCluster());
        }
    }

    /** Returns whether the string is an absolute URI or an absolute path. */
    private static boolean isUri(String text) {
        try {
            return text.startsWith("/")
                    || text.equals("*")
                    || !Url.parse(text).scheme().isEmpty();
        } catch (MalformedURLException malformed) {
            return false;
        }
    }

    private static void require(JWKSCluster cluster) {
        EntryValidation.require(
                DISCOVERY_TYPES.contains(cluster.discoveryType()),
                "unsupported jwks cluster discovery type: " + GoQuote.quote(cluster.discoveryType()));
        JWKSTLSCertificate tls = cluster.tlsCertificates();
        if (tls == null) {
            return;
        }
        JWKSTLSCertTrustedCA trustedCa = tls.trustedCa();
        EntryValidation.require(
                EntryValidation.count(tls.caCertificateProviderInstance() != null, trustedCa != null) == 1,
                "must specify exactly one of: CaCertificateProviderInstance or TrustedCA for JKWS' TLSCertificates");
        if (trustedCa != null) {
            int sources = EntryValidation.count(
                    !trustedCa.filename().isEmpty(),
                    !trustedCa.environmentVariable().isEmpty(),
                    !trustedCa.inlineString().isEmpty(),
                    trustedCa.inlineBytes() != null && trustedCa.inlineBytes().array().length > 0);
            EntryValidation.require(
                    sources == 1,
                    "must specify exactly one of: Filename, EnvironmentVariable, InlineString or InlineBytes"
                            + " for JWKS' TrustedCA");
        }
    }

    private static String error(JWTLocation location) {
        if (EntryValidation.count(location.header() != null, location.queryParam() != null, location.cookie() != null)
                != 1) {
            return "must set exactly one of: JWT location header, query param or cookie";
        }
        if (location.header() != null && location.header().name().isEmpty()) {
            return "JWT location header name must be specified";
        }
        if (location.cookie() != null && location.cookie().name().isEmpty()) {
            return "JWT location cookie name must be specified";
        }
        return location.queryParam() != null && location.queryParam().name().isEmpty()
                ? "JWT location query param name must be specified"
                : "";
    }
}
