package dev.praetor.server.ca.vault;

import dev.praetor.base.go.GoQuote;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.ca.provider.CommonSettings;
import dev.praetor.server.ca.provider.ConfigValues;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the Vault provider.
 *
 * @param token a static token; empty if {@code auth} is set
 * @param namespace the namespace for logins and tokens
 * @param root unused in a secondary datacenter, where its path may be empty
 */
record VaultSettings(
        String address,
        String token,
        @Nullable VaultAuth auth,
        String namespace,
        Mount root,
        Mount intermediate,
        Tls tls,
        CommonSettings common) {

    /**
     * A PKI secrets engine.
     *
     * @param path without slashes at either end
     */
    record Mount(String namespace, String path) {}

    /** As in Vault's own client, the {@code VAULT_*} variables are the defaults. */
    record Tls(
            String caFile,
            String caPem,
            String caPath,
            String certFile,
            String keyFile,
            String serverName,
            boolean skipVerify) {

        static Tls read(ConfigValues values, Map<String, String> environment) {
            // A configured CA replaces all of the environment's, whatever their precedence.
            boolean hasCa = !values.text("CAFile", "").isEmpty()
                    || !values.text("CAPath", "").isEmpty();
            Map<String, String> cas = hasCa ? Map.of() : environment;
            return new Tls(
                    text(values, "CAFile", cas.get("VAULT_CACERT")),
                    cas.getOrDefault("VAULT_CACERT_BYTES", ""),
                    text(values, "CAPath", cas.get("VAULT_CAPATH")),
                    text(values, "CertFile", environment.get("VAULT_CLIENT_CERT")),
                    text(values, "KeyFile", environment.get("VAULT_CLIENT_KEY")),
                    text(values, "TLSServerName", environment.get("VAULT_TLS_SERVER_NAME")),
                    values.flag("TLSSkipVerify")
                            || environment.getOrDefault("VAULT_SKIP_VERIFY", "").matches("(?i)1|t|true"));
        }
    }

    /** Reads and validates the settings, or throws {@link RpcException}. */
    static VaultSettings read(ConfigValues values, boolean primary, Map<String, String> environment) {
        String token = values.text("Token", "");
        Map<?, ?> auth = authMethod(values);
        if (token.isEmpty() && auth == null) {
            throw new RpcException("must provide a Vault token or configure a Vault auth method");
        }
        if (!token.isEmpty() && auth != null) {
            throw new RpcException("only one of Vault token or Vault auth method can be provided, but not both");
        }
        String namespace = text(values, "Namespace", environment.get("VAULT_NAMESPACE"));
        Mount root = mount(values, "RootPKI", namespace);
        if (primary && root.path().isEmpty()) {
            throw new RpcException("must provide a valid path to a root PKI backend");
        }
        Mount intermediate = mount(values, "IntermediatePKI", namespace);
        if (intermediate.path().isEmpty()) {
            throw new RpcException("must provide a valid path for the intermediate PKI backend");
        }
        CommonSettings common = CommonSettings.read(values);
        String address = address(values, environment);
        if (!address.startsWith("http://") && !address.startsWith("https://")) {
            throw new RpcException("must provide a Vault address that starts with http:// or https://");
        }
        return new VaultSettings(
                address,
                token,
                auth == null ? null : VaultAuth.read(new ConfigValues(auth)),
                namespace,
                root,
                intermediate,
                Tls.read(values, environment),
                common);
    }

    static String address(ConfigValues values, Map<String, String> environment) {
        return text(values, "Address", environment.get("VAULT_ADDR")).replaceFirst("/+$", "");
    }

    static @Nullable Map<?, ?> authMethod(ConfigValues values) {
        return values.object("AuthMethod") == null ? values.object("auth_method") : values.object("AuthMethod");
    }

    private static Mount mount(ConfigValues values, String prefix, String namespace) {
        return new Mount(
                text(values, prefix + "Namespace", namespace),
                apiPath(prefix + "Path", values.text(prefix + "Path", "")));
    }

    /** Trims slashes, and rejects a path that would turn the provider's requests into other Vault requests. */
    static String apiPath(String key, String path) {
        String decoded = path.replaceAll("(?i)%2e", ".").replaceAll("(?i)%2f", "/");
        if (path.contains("?") || path.contains("#") || ("/" + decoded + "/").contains("/../")) {
            throw new RpcException(key + " must not contain '?', '#' or a '..' segment, got " + GoQuote.quote(path));
        }
        return path.replaceAll("^/+|/+$", "");
    }

    private static String text(ConfigValues values, String key, @Nullable String ifEmpty) {
        String text = values.text(key, "");
        return text.isEmpty() ? Objects.requireNonNullElse(ifEmpty, "") : text;
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "VaultSettings[root=" + root + ", intermediate=" + intermediate + "]";
    }
}
