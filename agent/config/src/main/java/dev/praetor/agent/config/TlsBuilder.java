package dev.praetor.agent.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Builds each listener's TLS settings on top of the defaults, and validates them without reading files (config.md
 * sections 4 and 10.1). Not thread-safe.
 */
final class TlsBuilder {

    /** The configurable cipher suites: TLS 1.2 suites with forward secrecy. */
    private static final Set<String> SUITES = Set.of(
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256");

    private final Settings settings;
    private final List<String> collected;

    /**
     * @param collected receives the errors that are reported together
     */
    TlsBuilder(Settings settings, List<String> collected) {
        this.settings = settings;
        this.collected = collected;
    }

    /** Builds the configuration and adds any errors to the collected errors. */
    TlsConfig build() {
        version("tls.defaults", TlsVersion.TLS_1_2);
        suites("tls.defaults", TlsVersion.TLS_1_2);
        return new TlsConfig(
                listener("internal_rpc"),
                listener("https"),
                listener("grpc"),
                settings.text("server_name", ""),
                settings.flag("enable_agent_tls_for_checks", false));
    }

    /** Rejects keys that are in the wrong stanza. */
    static void checkLocations(Settings settings) throws ConfigException {
        if (settings.has("tls.grpc.verify_outgoing")) {
            throw new ConfigException("verify_outgoing is not valid in the tls.grpc stanza");
        }
        if (settings.has("tls.grpc.verify_server_hostname") || settings.has("tls.https.verify_server_hostname")) {
            throw new ConfigException(
                    "verify_server_hostname is only valid in the tls.defaults and tls.internal_rpc stanzas");
        }
        for (String section : List.of("defaults", "https", "internal_rpc")) {
            if (settings.has("tls." + section + ".use_auto_cert")) {
                throw new ConfigException("use_auto_cert is only valid in the tls.grpc stanza");
            }
        }
    }

    /**
     * Before Consul 1.14, {@code ports.grpc} used TLS when it had a certificate. Such a configuration must not silently
     * open a plaintext port. A configuration from {@code init} or {@code join} cannot be that old.
     */
    static void checkGrpcPort(Settings settings, TlsConfig tls) throws ConfigException {
        if (settings.number("ports.grpc", -1) > 0
                && !settings.has("ports.grpc_tls")
                && !settings.has("enrollment.directory")
                && !tls.grpc().certificateFile().isEmpty()) {
            throw new ConfigException(
                    "the `ports.grpc` listener no longer supports TLS. Use `ports.grpc_tls` instead. This message is"
                            + " appearing because GRPC is configured to use TLS, but `ports.grpc_tls` is not defined",
                    "To keep a plaintext gRPC port, set ports.grpc_tls too: to another port, or to -1 to disable it.");
        }
    }

    private TlsConfig.Listener listener(String name) {
        boolean rpc = name.equals("internal_rpc");
        boolean grpc = name.equals("grpc");
        TlsVersion version = version("tls." + name, defaultVersion());
        boolean hostname = rpc && flag(name, "verify_server_hostname");
        return new TlsConfig.Listener(
                text(name, "ca_file"),
                text(name, "ca_path"),
                text(name, "cert_file"),
                text(name, "key_file"),
                version,
                suitesOf(name, version),
                grpc && onlyDeprecatedVerifyIncoming() ? false : flag(name, "verify_incoming"),
                !grpc && (hostname || flag(name, "verify_outgoing")),
                hostname,
                grpc && settings.flag("tls.grpc.use_auto_cert", false));
    }

    /**
     * Returns whether {@code verify_incoming} is set only by its deprecated top-level key, which never applied to gRPC.
     */
    private boolean onlyDeprecatedVerifyIncoming() {
        return settings.has("verify_incoming") && !settings.has("tls.grpc.verify_incoming");
    }

    private String text(String name, String key) {
        return settings.text("tls." + name + "." + key, settings.text("tls.defaults." + key, ""));
    }

    private boolean flag(String name, String key) {
        return settings.flag("tls." + name + "." + key, settings.flag("tls.defaults." + key, false));
    }

    private TlsVersion defaultVersion() {
        TlsVersion version = TlsVersion.of(settings.text("tls.defaults.tls_min_version", ""));
        return version == null ? TlsVersion.TLS_1_2 : version;
    }

    private TlsVersion version(String section, TlsVersion fallback) {
        String key = section + ".tls_min_version";
        String configured = settings.text(key, "");
        if (configured.isEmpty()) {
            return fallback;
        }
        TlsVersion version = TlsVersion.of(configured);
        if (version == null) {
            collected.add(key + ": invalid TLS version: no matching TLS version found for " + configured
                    + ", please specify one of " + TlsVersion.configNames());
            return fallback;
        }
        return version;
    }

    private List<String> suitesOf(String name, TlsVersion version) {
        if (!settings.text("tls." + name + ".tls_cipher_suites", "").isEmpty()) {
            return suites("tls." + name, version);
        }
        String inherited = settings.text("tls.defaults.tls_cipher_suites", "");
        return inherited.isEmpty() || version == TlsVersion.TLS_1_3 ? List.of() : split(inherited);
    }

    private List<String> suites(String section, TlsVersion fallback) {
        String key = section + ".tls_cipher_suites";
        String configured = settings.text(key, "");
        if (configured.isEmpty()) {
            return List.of();
        }
        TlsVersion version = TlsVersion.of(settings.text(section + ".tls_min_version", fallback.configName()));
        if (version == TlsVersion.TLS_1_3) {
            collected.add(key + ": TLS 1.3 cipher suites are not configurable");
            return List.of();
        }
        List<String> unknown = new ArrayList<>(split(configured));
        unknown.removeAll(SUITES);
        if (!unknown.isEmpty()) {
            collected.add(key + ": invalid TLS cipher suites: no matching Consul Agent TLS cipher suite found for "
                    + String.join(",", unknown));
        }
        return split(configured);
    }

    private static List<String> split(String suites) {
        return Arrays.asList(suites.split(",", -1));
    }
}
