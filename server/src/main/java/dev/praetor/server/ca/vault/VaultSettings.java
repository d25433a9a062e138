package dev.praetor.server.ca.vault;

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

    record Tls(String caFile, String caPath, String certFile, String keyFile, String serverName, boolean skipVerify) {}

    /** Reads and validates the settings, or throws {@link RpcException}. */
    static VaultSettings read(ConfigValues values) {
        String token = values.text("Token", "");
        Map<?, ?> auth =
                values.object("AuthMethod") == null ? values.object("auth_method") : values.object("AuthMethod");
        if (token.isEmpty() && auth == null) {
            throw new RpcException("must provide a Vault token or configure a Vault auth method");
        }
        if (!token.isEmpty() && auth != null) {
            throw new RpcException("only one of Vault token or Vault auth method can be provided, but not both");
        }
        Mount root = mount(values, "RootPKI", "must provide a valid path to a root PKI backend");
        Mount intermediate =
                mount(values, "IntermediatePKI", "must provide a valid path for the intermediate PKI backend");
        CommonSettings common = CommonSettings.read(values);
        String address = values.text("Address", Objects.requireNonNullElse(System.getenv("VAULT_ADDR"), ""));
        if (!address.startsWith("http://") && !address.startsWith("https://")) {
            throw new RpcException("must provide a Vault address that starts with http:// or https://");
        }
        return new VaultSettings(
                address.replaceFirst("/+$", ""),
                token,
                auth == null ? null : VaultAuth.read(new ConfigValues(auth)),
                values.text("Namespace", ""),
                root,
                intermediate,
                new Tls(
                        values.text("CAFile", ""),
                        values.text("CAPath", ""),
                        values.text("CertFile", ""),
                        values.text("KeyFile", ""),
                        values.text("TLSServerName", ""),
                        values.flag("TLSSkipVerify")),
                common);
    }

    private static Mount mount(ConfigValues values, String prefix, String error) {
        String path = values.text(prefix + "Path", "").replaceAll("^/+|/+$", "");
        if (path.isEmpty()) {
            throw new RpcException(error);
        }
        String namespace = values.text(prefix + "Namespace", "");
        return new Mount(namespace.isEmpty() ? values.text("Namespace", "") : namespace, path);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "VaultSettings[root=" + root + ", intermediate=" + intermediate + "]";
    }
}
