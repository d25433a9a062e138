package dev.praetor.agent.autoconfig;

import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.method.AuthMethod;
import dev.praetor.server.auth.method.AuthMethods;
import dev.praetor.server.auth.method.ClaimAssertions;
import dev.praetor.server.auth.method.Identity;
import dev.praetor.server.auth.method.MethodException;
import dev.praetor.server.auth.method.MethodTools;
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
        config.put("JWTValidationPubKeys", settings.get(EnrollmentKeys.JWT_VALIDATION_PUB_KEYS));
        config.put("JWTSupportedAlgs", settings.get(EnrollmentKeys.JWT_SUPPORTED_ALGS));
        config.put("JWKSURL", settings.get(EnrollmentKeys.JWKS_URL));
        config.put("JWKSCACert", settings.get(EnrollmentKeys.JWKS_CA_CERT));
        config.put("OIDCDiscoveryURL", settings.get(EnrollmentKeys.OIDC_DISCOVERY_URL));
        config.put("OIDCDiscoveryCACert", settings.get(EnrollmentKeys.OIDC_DISCOVERY_CA_CERT));
        config.put("BoundAudiences", settings.get(EnrollmentKeys.BOUND_AUDIENCES));
        config.put("BoundIssuer", settings.get(EnrollmentKeys.BOUND_ISSUER));
        config.put("ClaimMappings", settings.get(EnrollmentKeys.CLAIM_MAPPINGS));
        config.put("ListClaimMappings", settings.get(EnrollmentKeys.LIST_CLAIM_MAPPINGS));
        config.put(
                "ExpirationLeeway",
                settings.get(EnrollmentKeys.EXPIRATION_LEEWAY).toNanos());
        config.put(
                "NotBeforeLeeway",
                settings.get(EnrollmentKeys.NOT_BEFORE_LEEWAY).toNanos());
        config.put(
                "ClockSkewLeeway",
                settings.get(EnrollmentKeys.CLOCK_SKEW_LEEWAY).toNanos());
        method = AuthMethods.of("jwt", config, tools);
        assertions = settings.get(EnrollmentKeys.CLAIM_ASSERTIONS);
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
            throw new RpcException(
                    ErrorCode.PERMISSION_DENIED, "Permission denied: Failed JWT authorization: " + e.text());
        }
        if (!NODE_NAME.matcher(node).matches()) {
            throw new RpcException("Invalid request field. node = `" + node + "`");
        }
        try {
            if (!ClaimAssertions.hold(assertions, variables(node), identity)) {
                throw new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied: Failed JWT claim assertion");
            }
        } catch (MethodException e) {
            throw new RpcException(e.text());
        }
    }

    private static Map<String, String> variables(String node) {
        return Map.of("node", node, "segment", "", "partition", "default");
    }
}
