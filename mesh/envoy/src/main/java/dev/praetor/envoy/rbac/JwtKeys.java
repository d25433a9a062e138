package dev.praetor.envoy.rbac;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.model.config.intention.JSONWebKeySet;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.config.intention.LocalJWKS;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Where a service's JWT keys come from, in ascending order of the risk that Envoy rejects the listener. Only Envoy can
 * tell whether a file exists on its host, or whether it supports a key.
 */
public enum JwtKeys {
    NONE,
    REMOTE,
    INLINE,
    FILE;

    /** Returns the riskiest source among the providers that a service's intentions name. */
    public static JwtKeys read(Reader reader, String service) {
        List<String> names = JwtProviders.namedBy(reader.get(new Input.Intentions(service)));
        Map<String, JWTProviderConfigEntry> providers =
                names.isEmpty() ? Map.of() : JwtProviders.read(reader).byName();
        return names.stream()
                .filter(providers::containsKey)
                .map(providers::get)
                .map(JwtKeys::of)
                .max(Comparator.naturalOrder())
                .orElse(NONE);
    }

    private static JwtKeys of(JWTProviderConfigEntry provider) {
        JSONWebKeySet keys = provider.jsonWebKeySet();
        LocalJWKS local = keys == null ? null : keys.local();
        if (local == null) {
            return REMOTE;
        }
        return local.filename().isEmpty() ? INLINE : FILE;
    }
}
