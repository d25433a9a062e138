package dev.praetor.server.ca.vault;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.PkiException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One PKI secrets engine in Vault. Blocking and thread-safe. */
record PkiMount(VaultClient client, VaultSettings.Mount mount) {

    private static final int NOT_FOUND = 404;

    record Issuer(String id, String keyId, Certificate certificate) {}

    /** Returns the default issuer's certificate: null if the engine is not mounted, and empty if it has no issuer. */
    @Nullable
    String certificate() throws IOException {
        VaultResponse response = read("ca/pem");
        if (response.code() == NOT_FOUND) {
            return null;
        }
        // Depending on its version, Vault reports a missing default issuer as an error.
        return !response.isSuccess() && response.body().contains("no default issuer")
                ? ""
                : response.requireSuccess().body().strip();
    }

    VaultResponse read(String path) throws IOException {
        return client.call("GET", mount.namespace(), mount.path() + "/" + path, null);
    }

    VaultResponse write(String path, Map<String, ?> body) throws IOException {
        return client.call("PUT", mount.namespace(), mount.path() + "/" + path, body);
    }

    /** Calls an endpoint that signs a certificate. */
    Certificate sign(String path, Map<String, ?> body) throws IOException {
        return Certificate.parse(write(path, body).requireSuccess().text("data", "certificate"));
    }

    void create(String description, Map<String, String> config) throws IOException {
        client.call(
                        "POST",
                        mount.namespace(),
                        "sys/mounts/" + mount.path(),
                        Map.of("type", "pki", "description", description, "config", config))
                .requireSuccess();
    }

    /** Applies the settings that a policy for mounts that Vault's operators manage may deny. */
    void tune(Map<String, String> lease) {
        client.attempt("POST", mount.namespace(), "sys/mounts/" + mount.path() + "/tune", lease);
        attempt("PUT", "config/auto-tidy", Map.of("enabled", true, "tidy_expired_issuers", true));
    }

    private @Nullable VaultResponse attempt(String method, String path, @Nullable Map<String, ?> body) {
        return client.attempt(method, mount.namespace(), mount.path() + "/" + path, body);
    }

    /** Deletes a key, unless an issuer uses it, which Vault checks. */
    void discardKey(@Nullable Object keyId) {
        if (keyId instanceof String id && !id.isEmpty()) {
            attempt("DELETE", "key/" + id, null);
        }
    }

    /** Returns the default issuer, or null if there is none or it cannot be read. */
    @Nullable
    Issuer defaultIssuer() {
        VaultResponse found = attempt("GET", "issuer/default", null);
        try {
            return found == null
                    ? null
                    : new Issuer(
                            found.text("data", "issuer_id"),
                            found.text("data", "key_id"),
                            Certificate.parse(found.text("data", "certificate")));
        } catch (IOException | PkiException unusable) {
            return null;
        }
    }

    /** Deletes an issuer and its key, unless it has become the default again. */
    void discard(Issuer replaced) {
        Issuer current = defaultIssuer();
        if (current != null && !current.id().equals(replaced.id())) {
            var _ = delete(replaced);
        }
    }

    /** Deletes an issuer and its key, and returns whether the issuer is gone. */
    boolean delete(Issuer issuer) {
        boolean deleted = attempt("DELETE", "issuer/" + issuer.id(), null) != null;
        discardKey(issuer.keyId());
        return deleted;
    }

    /** Imports the certificate for a key that the engine has generated, and makes it the default issuer. */
    void install(Certificate signed, @Nullable Object keyId) throws IOException {
        VaultResponse imported = write("intermediate/set-signed", Map.of("certificate", signed.pem()))
                .requireSuccess();
        // Before Vault 1.11, an engine has only one issuer.
        if (keyId == null) {
            return;
        }
        Map<?, ?> keys = imported.find("data", "mapping") instanceof Map<?, ?> mapping ? mapping : Map.of();
        Object issuer = keys.entrySet().stream()
                .filter(entry -> keyId.equals(entry.getValue()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(
                        () -> new IOException("Vault did not match the certificate to its key in " + mount.path()));
        Map<String, Object> config = new HashMap<>();
        if (read("config/issuers").requireSuccess().find("data") instanceof Map<?, ?> current
                && current.get("default_follows_latest_issuer") instanceof Boolean follows) {
            config.put("default_follows_latest_issuer", follows);
        }
        config.put("default", issuer);
        write("config/issuers", config).requireSuccess();
    }
}
