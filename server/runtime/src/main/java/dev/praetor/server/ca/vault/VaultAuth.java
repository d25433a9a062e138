package dev.praetor.server.ca.vault;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.AwsSigner;
import dev.praetor.server.ca.provider.ConfigValues;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Vault auth method.
 *
 * @param loginPath the API path, without {@code /v1/}
 * @param params the configured parameters
 * @param aws null unless the server signs an AWS login itself
 */
record VaultAuth(
        String type,
        String loginPath,
        Map<String, Object> params,
        @Nullable AwsLogin aws) {

    private static final String SERVICE_ACCOUNT_TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token";
    private static final int MAX_FILE_BYTES = 64 * 1024;

    /**
     * The body of a login request.
     *
     * @param secrets values to hide in errors
     */
    record LoginData(Map<String, Object> fields, List<String> secrets) {
        /** Omits the credentials. */
        @Override
        public String toString() {
            return "LoginData";
        }
    }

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
            case "approle", "aws", "jwt", "kubernetes", "cert", "cf", "github", "kerberos" -> "";
            case "ldap", "okta", "radius", "userpass" -> "/" + required(params, "username");
            case "oci" -> "/" + required(params, "role");
            // Praetor does not query these clouds' metadata services, so they need the finished login parameters.
            case "azure", "gcp" -> requireLoginData(type, params, "jwt");
            case "alicloud" -> requireLoginData(type, params, "identity_request_url");
            case "token" -> throw new RpcException("'token' is not an auth method; set the Token parameter instead");
            default -> throw new RpcException("auth method " + GoQuote.quote(type) + " is not supported");
        };
        boolean signs = type.equals("aws")
                && Stream.of("iam_http_request_method", "pkcs7", "identity").noneMatch(params::containsKey);
        return new VaultAuth(
                type,
                VaultSettings.apiPath("the auth method's login path", login + suffix),
                params,
                signs ? AwsLogin.read(params) : null);
    }

    private static String requireLoginData(String type, Map<String, Object> params, String... keys) {
        if (Stream.of(keys).noneMatch(params::containsKey)) {
            throw new RpcException(
                    "auth method " + GoQuote.quote(type) + " cannot obtain cloud credentials; set the parameter "
                            + String.join(" or ", keys) + ", or use approle, jwt or kubernetes");
        }
        return "";
    }

    /** Returns every file that a login reads, by its purpose. Except for AWS, that is the field that receives its content. */
    Map<String, String> files() {
        if (aws != null) {
            return aws.files();
        }
        boolean needsJwt = !params.containsKey("jwt");
        if (type.equals("kubernetes") && needsJwt) {
            return Map.of(
                    "jwt",
                    params.getOrDefault("token_path", SERVICE_ACCOUNT_TOKEN).toString());
        }
        if (type.equals("jwt") && needsJwt) {
            return Map.of("jwt", required(params, "path"));
        }
        if (type.equals("approle") && !params.containsKey("role_id")) {
            String roleFile = required(params, "role_id_file_path");
            Object secretFile = params.get("secret_id_file_path");
            return secretFile == null
                    ? Map.of("role_id", roleFile)
                    : Map.of("role_id", roleFile, "secret_id", secretFile.toString());
        }
        return Map.of();
    }

    /** Returns the body of a login request. Files are read each time, because their contents rotate. */
    LoginData loginData(AwsSigner signer) throws IOException {
        if (aws != null) {
            return aws.loginData(signer);
        }
        return new LoginData(files().isEmpty() ? params : readFiles(), List.of());
    }

    /** Returns the contents of the {@link #files}, and the role that goes with a JWT. */
    Map<String, Object> readFiles() throws IOException {
        Map<String, String> files = files();
        Map<String, Object> data = new TreeMap<>();
        if (files.containsKey("jwt")) {
            data.put("role", required(params, "role"));
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            data.put(file.getKey(), readFile(file.getValue()));
        }
        data.remove("secret_id", "");
        return data;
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
