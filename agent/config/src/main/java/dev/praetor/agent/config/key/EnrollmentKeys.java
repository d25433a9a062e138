package dev.praetor.agent.config.key;

import static java.time.Duration.ZERO;

import dev.praetor.model.join.ClusterAuthority;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Settings for issuing credentials to agents. */
public final class EnrollmentKeys {

    static final KeyGroup KEYS = new KeyGroup("Enrollment", Scope.AGREE);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();
    private static final String STATIC = "auto_config.authorization.static.";
    private static final String METHOD = "AutoConfig.Authorizer.AuthMethod.Config.";

    public static final Key<String> DIRECTORY = KEYS.text("enrollment.directory", "")
            .scope(Scope.LOCAL)
            .doc("Directory of the agent's keys. Written by `init` and `join`.");
    public static final Key<Duration> CERT_TTL = RELOADABLE
            .duration("enrollment.cert_ttl", ClusterAuthority.DEFAULT_CERT_TTL)
            .scope(Scope.CLUSTER)
            .doc("Lifetime of certificates from `init` and `join`. At least 30s.");
    public static final Key<Boolean> AUTO_ENCRYPT_ALLOW_TLS = KEYS.flag(
                    "auto_encrypt.allow_tls", false, "AutoEncryptAllowTLS")
            .doc("Lets this server issue certificates to client agents.");
    public static final Key<Boolean> AUTO_ENCRYPT_TLS = KEYS.flag("auto_encrypt.tls", false, "AutoEncryptTLS")
            .scope(Scope.LOCAL)
            .doc("Makes this client agent request its certificate from the servers.");
    public static final Key<List<String>> AUTO_ENCRYPT_DNS_SAN = KEYS.strings(
                    "auto_encrypt.dns_san", List.of(), "AutoEncryptDNSSAN")
            .scope(Scope.LOCAL)
            .doc("Additional DNS names for the requested certificate.");
    public static final Key<List<String>> AUTO_ENCRYPT_IP_SAN = KEYS.strings("auto_encrypt.ip_san", List.of())
            .scope(Scope.LOCAL)
            .doc("Additional IP addresses for the requested certificate.");
    public static final Key<Boolean> AUTO_CONFIG_ENABLED = KEYS.flag("auto_config.enabled", false, "AutoConfig.Enabled")
            .scope(Scope.LOCAL)
            .doc("Makes this client agent request its credentials and settings from the servers.");
    public static final Key<List<String>> SERVER_ADDRESSES = KEYS.strings(
                    "auto_config.server_addresses", List.of(), "AutoConfig.ServerAddresses")
            .scope(Scope.LOCAL)
            .doc("Servers to send the request to. The agent also joins these hosts, in case the servers have moved.");
    public static final Key<String> INTRO_TOKEN =
            KEYS.text("auto_config.intro_token", "").scope(Scope.LOCAL).doc("JWT that authorizes the request.");
    public static final Key<String> INTRO_TOKEN_FILE = KEYS.text(
                    "auto_config.intro_token_file", "", "AutoConfig.IntroTokenFile")
            .scope(Scope.LOCAL)
            .doc("File that contains the intro token.");
    public static final Key<List<String>> AUTO_CONFIG_DNS_SANS = KEYS.strings(
                    "auto_config.dns_sans", List.of(), "AutoConfig.DNSSANs")
            .scope(Scope.LOCAL)
            .doc("Additional DNS names for the requested certificate.");
    public static final Key<List<String>> AUTO_CONFIG_IP_SANS = KEYS.strings("auto_config.ip_sans", List.of())
            .scope(Scope.LOCAL)
            .doc("Additional IP addresses for the requested certificate.");
    public static final Key<Boolean> AUTHORIZATION_ENABLED = KEYS.flag(
                    "auto_config.authorization.enabled", false, "AutoConfig.Authorizer.Enabled")
            .doc("Lets this server accept `auto_config` requests.");
    public static final Key<List<String>> JWT_VALIDATION_PUB_KEYS = KEYS.strings(
                    STATIC + "jwt_validation_pub_keys", List.of(), METHOD + "JWTValidationPubKeys")
            .doc("PEM public keys that verify intro tokens.");
    public static final Key<List<String>> JWT_SUPPORTED_ALGS = KEYS.strings(
                    STATIC + "jwt_supported_algs", List.of(), METHOD + "JWTSupportedAlgs")
            .doc("Accepted signature algorithms.");
    public static final Key<String> JWKS_URL =
            KEYS.text(STATIC + "jwks_url", "", METHOD + "JWKSURL").doc("URL of a key set that verifies intro tokens.");
    public static final Key<String> JWKS_CA_CERT =
            KEYS.text(STATIC + "jwks_ca_cert", "", METHOD + "JWKSCACert").doc("PEM CA certificate for `jwks_url`.");
    public static final Key<String> OIDC_DISCOVERY_URL = KEYS.text(
                    STATIC + "oidc_discovery_url", "", METHOD + "OIDCDiscoveryURL")
            .doc("URL of an OIDC issuer whose keys verify intro tokens.");
    public static final Key<String> OIDC_DISCOVERY_CA_CERT = KEYS.text(
                    STATIC + "oidc_discovery_ca_cert", "", METHOD + "OIDCDiscoveryCACert")
            .doc("PEM CA certificate for `oidc_discovery_url`.");
    public static final Key<List<String>> BOUND_AUDIENCES = KEYS.strings(
                    STATIC + "bound_audiences", List.of(), METHOD + "BoundAudiences")
            .doc("Accepted values of the `aud` claim.");
    public static final Key<String> BOUND_ISSUER =
            KEYS.text(STATIC + "bound_issuer", "", METHOD + "BoundIssuer").doc("Required value of the `iss` claim.");
    public static final Key<Map<String, String>> CLAIM_MAPPINGS = KEYS.pairs(
                    STATIC + "claim_mappings", METHOD + "ClaimMappings")
            .doc("Names under which assertions see scalar claims.");
    public static final Key<Map<String, String>> LIST_CLAIM_MAPPINGS = KEYS.pairs(
                    STATIC + "list_claim_mappings", METHOD + "ListClaimMappings")
            .doc("Names under which assertions see list claims.");
    public static final Key<List<String>> CLAIM_ASSERTIONS = KEYS.strings(
                    STATIC + "claim_assertions", List.of(), "AutoConfig.Authorizer.ClaimAssertions")
            .doc("Selectors that an intro token must satisfy. `${node}` is the requested node name.");
    public static final Key<Duration> EXPIRATION_LEEWAY = KEYS.duration(STATIC + "expiration_leeway", ZERO)
            .nonPositive(NonPositive.UNCHANGED)
            .doc("Tolerance for the `exp` claim. 0 selects the JWT auth method's default.");
    public static final Key<Duration> NOT_BEFORE_LEEWAY = KEYS.duration(STATIC + "not_before_leeway", ZERO)
            .nonPositive(NonPositive.UNCHANGED)
            .doc("Tolerance for the `nbf` claim. 0 selects the JWT auth method's default.");
    public static final Key<Duration> CLOCK_SKEW_LEEWAY = KEYS.duration(STATIC + "clock_skew_leeway", ZERO)
            .nonPositive(NonPositive.UNCHANGED)
            .doc("Tolerance for all time claims. 0 selects the JWT auth method's default.");

    private EnrollmentKeys() {}
}
