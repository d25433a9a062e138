package dev.praetor.envoy.rbac;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.model.config.intention.JWKSTLSCertTrustedCA;
import dev.praetor.model.config.intention.JWKSTLSCertificate;
import dev.praetor.model.config.intention.JWTLocation;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.config.intention.RemoteJWKS;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Finds the settings of a JWT provider for which Envoy would reject a whole listener. */
public final class JwtProviderCheck {

    private static final Pattern HOST_NAME = Pattern.compile("[\\w.-]+");
    /** A space or control character, or a character that the user info or host may not have. */
    private static final Pattern UNESCAPED = Pattern.compile("[ \\p{Cntrl}]|^[^/]*+//[^/?#]*[\"<>\\\\^`{|}]");

    private static final Pattern PEM = Pattern.compile("-----BEGIN [A-Z0-9 ]*CERTIFICATE-----");

    private JwtProviderCheck() {}

    /**
     * Checks a provider.
     *
     * @throws UnavailableException if no proxy could use the provider
     */
    public static void check(JWTProviderConfigEntry provider) {
        forEachSetting(provider, (_, check) -> check.run());
    }

    /** Passes the value of each setting with its check, which may throw an {@link UnavailableException}. */
    public static void forEachSetting(JWTProviderConfigEntry provider, BiConsumer<Object, Runnable> action) {
        BiConsumer<String, String> header = (field, text) -> action.accept(text, () -> requireHeaderText(field, text));
        for (JWTLocation location : Lists.orEmpty(provider.locations())) {
            if (location.header() != null) {
                header.accept("Locations.Header.Name", location.header().name());
                header.accept("Locations.Header.ValuePrefix", location.header().valuePrefix());
            }
        }
        if (provider.forwarding() != null) {
            header.accept("Forwarding.HeaderName", provider.forwarding().headerName());
        }
        RemoteJWKS remote = provider.jsonWebKeySet() == null
                ? null
                : provider.jsonWebKeySet().remote();
        if (remote != null) {
            action.accept(remote.uri(), () -> server(remote));
            action.accept(trustedPem(remote), () -> requireCa(remote));
        }
    }

    /** Returns the host and any port of the key server. */
    static Authority server(RemoteJWKS remote) {
        Authority server = Authority.ofUrl("JSONWebKeySet.Remote.URI", remote.uri());
        if (!HOST_NAME.matcher(server.host()).matches() && !server.host().contains(":")) {
            throw UnavailableException.failed(
                    "invalid JSONWebKeySet.Remote.URI: " + GoQuote.quote(server.host()) + " is not a host name");
        }
        if (UNESCAPED.matcher(remote.uri()).find()) {
            throw UnavailableException.failed(
                    "invalid JSONWebKeySet.Remote.URI: percent-encode spaces and special characters");
        }
        return server;
    }

    static boolean usesTls(RemoteJWKS remote) {
        return remote.uri().regionMatches(true, 0, "https:", 0, "https:".length());
    }

    /** Returns the inline certificates. JSON clients send bytes in Base64, and the entry stores that text. */
    static String inlinePem(JWKSTLSCertTrustedCA ca) {
        if (ca.inlineBytes() == null || ca.inlineBytes().isEmpty()) {
            return ca.inlineString();
        }
        byte[] bytes = ca.inlineBytes().array();
        try {
            return new String(Base64.getDecoder().decode(bytes), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    private static String trustedPem(RemoteJWKS remote) {
        JWKSTLSCertificate tls =
                remote.jwksCluster() == null ? null : remote.jwksCluster().tlsCertificates();
        return tls == null || tls.trustedCa() == null ? "" : inlinePem(tls.trustedCa());
    }

    private static void requireCa(RemoteJWKS remote) {
        String pem = trustedPem(remote);
        if (usesTls(remote) && !pem.isEmpty() && !PEM.matcher(pem).find()) {
            throw UnavailableException.failed("invalid TrustedCA: expected PEM-encoded certificates");
        }
    }

    private static void requireHeaderText(String field, String text) {
        if (!EnvoyRanges.isHeaderText(text)) {
            throw UnavailableException.failed(
                    field + " " + GoQuote.quote(text) + " has a line break or a null character");
        }
    }
}
