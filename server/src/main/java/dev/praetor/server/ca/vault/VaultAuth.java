package dev.praetor.server.ca.vault;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.ca.provider.ConfigValues;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A Vault auth method.
 *
 * @param loginPath the API path, without {@code /v1/}
 * @param params the configured parameters
 */
record VaultAuth(String type, String loginPath, Map<String, Object> params) {

    private static final String SERVICE_ACCOUNT_TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token";
    private static final int MAX_FILE_BYTES = 64 * 1024;

    /** Reads and validates the settings, or throws {@link RpcException}. */
    static VaultAuth read(ConfigValues values) {
        String type = values.text("Type", "");
        String mount = values.text("MountPath", values.text("mount_path", ""));
        Map<String, Object> params = new TreeMap<>();
        Map<?, ?> given = values.object("Params");
        if (given != null) {
            given.forEach((key, value) -> {
                if (value != null) {
                    params.put(String.valueOf(key), value);
                }
            });
        }
        String login = "auth/" + (mount.isEmpty() ? type : mount.replaceAll("^/+|/+$", "")) + "/login";
        String suffix = switch (type) {
            case "approle", "jwt", "kubernetes", "cert", "cf", "github", "kerberos" -> "";
            case "ldap", "okta", "radius", "userpass" -> "/" + required(params, "username");
            case "oci" -> "/" + required(params, "role");
            // Praetor does not query cloud metadata services, so these need the finished login parameters.
            case "aws" -> requireLoginData(type, params, "iam_http_request_method", "pkcs7", "identity");
            case "azure", "gcp" -> requireLoginData(type, params, "jwt");
            case "alicloud" -> requireLoginData(type, params, "identity_request_url");
            case "token" -> throw new RpcException("'token' is not an auth method; set the Token parameter instead");
            default -> throw new RpcException("auth method " + GoQuote.quote(type) + " is not supported");
        };
        return new VaultAuth(type, login + suffix, params);
    }

    private static String requireLoginData(String type, Map<String, Object> params, String... keys) {
        if (Stream.of(keys).noneMatch(params::containsKey)) {
            throw new RpcException(
                    "auth method " + GoQuote.quote(type) + " cannot obtain cloud credentials; set the parameter "
                            + String.join(" or ", keys) + ", or use approle, jwt or kubernetes");
        }
        return "";
    }

    /** Returns the body of a login request. Files are read each time, because their contents rotate. */
    Map<String, Object> loginData() throws IOException {
        boolean needsJwt = !params.containsKey("jwt");
        if (type.equals("kubernetes") && needsJwt) {
            String file =
                    params.getOrDefault("token_path", SERVICE_ACCOUNT_TOKEN).toString();
            return Map.of("role", required(params, "role"), "jwt", readFile(file));
        }
        if (type.equals("jwt") && needsJwt) {
            return Map.of("role", required(params, "role"), "jwt", readFile(required(params, "path")));
        }
        if (type.equals("approle") && !params.containsKey("role_id")) {
            String roleId = readFile(required(params, "role_id_file_path"));
            Object secretFile = params.get("secret_id_file_path");
            String secretId = secretFile == null ? "" : readFile(secretFile.toString());
            return secretId.isEmpty() ? Map.of("role_id", roleId) : Map.of("role_id", roleId, "secret_id", secretId);
        }
        return params;
    }

    private static String required(Map<String, Object> params, String key) {
        if (params.get(key) instanceof String value && !value.isBlank()) {
            return value;
        }
        throw new RpcException("missing '" + key + "' value in the auth method's Params");
    }

    private static String readFile(String file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            content = in.readNBytes(MAX_FILE_BYTES + 1);
        } catch (IOException failure) {
            throw new IOException("open " + file + ": " + FileErrors.reason(failure), failure);
        }
        if (content.length > MAX_FILE_BYTES) {
            throw new IOException(file + " is larger than the limit of " + MAX_FILE_BYTES + " bytes");
        }
        return new String(content, StandardCharsets.UTF_8).strip();
    }

    /** Omits the parameters. */
    @Override
    public String toString() {
        return "VaultAuth[type=" + type + "]";
    }
}
