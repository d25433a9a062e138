package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.json.JsonText;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client for the two Kubernetes API calls that a login needs. Passes on the API server's error messages. Blocking and
 * thread-safe.
 *
 * @param base the API server's URL
 * @param token the bearer token for the API server
 */
record KubernetesApi(RetryAfter client, Url base, String token) {

    private static final String REVIEWS = "tokenreviews.authentication.k8s.io";

    /** The validated Config. */
    record Settings(Url base, List<X509Certificate> trusted, String token) {
        static Settings of(Map<String, @Nullable Object> config) throws MethodException {
            ConfigReader reader = new ConfigReader(config);
            String host = reader.string("Host");
            String caPem = reader.string("CACert");
            String token = reader.string("ServiceAccountJWT");
            reader.finish();
            require("Host", host);
            require("CACert", caPem);
            List<X509Certificate> trusted = KubernetesApi.trusted(caPem);
            require("ServiceAccountJWT", token);
            try {
                SignedToken.parse(token);
            } catch (MethodException malformed) {
                throw new MethodException("Config.ServiceAccountJWT is not a valid JWT: " + malformed.text());
            }
            return new Settings(parseHost(host), trusted, token.strip());
        }

        /** Omits the token. */
        @Override
        public String toString() {
            return "KubernetesApi.Settings";
        }
    }

    /** Creates the client without sending a request. */
    static KubernetesApi of(Map<String, @Nullable Object> config, MethodTools tools) throws MethodException {
        Settings settings = Settings.of(config);
        Redirects redirects = Redirects.withinOrigin(tools.client(settings.trusted()));
        return new KubernetesApi(
                new RetryAfter(redirects, tools.clock(), tools.timers()), settings.base(), settings.token());
    }

    private static void require(String name, String value) throws MethodException {
        if (value.isEmpty()) {
            throw new MethodException("Config." + name + " is required");
        }
    }

    private static List<X509Certificate> trusted(String pem) throws MethodException {
        try {
            List<X509Certificate> trusted = ConfiguredKeys.certificates(pem);
            if (!trusted.isEmpty()) {
                return trusted;
            }
        } catch (MethodException malformed) {
            throw new MethodException("error parsing kubernetes ca cert: " + malformed.text());
        }
        throw new MethodException(
                "error parsing kubernetes ca cert: data does not contain any valid RSA or ECDSA certificates");
    }

    /** Accepts a URL, or a host with an optional port, which implies HTTPS. */
    private static Url parseHost(String host) throws MethodException {
        boolean hasScheme = host.contains("://");
        Url url = MethodUrls.parse(hasScheme ? host : "https://" + host);
        if (url.authority().isEmpty() || !hasScheme && !List.of("", "/").contains(url.path())) {
            throw new MethodException("host must be a URL or a host:port pair: " + GoQuote.quote(Url.redacted(host)));
        }
        return url;
    }

    /** Submits a {@code TokenReview} and returns the result. */
    Map<?, ?> review(String jwt) throws MethodException {
        StringBuilder body = new StringBuilder(
                "{\"kind\":\"TokenReview\",\"apiVersion\":\"authentication.k8s.io/v1\",\"spec\":{\"token\":");
        JsonText.quote(body, jwt);
        Url url = base.with("/apis/authentication.k8s.io/v1/tokenreviews", "");
        return call(WebRequest.post(url, headers(), body.append("}}").toString()), "post " + REVIEWS);
    }

    /** Fetches a {@code ServiceAccount}. */
    Map<?, ?> serviceAccount(String namespace, String name) throws MethodException {
        checkPathSegment("namespace", namespace);
        checkPathSegment("resource name", name);
        Url url = base.with("/api/v1/namespaces/" + namespace + "/serviceaccounts/" + name, "");
        return call(WebRequest.get(url, headers()), "get serviceaccounts " + name);
    }

    /** Validates a name that becomes a path segment. Kubernetes names consist of letters, digits, hyphens and dots. */
    private static void checkPathSegment(String kind, String name) throws MethodException {
        if (name.isEmpty()) {
            throw new MethodException("resource name may not be empty");
        }
        if (name.equals(".") || name.equals("..")) {
            throw new MethodException("invalid " + kind + " " + GoQuote.quote(name) + ": [may not be '" + name + "']");
        }
        for (int at = 0; at < name.length(); at++) {
            char character = name.charAt(at);
            if (character <= ' ' || character >= 0x7f || "/%?#".indexOf(character) >= 0) {
                throw new MethodException(
                        "invalid " + kind + " " + GoQuote.quote(name) + ": [may not contain '" + character + "']");
            }
        }
    }

    private Map<String, List<String>> headers() {
        return Map.of(
                "Accept", List.of("application/json"),
                "Authorization", List.of("Bearer " + token),
                "Content-Type", List.of("application/json"));
    }

    private Map<?, ?> call(WebRequest request, String description) throws MethodException {
        WebResponse response;
        try {
            response = client.send(request);
        } catch (IOException failed) {
            throw new MethodException(String.valueOf(failed.getMessage()));
        }
        JsonObject object = null;
        String error = "";
        try {
            object = JsonObject.parse(response.body(), "struct");
        } catch (MethodException malformed) {
            error = "couldn't get version/kind; json parse error: " + malformed.text();
        }
        if (object != null && "Status".equals(object.get("kind")) && object.get("message") instanceof String message) {
            throw new MethodException(message);
        }
        if (response.code() < 200 || response.code() > 299) {
            throw new MethodException(reason(response.code()) + " (" + description + ")");
        }
        if (object == null) {
            throw new MethodException(error);
        }
        return object.members();
    }

    /** Returns the message that Consul's Kubernetes client uses for a response without a reason. */
    private static String reason(int code) {
        return switch (code) {
            case 401 -> "the server has asked for the client to provide credentials";
            case 403 -> "unknown";
            case 404 -> "the server could not find the requested resource";
            case 429 -> "the server has received too many requests and has asked us to try again later";
            case 503 -> "the server is currently unable to handle the request";
            default ->
                code >= 500
                        ? "an error on the server (\"unknown\") has prevented the request from succeeding"
                        : "the server responded with the status code " + code + " but did not return more information";
        };
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "KubernetesApi[]";
    }
}
