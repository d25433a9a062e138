package dev.praetor.agent.autoconfig;

import dev.praetor.agent.config.Settings;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.method.AuthMethod;
import dev.praetor.server.auth.method.AuthMethods;
import dev.praetor.server.auth.method.ClaimAssertions;
import dev.praetor.server.auth.method.Identity;
import dev.praetor.server.auth.method.MethodException;
import dev.praetor.server.auth.method.MethodTools;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Verifies intro tokens against {@code auto_config.authorization.static}. Thread-safe. */
final class IntroTokens {

    /** A node name is substituted into selectors, where other characters could change their meaning. */
    private static final Pattern NODE_NAME = Pattern.compile("[A-Za-z0-9._-]{1,255}");

    private final AuthMethod method;
    private final List<String> assertions;

    /**
     * May block while fetching the issuer's keys.
     *
     * @throws MethodException if the settings are invalid
     */
    IntroTokens(Settings settings, MethodTools tools) throws MethodException {
        Map<String, @Nullable Object> config = new HashMap<>();
        config.put(
                "JWTValidationPubKeys", settings.strings("auto_config.authorization.static.jwt_validation_pub_keys"));
        config.put("JWTSupportedAlgs", settings.strings("auto_config.authorization.static.jwt_supported_algs"));
        config.put("JWKSURL", settings.text("auto_config.authorization.static.jwks_url", ""));
        config.put("JWKSCACert", settings.text("auto_config.authorization.static.jwks_ca_cert", ""));
        config.put("OIDCDiscoveryURL", settings.text("auto_config.authorization.static.oidc_discovery_url", ""));
        config.put("OIDCDiscoveryCACert", settings.text("auto_config.authorization.static.oidc_discovery_ca_cert", ""));
        config.put("BoundAudiences", settings.strings("auto_config.authorization.static.bound_audiences"));
        config.put("BoundIssuer", settings.text("auto_config.authorization.static.bound_issuer", ""));
        config.put("ClaimMappings", settings.pairs("auto_config.authorization.static.claim_mappings"));
        config.put("ListClaimMappings", settings.pairs("auto_config.authorization.static.list_claim_mappings"));
        config.put(
                "ExpirationLeeway",
                settings.duration("auto_config.authorization.static.expiration_leeway", Duration.ZERO)
                        .toNanos());
        config.put(
                "NotBeforeLeeway",
                settings.duration("auto_config.authorization.static.not_before_leeway", Duration.ZERO)
                        .toNanos());
        config.put(
                "ClockSkewLeeway",
                settings.duration("auto_config.authorization.static.clock_skew_leeway", Duration.ZERO)
                        .toNanos());
        method = AuthMethods.of("jwt", config, tools);
        assertions = settings.strings("auto_config.authorization.static.claim_assertions");
        // Report a malformed assertion at startup instead of to the first client.
        ClaimAssertions.hold(assertions, variables("node"), method.emptyIdentity());
    }

    /**
     * Checks that a token may enroll a node. May block while fetching the issuer's keys.
     *
     * @throws RpcException if it may not
     */
    void authorize(String token, String node) {
        Identity identity;
        try {
            identity = method.login(token);
        } catch (MethodException e) {
            throw new RpcException("Permission denied: Failed JWT authorization: " + e.text());
        }
        if (!NODE_NAME.matcher(node).matches()) {
            throw new RpcException("Invalid request field. node = `" + node + "`");
        }
        try {
            if (!ClaimAssertions.hold(assertions, variables(node), identity)) {
                throw new RpcException("Permission denied: Failed JWT claim assertion");
            }
        } catch (MethodException e) {
            throw new RpcException(e.text());
        }
    }

    private static Map<String, String> variables(String node) {
        return Map.of("node", node, "segment", "", "partition", "default");
    }
}
