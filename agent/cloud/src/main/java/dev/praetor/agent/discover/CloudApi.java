package dev.praetor.agent.discover;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.agent.discover.CloudEnvironment.Call;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.text.Excerpt;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.base.text.TextException;
import dev.praetor.base.text.XmlElement;
import dev.praetor.base.time.Backoff;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The HTTP requests of one discovery attempt: retries, paging, and errors without secrets. Blocking and not
 * thread-safe.
 */
final class CloudApi {

    static final String FORM = "application/x-www-form-urlencoded";
    static final String AZURE_METADATA_HEADER = "Metadata";

    /** The error codes of AWS and the reasons of GCE that a client error can carry although a retry may succeed. */
    private static final Pattern TRANSIENT_ERROR = Pattern.compile(
            "<Code>(Throttling|RequestThrottled|EC2Throttled|RequestLimitExceeded|RequestTimeout)|[rR]ateLimitExceeded");

    private static final int MAX_RETRIES = 2;
    private static final int MAX_PAGES = 1000;
    private static final int MAX_ERROR_LENGTH = 600;

    /** A longer {@code Retry-After} fails the attempt, and {@code retry_interval} applies instead. */
    private static final long MAX_RETRY_SECONDS = 10;

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(MAX_RETRY_SECONDS));

    private final CloudEnvironment environment;
    private final Set<String> secrets = new HashSet<>();

    interface Pager {
        /**
         * Fetches one page and returns the next page's token, which is empty after the last page.
         *
         * @param token empty for the first page
         */
        String fetch(String token) throws IOException;
    }

    CloudApi(CloudEnvironment environment) {
        this.environment = environment;
    }

    CloudEnvironment environment() {
        return environment;
    }

    /** Returns the value, and hides it in errors from now on, because servers may quote a request. */
    String secret(String value) {
        if (!value.isEmpty()) {
            secrets.add(value);
            secrets.add(encode(value));
        }
        return value;
    }

    /** Returns a message that is safe to log. */
    String redact(String message) {
        String redacted = message;
        for (String secret : secrets) {
            redacted = redacted.replace(secret, "hidden");
        }
        return Excerpt.of(redacted, MAX_ERROR_LENGTH);
    }

    /** Sends a request, retries throttling and server errors, and requires a 200 response. */
    WebResponse send(Call call) throws IOException {
        return send(call, Set.of(200));
    }

    WebResponse send(Call call, Set<Integer> expectedCodes) throws IOException {
        WebResponse response = sendWithRetries(call);
        if (!expectedCodes.contains(response.code())) {
            throw new IOException(call + ": " + response.status() + detail(response));
        }
        return response;
    }

    private WebResponse sendWithRetries(Call call) throws IOException {
        for (int retries = 0; ; retries++) {
            WebResponse response = environment.transport().send(call);
            String retryAfter = response.header("retry-after");
            long seconds = retryAfter.matches("[0-9]{1,9}")
                    ? Long.parseLong(retryAfter)
                    : BACKOFF.exact(retries + 1L).toSeconds();
            if (!isTransient(call, response) || retries == MAX_RETRIES || seconds > MAX_RETRY_SECONDS) {
                return response;
            }
            try {
                environment.sleeper().sleep(Duration.ofSeconds(seconds));
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
    }

    /** Follows the retry rules of the providers' SDKs. */
    private static boolean isTransient(Call call, WebResponse response) {
        return switch (response.code()) {
            case 408, 429, 500, 502, 503, 504 -> true;
            case 400, 403 -> TRANSIENT_ERROR.matcher(response.text()).find();
            // Azure's metadata service returns these while it is being updated.
            case 404, 410 -> call.headers().containsKey(AZURE_METADATA_HEADER);
            default -> false;
        };
    }

    /** Extracts the message from the error formats of OAuth and the providers. */
    private static String detail(WebResponse response) {
        Stream<String> parts;
        try {
            if (response.text().stripLeading().startsWith("<")) {
                XmlElement error = XmlElement.parse(response.body());
                parts = Stream.of(error.text("Errors", "Error", "Code"), error.text("Errors", "Error", "Message"));
            } else {
                JsonNode error = JsonNode.parse(response.body());
                parts = Stream.of(
                        error.text("error"),
                        error.text("error_description"),
                        error.text("error", "code"),
                        error.text("error", "message"),
                        error.text("badRequest", "message"),
                        error.text("forbidden", "message"),
                        error.text("computeFault", "message"),
                        error.text("message"));
            }
        } catch (IOException otherFormat) {
            return "";
        }
        return parts.filter(part -> !part.isEmpty()).map(part -> ": " + part).collect(Collectors.joining());
    }

    JsonNode json(Call call) throws IOException {
        return parse(call, send(call));
    }

    static JsonNode parse(Call call, WebResponse response) throws IOException {
        try {
            return JsonNode.parse(response.body());
        } catch (IOException malformed) {
            throw new IOException(call + ": " + malformed.getMessage(), malformed);
        }
    }

    /** Requests an OAuth access token. */
    String accessToken(Call call) throws IOException {
        String token = json(call).text("access_token");
        if (token.isEmpty()) {
            throw new IOException(call + ": the response has no access_token");
        }
        return secret(token);
    }

    /** Fetches all pages. An empty page is not the last one unless it has no token. */
    static void forEachPage(Pager pager) throws IOException {
        String token = "";
        for (int page = 0; page < MAX_PAGES; page++) {
            String next = pager.fetch(token);
            if (next.isEmpty()) {
                return;
            }
            if (next.equals(token)) {
                throw new IOException("the server returned the same page token twice");
            }
            token = next;
        }
        throw new IOException("the result exceeds the limit of " + MAX_PAGES + " pages");
    }

    /** Encodes a query string or form, sorted by name and without empty values. */
    static String query(Map<String, String> fields) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .filter(field -> !field.getValue().isEmpty())
                        .map(field -> encode(field.getKey()) + "=" + encode(field.getValue()))
                        .collect(Collectors.joining("&"));
    }

    /** Encodes a path segment or query value. */
    static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    /** Returns a base URL without trailing slashes. The default scheme is HTTPS. */
    static String baseUrl(String configured, String defaultUrl) {
        String url = configured.isEmpty() ? defaultUrl : configured;
        return (url.contains("://") ? url : "https://" + url).replaceAll("/+$", "");
    }

    /** Reads a text file as UTF-8. */
    static byte[] readFile(Path file) throws IOException {
        try {
            return TextDecoder.read(file);
        } catch (TextException undecodable) {
            throw new IOException("read " + file + ": " + undecodable.text(), undecodable);
        } catch (IOException unreadable) {
            throw new IOException("open " + file + ": " + FileErrors.reason(unreadable), unreadable);
        }
    }

    String readSecret(Path file) throws IOException {
        String token = new String(readFile(file), UTF_8).strip();
        if (token.isEmpty()) {
            throw new IOException(file + ": the token file is empty");
        }
        return secret(token);
    }
}
