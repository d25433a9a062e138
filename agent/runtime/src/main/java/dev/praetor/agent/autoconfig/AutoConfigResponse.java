package dev.praetor.agent.autoconfig;

import dev.praetor.agent.discover.DiscoverSpec;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertBuilder;
import dev.praetor.model.connect.SignedResponse;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.wire.JsonWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings and certificates that a server gives a client agent.
 *
 * @param certificate null if the request had no CSR. The client adds the private key before it stores the response
 */
record AutoConfigResponse(
        Config config, Roots caRoots, @Nullable IssuedCert certificate, List<String> extraCaCertificates) {

    record Config(String datacenter, String primaryDatacenter, String nodeName, Acl acl, Gossip gossip, Tls tls) {}

    record Acl(
            boolean enabled,
            String policyTtl,
            String roleTtl,
            String tokenTtl,
            String downPolicy,
            String defaultPolicy,
            boolean enableKeyListPolicy,
            Tokens tokens) {}

    record Tokens(String agent) {
        @Override
        public String toString() {
            return "Tokens[hidden]";
        }
    }

    record Gossip(@Nullable Encryption encryption, List<String> retryJoinLan) {
        /**
         * Returns the entries of {@code retry_join}. The servers' addresses date from the enrollment, so the configured
         * servers follow them, on the same gossip ports. Only plain addresses are taken from the response, because other
         * entries would let a server run a command on this machine.
         */
        List<String> joinEntries(EnrollmentServers configured) {
            List<String> enrolled =
                    retryJoinLan.stream().filter(DiscoverSpec::isPlainAddress).toList();
            return Stream.concat(enrolled.stream(), configured.onPortsOf(enrolled))
                    .distinct()
                    .toList();
        }
    }

    record Encryption(String key, boolean verifyIncoming, boolean verifyOutgoing) {
        @Override
        public String toString() {
            return "Encryption[hidden]";
        }
    }

    /**
     * The TLS settings for RPC.
     *
     * @param minVersion in the old spelling, such as {@code tls12} for {@code TLSv1_2}
     */
    record Tls(boolean verifyOutgoing, boolean verifyServerHostname, String cipherSuites, String minVersion) {}

    record Roots(String activeRootId, String trustDomain, List<CARoot> roots, Meta queryMeta) {
        static Roots of(IndexedCARoots roots) {
            return new Roots(
                    roots.activeRootId(),
                    roots.trustDomain(),
                    roots.all(),
                    new Meta(roots.meta().index()));
        }
    }

    record Meta(long index) {}

    AutoConfigResponse withCertificate(IssuedCert issued) {
        return new AutoConfigResponse(config, caRoots, issued, extraCaCertificates);
    }

    AutoConfigResponse withRoots(IndexedCARoots roots) {
        return new AutoConfigResponse(config, Roots.of(roots), certificate, extraCaCertificates);
    }

    /** Extracts what an agent needs to use and renew its certificate. */
    SignedResponse certificates() {
        return new SignedResponse(
                Objects.requireNonNullElseGet(certificate, () -> new IssuedCertBuilder().build()),
                new IndexedCARoots(caRoots.activeRootId(), caRoots.trustDomain(), caRoots.roots(), QueryMetaCodec.ZERO),
                extraCaCertificates,
                "",
                config.tls().verifyServerHostname());
    }

    /** Returns the settings as a JSON configuration file. It can turn TLS verification on, but never off. */
    byte[] configFile(EnrollmentServers configured) {
        Map<String, Object> file = withoutDefaults(Map.of(
                "datacenter", config.datacenter(),
                "primary_datacenter", config.primaryDatacenter(),
                "retry_join", config.gossip().joinEntries(configured),
                "acl", aclSettings(config.acl()),
                "tls", tlsSettings(config.tls())));
        Encryption encryption = config.gossip().encryption();
        if (encryption != null) {
            file.putAll(withoutDefaults(Map.of("encrypt", encryption.key())));
            file.put("encrypt_verify_incoming", encryption.verifyIncoming());
            file.put("encrypt_verify_outgoing", encryption.verifyOutgoing());
        }
        JsonWriter out = new JsonWriter();
        out.any(file);
        return out.toByteArray();
    }

    private static Map<String, Object> aclSettings(Acl acl) {
        return withoutDefaults(Map.of(
                "enabled", acl.enabled(),
                "policy_ttl", acl.policyTtl(),
                "role_ttl", acl.roleTtl(),
                "token_ttl", acl.tokenTtl(),
                "down_policy", acl.downPolicy(),
                "default_policy", acl.defaultPolicy(),
                "enable_key_list_policy", acl.enableKeyListPolicy(),
                "tokens", withoutDefaults(Map.of("agent", acl.tokens().agent()))));
    }

    private static Map<String, Object> tlsSettings(Tls tls) {
        String version = tls.minVersion().replace("tls1", "TLSv1_");
        return Map.of(
                "defaults",
                        withoutDefaults(Map.of("tls_cipher_suites", tls.cipherSuites(), "tls_min_version", version)),
                "internal_rpc", withoutDefaults(Map.of("verify_server_hostname", tls.verifyServerHostname())));
    }

    private static Map<String, Object> withoutDefaults(Map<String, Object> settings) {
        Map<String, Object> present = new TreeMap<>(settings);
        present.values().removeIf(value -> value.equals("") || value.equals(false));
        return present;
    }
}
