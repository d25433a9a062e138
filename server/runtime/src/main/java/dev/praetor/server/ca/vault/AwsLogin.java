package dev.praetor.server.ca.vault;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.AwsSigner;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The IAM login of Vault's {@code aws} auth method. The server signs an {@code sts:GetCallerIdentity} request, and Vault
 * sends it to AWS to learn the signer.
 *
 * @param role the role in Vault; if it is empty, Vault uses the name of the IAM role or user
 */
record AwsLogin(String role, AwsSigner.Settings settings) {

    /** The region becomes part of a host name, and others below amazonaws.com, such as S3's, belong to anyone. */
    private static final Pattern REGION = Pattern.compile("|aws-global|[a-z]{2,4}(-[a-z]{1,16}){1,3}-[0-9]{1,2}");

    /** Reads and validates the parameters, or throws {@link RpcException}. */
    static AwsLogin read(Map<String, Object> params) {
        String type = text(params, "type");
        if (!type.isEmpty() && !type.equals("iam")) {
            throw new RpcException("the AWS login type " + quote(type)
                    + " is not supported; set type to \"iam\", or pass finished login parameters such as pkcs7");
        }
        String region = text(params, "region");
        if (!REGION.matcher(region).matches()) {
            throw new RpcException("invalid AWS region " + quote(region) + "; use a name such as us-east-1");
        }
        if (text(params, "access_key").isEmpty() != text(params, "secret_key").isEmpty()) {
            throw new RpcException("only one of access_key and secret_key is set; set both or neither");
        }
        String serverId = text(params, "header_value");
        return new AwsLogin(
                text(params, "role"),
                new AwsSigner.Settings(
                        text(params, "access_key"),
                        text(params, "secret_key"),
                        text(params, "session_token"),
                        text(params, "filename"),
                        text(params, "profile"),
                        text(params, "role_arn"),
                        text(params, "role_session_name"),
                        text(params, "web_identity_token_file"),
                        text(params, "sts_endpoint"),
                        region,
                        serverId.isEmpty() ? Map.of() : Map.of("X-Vault-AWS-IAM-Server-ID", serverId)));
    }

    /** Strips the value, so that the policy and the signer agree on whether it is set. */
    private static String text(Map<String, Object> params, String key) {
        if (params.getOrDefault(key, "") instanceof String value
                && value.strip().chars().noneMatch(Character::isISOControl)) {
            return value.strip();
        }
        throw new RpcException("'" + key + "' in the auth method's Params must be a string of one line");
    }

    private static String quote(String value) {
        return GoQuote.quote(Excerpt.of(value));
    }

    /** Returns the file that a login reads, by its parameter. A key takes precedence over both files. */
    Map<String, String> files() {
        if (!settings.accessKey().isEmpty()) {
            return Map.of();
        }
        if (!settings.webIdentityTokenFile().isEmpty()) {
            return Map.of("web_identity_token_file", settings.webIdentityTokenFile());
        }
        return settings.credentialsFile().isEmpty() ? Map.of() : Map.of("filename", settings.credentialsFile());
    }

    /** Returns whether the login signs with the credentials of the server's environment or machine. */
    boolean usesServerIdentity() {
        return settings.accessKey().isEmpty() && files().isEmpty();
    }

    /**
     * Returns the parameters that an API caller may not choose freely. They would send the server's credentials to
     * another STS, exchange them for another role's, or run another profile's {@code credential_process}.
     */
    Map<String, String> restrictedParams() {
        Map<String, String> restricted = new TreeMap<>();
        if (settings.accessKey().isEmpty()) {
            restricted.put("sts_endpoint", settings.stsEndpoint());
            if (settings.webIdentityTokenFile().isEmpty()) {
                restricted.put("role_arn", settings.roleArn());
            }
        }
        if (usesServerIdentity()) {
            restricted.put("profile", settings.profile());
        }
        restricted.values().removeIf(String::isEmpty);
        return restricted;
    }

    /**
     * Returns the parameters that can select another identity than they do in Consul. Consul assumes a role only with a
     * web identity, and prefers the environment to a file or profile.
     */
    List<String> paramsThatDifferFromConsul() {
        boolean hasKey = !settings.accessKey().isEmpty();
        if (!hasKey && !settings.webIdentityTokenFile().isEmpty()) {
            return List.of();
        }
        Map<String, String> params = new TreeMap<>(Map.of("role_arn", settings.roleArn()));
        if (!hasKey) {
            params.put("filename", settings.credentialsFile());
            params.put("profile", settings.profile());
        }
        params.values().removeIf(String::isEmpty);
        return List.copyOf(params.keySet());
    }

    /** Signs a new request for each login, because a signature expires. Blocks. */
    VaultAuth.LoginData loginData(AwsSigner signer) throws IOException {
        AwsSigner.SignedRequest request;
        try {
            request = signer.signIdentityRequest(settings);
        } catch (IOException failure) {
            throw new IOException("cannot sign the AWS login: " + failure.getMessage(), failure);
        }
        String headers = base64(JsonWriter.encode(request.headers(), Codecs.ANY));
        Map<String, Object> fields = new TreeMap<>(Map.of(
                "iam_http_request_method",
                "POST",
                "iam_request_url",
                base64(request.url().getBytes(UTF_8)),
                "iam_request_headers",
                headers,
                "iam_request_body",
                base64(request.body().getBytes(UTF_8))));
        if (!role.isEmpty()) {
            fields.put("role", role);
        }
        Stream<String> credentials = Stream.of("Authorization", "X-Amz-Security-Token")
                .flatMap(name -> request.headers().getOrDefault(name, List.of()).stream());
        return new VaultAuth.LoginData(
                fields, Stream.concat(Stream.of(headers), credentials).toList());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
