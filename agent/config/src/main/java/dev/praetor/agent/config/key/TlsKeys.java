package dev.praetor.agent.config.key;

/** Settings for TLS. */
public final class TlsKeys {

    static final KeyGroup KEYS = new KeyGroup("TLS", Scope.LOCAL);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<String> SERVER_NAME = RELOADABLE
            .text("server_name", "", "ServerName", "TLS.ServerName")
            .doc("TLS server name for outgoing RPC, unless `verify_server_hostname` is set.");
    public static final Key<Boolean> ENABLE_FOR_CHECKS = RELOADABLE
            .flag("enable_agent_tls_for_checks", false, "EnableAgentTLSForChecks", "TLS.EnableAgentTLSForChecks")
            .doc("Makes health checks use the certificate and CAs of `tls.internal_rpc`.");
    public static final Listener DEFAULTS = new Listener(RELOADABLE, "tls.defaults.");
    public static final Listener INTERNAL_RPC = new Listener(RELOADABLE, "tls.internal_rpc.");
    public static final Listener HTTPS = new Listener(RELOADABLE, "tls.https.");
    public static final Listener GRPC = new Listener(RELOADABLE, "tls.grpc.");

    static {
        // One server that accepts unauthenticated peers exposes the whole cluster.
        INTERNAL_RPC.verifyIncoming.scope(Scope.AGREE);
        INTERNAL_RPC.verifyOutgoing.scope(Scope.AGREE);
        INTERNAL_RPC.verifyServerHostname.scope(Scope.AGREE);
    }

    /** The settings of one block in {@code tls}. */
    public static final class Listener {

        public final Key<String> caFile;
        public final Key<String> caPath;
        public final Key<String> certFile;
        public final Key<String> keyFile;
        public final Key<String> minVersion;
        public final Key<String> cipherSuites;
        public final Key<String> ecdhCurves;
        public final Key<Boolean> verifyIncoming;
        public final Key<Boolean> verifyOutgoing;
        public final Key<Boolean> verifyServerHostname;
        public final Key<Boolean> useAutoCert;

        private Listener(KeyGroup keys, String block) {
            caFile = keys.text(block + "ca_file", "").doc("PEM file of trusted CAs.");
            caPath = keys.text(block + "ca_path", "").doc("Directory of PEM files of trusted CAs.");
            certFile = keys.text(block + "cert_file", "").doc("PEM file with the certificate chain.");
            keyFile = keys.text(block + "key_file", "").doc("PEM file with the private key.");
            minVersion = keys.text(block + "tls_min_version", "TLSv1_2").doc("Oldest accepted TLS version.");
            cipherSuites =
                    keys.text(block + "tls_cipher_suites", "").doc("TLS 1.2 cipher suites, separated by commas.");
            ecdhCurves = keys.text(block + "tls_ecdh_curves", "")
                    .doc("[Key exchange curves](#tls-curves), separated by commas.");
            verifyIncoming =
                    keys.flag(block + "verify_incoming", false).doc("Requires a client certificate from a trusted CA.");
            verifyOutgoing = keys.flag(block + "verify_outgoing", false)
                    .doc("Requires TLS and a trusted certificate from servers. Rejected in `grpc`.");
            verifyServerHostname = keys.flag(block + "verify_server_hostname", false)
                    .doc("Also requires that certificate to name a server. A server then [rejects"
                            + " Raft](../operate/security/manual-tls.md#enable-tls-on-a-running-cluster) without"
                            + " such a certificate. Rejected in `https` and `grpc`.");
            useAutoCert = keys.flag(block + "use_auto_cert", false)
                    .doc("Serves the auto-encrypt certificate. Valid only in `grpc`.");
        }
    }

    private TlsKeys() {}
}
