package dev.praetor.envoy.common;

import dev.praetor.base.Lists;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.entry.MeshDirectionalTLSConfig;
import dev.praetor.model.config.entry.MeshTLSConfig;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The TLS versions, cipher suites and curves of the {@code mesh} config entry, with their defaults.
 *
 * <p>Every mesh connection has {@code Outgoing} on one end and {@code Incoming} on the other, so the two are valid only
 * together. Where Envoy's default for an unset field would make every handshake fail, the field follows the other side.
 * A side never gets a version, suite or curve that its own settings exclude.
 */
public final class TlsLimits {

    private static final String TLS_1_2 = "TLSv1_2";
    private static final String TLS_1_3 = "TLSv1_3";
    private static final String POST_QUANTUM = "X25519MLKEM768";
    private static final MeshDirectionalTLSConfig UNSET = new MeshDirectionalTLSConfig("", "", null, null);

    /** Before TLS 1.3, a client accepts only certificates on the curves that it offers. */
    private static final String CERTIFICATE_CURVE = "P-256";

    private static final List<String> ENVOY_CURVES = List.of("X25519", CERTIFICATE_CURVE);

    /** Ends with Envoy's own defaults, so that every client and server that could connect without it still can. */
    private static final List<String> POST_QUANTUM_FIRST = Lists.concat(List.of(POST_QUANTUM), ENVOY_CURVES);

    /** Envoy's default suites for the ECDSA keys of mesh certificates. */
    private static final List<String> ENVOY_SUITES = List.of(
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256");

    private final MeshDirectionalTLSConfig server;
    private final MeshDirectionalTLSConfig client;

    /** Whether the proxy knows the post-quantum curve. Asked only if it matters, so that proxies share resources. */
    private final BooleanSupplier postQuantum;

    private TlsLimits(@Nullable MeshTLSConfig tls, BooleanSupplier postQuantum) {
        this.server = Objects.requireNonNullElse(tls == null ? null : tls.incoming(), UNSET);
        this.client = Objects.requireNonNullElse(tls == null ? null : tls.outgoing(), UNSET);
        this.postQuantum = postQuantum;
    }

    static TlsLimits read(Reader reader) {
        return new TlsLimits(
                MeshEntry.read(reader).map(MeshConfigEntry::tls).orElse(null),
                () -> reader.get(new Input.PostQuantum()));
    }

    /** Returns why no two proxies could complete a handshake, or an empty string. */
    public static String error(@Nullable MeshTLSConfig tls) {
        TlsLimits limits = new TlsLimits(tls, () -> false);
        return limits.mismatch(limits.clientMaximum());
    }

    MeshDirectionalTLSConfig incoming() {
        return new MeshDirectionalTLSConfig(
                server.tlsMinVersion(),
                server.tlsMaxVersion(),
                server.cipherSuites(),
                curves(server, client, requiresTls13(server)));
    }

    MeshDirectionalTLSConfig outgoing() {
        String maximum = clientMaximum();
        boolean tls13 = (requiresTls13(client) || requiresTls13(server)) && maximum.equals(TLS_1_3);
        return new MeshDirectionalTLSConfig(
                client.tlsMinVersion(), maximum, client.cipherSuites(), curves(client, server, tls13));
    }

    /** By default, Envoy as a client offers at most TLS 1.2, with which post-quantum curves would also go unused. */
    private String clientMaximum() {
        boolean needsTls13 = client.ecdhCurves() != null || !mismatch(TLS_1_2).isEmpty();
        return needsTls13 ? version(client.tlsMaxVersion(), TLS_1_3) : client.tlsMaxVersion();
    }

    /** Returns null for Envoy's default. */
    private @Nullable List<String> curves(MeshDirectionalTLSConfig own, MeshDirectionalTLSConfig other, boolean tls13) {
        if (own.ecdhCurves() != null) {
            return own.ecdhCurves();
        }
        List<String> defaults = tls13 && postQuantum.getAsBoolean() ? POST_QUANTUM_FIRST : ENVOY_CURVES;
        if (other.ecdhCurves() != null && Collections.disjoint(defaults, other.ecdhCurves())) {
            // Peers with default settings accept this curve too. FIPS builds would reject X25519.
            return Lists.concat(other.ecdhCurves(), List.of(CERTIFICATE_CURVE));
        }
        return defaults.equals(ENVOY_CURVES) ? null : defaults;
    }

    /** The names of versions sort in the order of their age. Both sides choose the newest that they share. */
    private String mismatch(String clientMaximum) {
        String version =
                Collections.min(List.of(version(server.tlsMaxVersion(), TLS_1_3), version(clientMaximum, TLS_1_2)));
        String minimum = Collections.max(
                List.of(version(server.tlsMinVersion(), TLS_1_2), version(client.tlsMinVersion(), TLS_1_2)));
        if (version.compareTo(minimum) < 0) {
            return "the minimum version " + minimum + " is above the maximum version " + version
                    + (minimum.equals(TLS_1_2) ? " (TLSMinVersion defaults to " + TLS_1_2 + ")" : "");
        }
        List<String> serverCurves = Objects.requireNonNullElse(curves(server, client, false), ENVOY_CURVES);
        List<String> clientCurves = Objects.requireNonNullElse(curves(client, server, false), ENVOY_CURVES);
        boolean tls13 = version.equals(TLS_1_3);
        if (serverCurves.stream()
                .noneMatch(curve -> clientCurves.contains(curve) && (tls13 || !curve.equals(POST_QUANTUM)))) {
            return "the ECDHCurves " + serverCurves + " and " + clientCurves + " share no curve for " + version;
        }
        if (!tls13
                && suites(server).stream()
                        .noneMatch(suite -> suites(client).contains(suite) && isUsable(suite, version))) {
            return "the CipherSuites " + suites(server) + " and " + suites(client) + " share no ECDSA suite for "
                    + version;
        }
        return "";
    }

    private static boolean isUsable(String suite, String version) {
        return suite.contains("_ECDSA_") && (version.equals(TLS_1_2) || suite.contains("_CBC_"));
    }

    private static List<String> suites(MeshDirectionalTLSConfig side) {
        List<String> suites = Lists.orEmpty(side.cipherSuites());
        return suites.isEmpty() ? ENVOY_SUITES : suites.stream().distinct().toList();
    }

    private static String version(String configured, String fallback) {
        return configured.isEmpty() || configured.equals("TLS_AUTO") ? fallback : configured;
    }

    private static boolean requiresTls13(MeshDirectionalTLSConfig side) {
        return side.tlsMinVersion().equals(TLS_1_3);
    }
}
