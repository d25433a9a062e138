package dev.praetor.server.auth.method;

import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebClient;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.text.XmlElement;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends pre-signed requests to the configured endpoints, or to AWS by default. Never follows redirects.
 * Blocking and thread-safe.
 *
 * <p>Only HTTPS requests use a proxy. The caller chooses the {@code Host} header, and a proxy that could read it might
 * forward the request to that host, whose response would then decide the caller's identity.
 */
final class AwsApi {

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofMinutes(1));

    /** No retry starts after this, whatever the Config allows, because a client is waiting. */
    private static final Duration RETRY_DEADLINE = Duration.ofSeconds(20);

    private final WebClient client;
    private final Clock clock;
    private final AwsSettings settings;

    AwsApi(AwsSettings settings, MethodTools tools) {
        this.settings = settings;
        this.clock = tools.clock();
        this.client = tools.withHttpsProxyOnly().client(null);
    }

    /** The signer of a request. */
    record Caller(String arn, String userId, String account) {}

    /** The role or user behind a caller. */
    record Entity(String arn, String id, String path, Map<String, String> tags) {}

    /**
     * @throws MethodException with Consul's message if AWS does not identify the caller
     */
    Caller fetchCaller(SignedRequest request) throws MethodException {
        String body = send(request, settings.stsEndpoint(), "sts");
        XmlElement response;
        try {
            response = XmlElement.parse(body.strip().getBytes(StandardCharsets.UTF_8));
        } catch (IOException malformed) {
            throw new MethodException("error parsing STS response");
        }
        if (!response.name().equals("GetCallerIdentityResponse")) {
            throw new MethodException("error parsing STS response");
        }
        List<XmlElement> identities = response.all("GetCallerIdentityResult");
        if (identities.size() != 1) {
            throw new MethodException("received " + identities.size() + " identities in STS response but expected 1");
        }
        XmlElement identity = identities.getFirst();
        return new Caller(identity.text("Arn"), identity.text("UserId"), identity.text("Account"));
    }

    /**
     * Fetches the role or user named in a request.
     *
     * @param action {@code GetRole} or {@code GetUser}
     * @throws MethodException with Consul's message if AWS does not return it
     */
    Entity entity(SignedRequest request, String action) throws MethodException {
        String body = send(request, settings.iamEndpoint(), "iam");
        try {
            return entity(body, action);
        } catch (MethodException | IOException malformed) {
            throw new MethodException("error parsing IAM response: " + malformed.getMessage());
        }
    }

    private static Entity entity(String body, String action) throws MethodException, IOException {
        if (!body.startsWith("<")) {
            throw new MethodException("body of GetRole or GetUser is invalid");
        }
        XmlElement response = XmlElement.parse(body.getBytes(StandardCharsets.UTF_8));
        if (!response.name().equals(action + "Response")) {
            throw new MethodException(
                    "expected element type <" + action + "Response> but have <" + response.name() + ">");
        }
        String kind = action.substring("Get".length());
        List<XmlElement> entities = response.all(action + "Result", kind);
        if (entities.size() != 1) {
            throw new MethodException(
                    "received " + entities.size() + " identities in " + action + " response but expected 1");
        }
        XmlElement entity = entities.getFirst();
        Map<String, String> tags = new HashMap<>();
        entity.all("Tags", "member").forEach(tag -> tags.put(tag.text("Key"), tag.text("Value")));
        return new Entity(entity.text("Arn"), entity.text(kind + "Id"), entity.text("Path"), tags);
    }

    /**
     * @param endpoint the configured endpoint; {@code null} for the AWS endpoint that the request was signed for
     */
    private String send(SignedRequest request, @Nullable Url endpoint, String service) throws MethodException {
        WebResponse response =
                sendWithRetries(request.to(endpoint == null ? AmazonHosts.endpoint(request.url(), service) : endpoint));
        if (!response.header("content-type").equals("text/xml")) {
            throw new MethodException("response body is invalid");
        }
        if (response.code() != 200) {
            throw new MethodException("received error code " + response.code() + ": " + response.excerpt());
        }
        return response.text();
    }

    private WebResponse sendWithRetries(WebRequest request) throws MethodException {
        long start = clock.nanoTime();
        for (long attempt = 1; ; attempt++) {
            String failure = "";
            try {
                WebResponse response = client.call(request);
                if (!isRetryable(response.code())) {
                    return response;
                }
            } catch (IOException failed) {
                failure = ": " + failed.getMessage();
            }
            Duration backoff = BACKOFF.exact(attempt);
            long next = clock.nanoTime() - start + backoff.toNanos();
            if (attempt > settings.retries() || next > RETRY_DEADLINE.toNanos()) {
                throw new MethodException("error making request: POST " + request.url() + " giving up after " + attempt
                        + " attempt(s)" + failure);
            }
            sleep(backoff);
        }
    }

    private static boolean isRetryable(int code) {
        return code == 429 || code >= 500 && code != 501;
    }

    private static void sleep(Duration time) throws MethodException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new MethodException("error making request: interrupted");
        }
    }
}
