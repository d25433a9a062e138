package dev.praetor.server.auth.method;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates auth methods by type. */
public final class AuthMethods {

    private AuthMethods() {}

    /**
     * Validates the Config and creates the auth method. May block for tens of seconds while calling the configured
     * servers.
     *
     * @param type {@code aws-iam}, {@code jwt}, {@code kubernetes} or {@code oidc}
     * @param config the Config as submitted
     * @throws MethodException with the text that follows {@code Invalid Auth Method: } in Consul's message (http-api.md
     *     row 23)
     */
    public static AuthMethod of(String type, Map<String, @Nullable Object> config, MethodTools tools)
            throws MethodException {
        return switch (type) {
            case "aws-iam" -> AwsMethod.of(config, tools);
            case "jwt" -> JwtMethod.of(config, tools);
            case "kubernetes" -> KubernetesMethod.of(config, tools);
            case "oidc" -> OidcMethod.of(config, tools);
            default -> throw unknownType();
        };
    }

    /** Validates the Config without calling any server, and returns the method's {@link AuthMethod#emptyIdentity}. */
    public static Identity emptyIdentity(String type, Map<String, @Nullable Object> config) throws MethodException {
        return switch (type) {
            case "aws-iam" -> AwsMethod.emptyIdentity(AwsSettings.of(config));
            case "jwt" -> emptyIdentity(JwtSettings.of(config));
            case "kubernetes" -> {
                var _ = KubernetesApi.Settings.of(config);
                yield KubernetesMethod.EMPTY_IDENTITY;
            }
            case "oidc" -> emptyIdentity(OidcSettings.of(config).jwt());
            default -> throw unknownType();
        };
    }

    private static Identity emptyIdentity(JwtSettings settings) {
        return new ClaimMapping(settings.values(), settings.lists()).emptyIdentity();
    }

    private static MethodException unknownType() {
        return new MethodException("Type should be one of: [aws-iam jwt kubernetes]");
    }
}
