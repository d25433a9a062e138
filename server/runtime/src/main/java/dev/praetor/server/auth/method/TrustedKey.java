package dev.praetor.server.auth.method;

import java.security.PublicKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A trusted signing key.
 *
 * @param id the key ID that tokens refer to, or empty
 */
record TrustedKey(String id, PublicKey key) {

    private static final Logger LOG = LoggerFactory.getLogger("server.authmethod");

    /**
     * Returns the public keys of a key set, skipping other key types as RFC 7517 recommends.
     *
     * @throws MethodException with Go's message if the JSON is not a key set
     */
    static List<TrustedKey> parseJwks(byte[] json) throws MethodException {
        Object keys = JsonObject.parse(json, "jose.JSONWebKeySet").get("keys");
        if (keys != null && !(keys instanceof List<?>)) {
            throw JsonObject.wrongType(keys, "struct field JSONWebKeySet.keys of type []jose.JSONWebKey");
        }
        List<TrustedKey> trusted = new ArrayList<>();
        for (Object each : keys == null ? List.of() : (List<?>) keys) {
            TrustedKey key = each instanceof Map<?, ?> map ? of(map) : null;
            if (key != null) {
                trusted.add(key);
            }
        }
        return trusted;
    }

    private static @Nullable TrustedKey of(Map<?, ?> members) {
        // Some issuers write absent members as null, which the library rejects.
        Map<String, Object> nonNullMembers = new HashMap<>();
        members.forEach((name, value) -> {
            if (value != null) {
                nonNullMembers.put(String.valueOf(name), value);
            }
        });
        try {
            JsonWebKey key = JsonWebKey.Factory.newJwk(nonNullMembers);
            if (key instanceof PublicJsonWebKey pair && pair.getPublicKey() != null) {
                return new TrustedKey(key.getKeyId() == null ? "" : key.getKeyId(), pair.getPublicKey());
            }
        } catch (JoseException | RuntimeException unusable) {
            LOG.atDebug().addKeyValue("error", unusable.getMessage()).log("skipping an unusable key in the key set");
        }
        return null;
    }
}
