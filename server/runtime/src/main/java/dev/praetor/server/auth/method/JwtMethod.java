package dev.praetor.server.auth.method;

import dev.praetor.base.time.Clock;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code jwt} auth method (semantics.md 11.11). */
record JwtMethod(TokenCheck check, ClaimMapping mapping, Clock clock) implements AuthMethod {

    /** Blocks while checking that the configured servers publish keys. */
    static JwtMethod of(Map<String, @Nullable Object> config, MethodTools tools) throws MethodException {
        JwtSettings settings = JwtSettings.of(config);
        return new JwtMethod(
                check(settings, tools), new ClaimMapping(settings.values(), settings.lists()), tools.clock());
    }

    private static TokenCheck check(JwtSettings settings, MethodTools tools) throws MethodException {
        if (!settings.publicKeys().isEmpty()) {
            return new KeyCheck(settings, null);
        }
        KeyDocuments documents = new KeyDocuments(tools.client(settings.trusted()));
        if (settings.keysUrl().isEmpty()) {
            try {
                return IssuerCheck.of(settings, documents, tools.clock());
            } catch (MethodException e) {
                throw new MethodException("error checking OIDCDiscoveryURL: " + e.text());
            }
        }
        try {
            KeySource source = new KeySource(documents, settings.keysUrl(), tools.clock());
            source.fetch();
            return new KeyCheck(settings, source);
        } catch (MethodException e) {
            throw new MethodException("error checking JWKSURL: " + e.text());
        }
    }

    @Override
    public Identity login(String bearerToken) throws MethodException {
        if (bearerToken.isEmpty()) {
            throw new MethodException("missing jwt");
        }
        return mapping.identity(check.verify(bearerToken, clock.wallMillis()));
    }

    @Override
    public Identity emptyIdentity() {
        return mapping.emptyIdentity();
    }
}
