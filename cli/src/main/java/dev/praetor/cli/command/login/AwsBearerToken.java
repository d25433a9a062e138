package dev.praetor.cli.command.login;

import dev.praetor.agent.aws.AwsCaller;
import dev.praetor.cli.format.IndentedJson;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds a bearer token for {@code aws-iam} auth methods: a signed but unsent {@code GetCallerIdentity} request. The
 * server sends it to AWS and trusts the response. The token may embed a second request for the IAM user or role.
 * Immutable.
 */
final class AwsBearerToken {

    private static final String ENTITY = "X-Consul-Iam-Getentity-";

    private final AwsCaller caller;
    private final AwsRegion region;
    private final Map<String, String> serverIdHeader;

    /**
     * Creates a builder.
     *
     * @param serverId the server ID header value that the auth method requires, or empty
     */
    AwsBearerToken(AwsCaller caller, AwsRegion region, String serverId) {
        this.caller = caller;
        this.region = region;
        this.serverIdHeader = serverId.isEmpty() ? Map.of() : Map.of("X-Consul-Iam-Serverid", serverId);
    }

    /** Returns the token. */
    String sign() {
        return sign(serverIdHeader);
    }

    /** Returns the token with an embedded request for the IAM user or role. */
    String signWith(AwsEntity entity) {
        URI url = entity.endpoint();
        Map<String, String> extraHeaders = new TreeMap<>(serverIdHeader);
        extraHeaders.put(ENTITY + "Method", "POST");
        extraHeaders.put(ENTITY + "Url", url.toString());
        extraHeaders.put(ENTITY + "Body", entity.request());
        extraHeaders.put(
                ENTITY + "Headers",
                new String(
                        IndentedJson.compact(
                                caller.sign(url, "iam", entity.region(), entity.request(), serverIdHeader)),
                        StandardCharsets.UTF_8));
        return sign(extraHeaders);
    }

    private String sign(Map<String, String> extraHeaders) {
        Map<String, List<String>> headers =
                caller.sign(region.endpoint(), "sts", region.name(), AwsCaller.IDENTITY_FORM, extraHeaders);
        Map<String, String> token = new TreeMap<>();
        token.put("iam_http_request_method", "POST");
        token.put("iam_request_url", base64(region.endpoint().toString().getBytes(StandardCharsets.UTF_8)));
        token.put("iam_request_body", base64(AwsCaller.IDENTITY_FORM.getBytes(StandardCharsets.UTF_8)));
        token.put("iam_request_headers", base64(IndentedJson.compact(headers)));
        return new String(IndentedJson.compact(token), StandardCharsets.UTF_8);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
