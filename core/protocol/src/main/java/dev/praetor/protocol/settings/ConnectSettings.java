package dev.praetor.protocol.settings;

import dev.praetor.model.intention.IntentionDefault;
import dev.praetor.protocol.auth.AclSettings;
import java.util.List;
import java.util.Map;

/**
 * A server's {@code connect} settings. The provider and its settings apply only until the CA has a root.
 *
 * @param provider the CA provider; empty for the default
 * @param config the provider's settings, with the keys of the HTTP API
 * @param credentialDirectories more directories whose files a CA configuration from the API may use as credentials
 * @param domain the DNS domain in the names of server certificates, without a trailing dot
 * @param eager whether to initialize the CA at the first election instead of on first use
 * @param defaultIntentionPolicy {@code allow}, {@code deny}, or empty to follow the ACL default policy
 */
public record ConnectSettings(
        boolean enabled,
        String provider,
        Map<String, Object> config,
        List<String> credentialDirectories,
        String domain,
        boolean eager,
        String defaultIntentionPolicy,
        Enrollment enrollment,
        AwsSigner awsSigner) {

    public static final ConnectSettings DEFAULT =
            new ConnectSettings(true, "", Map.of(), List.of(), "consul", false, "", Enrollment.NONE, AwsSigner.NONE);

    private static final Map<String, String> CA_KEYS = Map.ofEntries(
            Map.entry("private_key", "PrivateKey"),
            Map.entry("root_cert", "RootCert"),
            Map.entry("intermediate_cert_ttl", "IntermediateCertTTL"),
            Map.entry("address", "Address"),
            Map.entry("token", "Token"),
            Map.entry("root_pki_path", "RootPKIPath"),
            Map.entry("root_pki_namespace", "RootPKINamespace"),
            Map.entry("intermediate_pki_path", "IntermediatePKIPath"),
            Map.entry("intermediate_pki_namespace", "IntermediatePKINamespace"),
            Map.entry("ca_file", "CAFile"),
            Map.entry("ca_path", "CAPath"),
            Map.entry("cert_file", "CertFile"),
            Map.entry("key_file", "KeyFile"),
            Map.entry("tls_server_name", "TLSServerName"),
            Map.entry("tls_skip_verify", "TLSSkipVerify"),
            Map.entry("existing_arn", "ExistingARN"),
            Map.entry("delete_on_exit", "DeleteOnExit"),
            Map.entry("leaf_cert_ttl", "LeafCertTTL"),
            Map.entry("csr_max_per_second", "CSRMaxPerSecond"),
            Map.entry("csr_max_concurrent", "CSRMaxConcurrent"),
            Map.entry("private_key_type", "PrivateKeyType"),
            Map.entry("private_key_bits", "PrivateKeyBits"),
            Map.entry("root_cert_ttl", "RootCertTTL"));

    /** Returns the HTTP API's name for a key of {@code ca_config}. */
    public static String apiKey(String fileKey) {
        return CA_KEYS.getOrDefault(fileKey, fileKey);
    }

    public ConnectSettings withEnrollment(Enrollment other) {
        return new ConnectSettings(
                enabled,
                provider,
                config,
                credentialDirectories,
                domain,
                eager,
                defaultIntentionPolicy,
                other,
                awsSigner);
    }

    public ConnectSettings withAwsSigner(AwsSigner other) {
        return new ConnectSettings(
                enabled,
                provider,
                config,
                credentialDirectories,
                domain,
                eager,
                defaultIntentionPolicy,
                enrollment,
                other);
    }

    /** Returns whether proxies allow a connection that matches no intention. */
    public boolean allowsByDefault(AclSettings acl) {
        return IntentionDefault.of(defaultIntentionPolicy, acl.allowByDefault()).allow();
    }

    /** Omits the provider's settings. */
    @Override
    public String toString() {
        return "ConnectSettings[enabled=" + enabled + ", provider=" + provider + "]";
    }
}
