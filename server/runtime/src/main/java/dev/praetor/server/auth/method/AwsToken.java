package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoBase64;
import dev.praetor.base.go.GoQuote;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An AWS login token: a signed {@code sts:GetCallerIdentity} request, whose headers may embed a signed
 * {@code iam:GetRole} or {@code iam:GetUser} request.
 *
 * @param entity the embedded request; {@code null} if the auth method does not need it
 * @param entityAction the embedded request's action; empty if there is none
 */
record AwsToken(SignedRequest identity, @Nullable SignedRequest entity, String entityAction) {

    private static final String ENTITY = "X-Consul-IAM-GetEntity-";
    private static final String BODY = ENTITY + "Body";

    /** The standard signature headers. Any other {@code X-Amz-…} header might change how AWS handles the request. */
    private static final Set<String> DEFAULT_HEADERS = Set.of(
            "x-amz-algorithm",
            "x-amz-content-sha256",
            "x-amz-credential",
            "x-amz-date",
            "x-amz-security-token",
            "x-amz-signature",
            "x-amz-signedheaders");

    /**
     * @throws MethodException with Consul's message if the token requests any other action
     */
    static AwsToken parse(String token, AwsSettings settings) throws MethodException {
        SignedRequest identity = identity(token);
        try {
            ActionForm.parse(identity.body(), List.of("GetCallerIdentity"), Set.of("Version"));
        } catch (MethodException unexpected) {
            throw new MethodException("iam_request_body error: " + unexpected.text());
        }
        for (String name : identity.headers().keySet()) {
            String lower = name.toLowerCase(Locale.ROOT);
            if (lower.startsWith("x-amz-")
                    && !DEFAULT_HEADERS.contains(lower)
                    && settings.allowedHeaders().stream().noneMatch(name::equalsIgnoreCase)) {
                throw new MethodException("invalid request header: " + canonical(lower));
            }
        }
        if (!settings.entityDetails()) {
            return new AwsToken(identity, null, "");
        }
        SignedRequest entity = entity(identity);
        return new AwsToken(identity, entity, entityAction(entity.body()));
    }

    private static SignedRequest identity(String token) throws MethodException {
        String method;
        SignedRequest request;
        try {
            JsonObject fields = JsonObject.parse(token.getBytes(StandardCharsets.UTF_8), "struct");
            method = fields.text("iam_http_request_method");
            String url = decodeBase64(fields.text("iam_request_url"));
            Map<String, List<String>> headers = SignedRequest.headers(decodeBase64(fields.text("iam_request_headers")));
            String body = decodeBase64(fields.text("iam_request_body"));
            request = new SignedRequest(AwsSettings.parseAbsoluteUrl(url), headers, body);
        } catch (MethodException malformed) {
            throw new MethodException("invalid token: " + malformed.text());
        }
        if (!method.equals("POST")) {
            throw new MethodException("iam_http_request_method must be POST");
        }
        return request;
    }

    private static String decodeBase64(String base64) throws MethodException {
        GoBase64.Decoded decoded = GoBase64.decode(base64);
        if (!decoded.error().isEmpty()) {
            throw new MethodException(decoded.error());
        }
        return new String(decoded.bytes(), StandardCharsets.UTF_8);
    }

    private static String canonical(String name) {
        StringBuilder canonical = new StringBuilder(name);
        for (int at = 0; at < name.length(); at++) {
            if (at == 0 || name.charAt(at - 1) == '-') {
                canonical.setCharAt(at, Character.toUpperCase(name.charAt(at)));
            }
        }
        return canonical.toString();
    }

    private static SignedRequest entity(SignedRequest identity) throws MethodException {
        String method = identity.onlyHeader(ENTITY + "Method");
        String url = identity.onlyHeader(ENTITY + "URL");
        Map<String, List<String>> headers = SignedRequest.headers(identity.onlyHeader(ENTITY + "Headers"));
        String body = identity.onlyHeader(BODY);
        if (!method.equals("POST")) {
            throw new MethodException("iam_request_headers[" + ENTITY + "Method] must be POST");
        }
        return new SignedRequest(AwsSettings.parseAbsoluteUrl(url), headers, body);
    }

    private static String entityAction(String body) throws MethodException {
        ActionForm form;
        try {
            form = ActionForm.parse(body, List.of("GetRole", "GetUser"), Set.of("RoleName", "UserName", "Version"));
        } catch (MethodException unexpected) {
            throw new MethodException("iam_request_headers[" + BODY + "] error: " + unexpected.text());
        }
        boolean role = form.action().equals("GetRole");
        if (form.has("RoleName") != role || form.has("UserName") == role) {
            throw new MethodException("iam_request_headers[" + GoQuote.quote(BODY) + "] error: invalid request body "
                    + GoQuote.quote(body));
        }
        return form.action();
    }
}
