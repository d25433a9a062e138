package dev.praetor.agent.discover;

import dev.praetor.base.http.SharedTls;
import dev.praetor.base.http.WebClient;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.text.RedactedUrl;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Everything outside the process that discovery uses, replaceable in tests.
 *
 * @param serviceAccount the directory in which Kubernetes mounts a pod's token and CA
 */
record CloudEnvironment(
        Map<String, String> variables, Path serviceAccount, Transport transport, Sleeper sleeper, Clock clock) {

    /** Bounds a result page. Azure has no page size and returns up to 1,000 interfaces at once. */
    private static final int MAX_RESPONSE_BYTES = 8 << 20;

    /**
     * An HTTP request.
     *
     * @param direct whether to bypass proxies, as metadata services require
     * @param tls null to trust the system's CAs
     * @param serverName the name in the server's certificate; empty for the URL's host
     */
    record Call(
            String method,
            String url,
            Map<String, List<String>> headers,
            String body,
            boolean direct,
            @Nullable SSLSocketFactory tls,
            String serverName) {

        static Call get(String url, String bearerToken) {
            return new Call("GET", url, Map.of("Authorization", List.of("Bearer " + bearerToken)), "", false, null, "");
        }

        static Call postForm(String url, Map<String, String> fields) {
            return new Call(
                    "POST",
                    url,
                    Map.of("Content-Type", List.of(CloudApi.FORM)),
                    CloudApi.query(fields),
                    false,
                    null,
                    "");
        }

        static Call metadata(String method, String url, String header, String value) {
            return new Call(method, url, Map.of(header, List.of(value)), "", true, null, "");
        }

        /** Omits the query, headers and body. */
        @Override
        public String toString() {
            return method + " " + RedactedUrl.of(url.split("\\?", 2)[0]);
        }
    }

    interface Transport {
        WebResponse send(Call call) throws IOException;
    }

    interface Sleeper {
        void sleep(Duration duration) throws InterruptedException;
    }

    static CloudEnvironment ofProcess(Timers timers) {
        return new CloudEnvironment(
                System.getenv(),
                Path.of("/var/run/secrets/kubernetes.io/serviceaccount"),
                network(timers, ProxySettings.of(System.getenv())),
                Thread::sleep,
                Clock.SYSTEM);
    }

    static Transport network(Timers timers, ProxySettings proxies) {
        WebClient shared = new WebClient(timers, proxies, SharedTls.system());
        return call -> {
            WebClient client = call.direct() || call.tls() != null
                    ? new WebClient(
                            timers,
                            call.direct() ? ProxySettings.NONE : proxies,
                            SharedTls.of(call.tls(), call.serverName()))
                    : shared;
            return client.call(call.method(), call.url(), call.headers(), call.body(), MAX_RESPONSE_BYTES);
        };
    }

    /** Returns the first of the variables that is not empty, or an empty string. */
    String variable(String... names) {
        return Arrays.stream(names)
                .map(name -> variables.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns a file below the home directory, or null if it does not exist. */
    @Nullable
    Path homeFile(String name) {
        String home = variable("HOME");
        return home.isEmpty() || !Files.exists(Path.of(home, name)) ? null : Path.of(home, name);
    }

    /** Omits the variables. */
    @Override
    public String toString() {
        return "CloudEnvironment";
    }
}
