package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.http.WebClient;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.PemText;
import dev.praetor.server.auth.method.SmallServer.Received;
import dev.praetor.server.auth.method.SmallServer.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins while the Kubernetes API server is busy or redirects. */
@Timeout(120)
final class KubernetesRetryTest {

    private static final String REVIEWS = "/apis/authentication.k8s.io/v1/tokenreviews";
    private static final String ACCOUNT = "/api/v1/namespaces/default/serviceaccounts/demo";
    private static final EphemeralCa CA = new EphemeralCa("kubernetes");
    private static final String TOKEN = Signer.of("ES256").token("{}");
    private static final Response REVIEW = new Response(
            201,
            Map.of(),
            "{\"status\":{\"authenticated\":true,\"user\":{\"username\":\"system:serviceaccount:default:demo\"}}}");

    private final ManualClock clock = new ManualClock();
    private final List<Long> delays = new ArrayList<>();
    private SmallServer server;

    @BeforeEach
    void start() throws Exception {
        server = SmallServer.start(CA);
        server.respondJson(ACCOUNT, "{}");
    }

    @AfterEach
    void close() {
        server.close();
    }

    /** Retry delays elapse immediately; request deadlines never expire. */
    private Timers.Timeout schedule(Duration delay, Runnable task) {
        if (!delay.equals(WebClient.TIMEOUT)) {
            delays.add(delay.toSeconds());
            clock.advance(delay);
            task.run();
        }
        return () -> {};
    }

    private String login() throws MethodException {
        return AuthMethods.of(
                        "kubernetes",
                        Map.of(
                                "Host", server.url(),
                                "CACert", PemText.of(CA.certificate()),
                                "ServiceAccountJWT", TOKEN),
                        new MethodTools(clock, this::schedule, ProxySettings.NONE))
                .login(TOKEN)
                .projected()
                .get("serviceaccount.name");
    }

    private static Response busy(int code, String seconds) {
        return new Response(code, Map.of("Retry-After", seconds), "{\"kind\":\"Status\",\"message\":\"busy\"}");
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void waitsAndRetriesBothRequests(int code) throws MethodException {
        server.respond(REVIEWS, request -> server.requests().size() == 1 ? busy(code, "2") : REVIEW);
        server.respond(
                ACCOUNT,
                request -> server.requests().size() == 3 ? busy(code, "3") : new Response(200, Map.of(), "{}"));

        assertThat(login()).isEqualTo("demo");
        assertThat(delays).containsExactly(2L, 3L);
    }

    @ParameterizedTest
    @CsvSource({"429, 0, 11", "429, 8, 3", "503, 3600, 1", "429, soon, 1", "429, -1, 1", "403, 1, 1"})
    void givesUpWithTheServerError(int code, String seconds, int requests) {
        server.respond(REVIEWS, busy(code, seconds));

        assertThatThrownBy(this::login).hasMessage("busy");
        assertThat(server.requests()).hasSize(requests);
    }

    @ParameterizedTest
    @ValueSource(ints = {307, 308})
    void repeatsTheRequestAfterARedirect(int code) throws MethodException {
        server.respond(REVIEWS, new Response(code, Map.of("Location", "/moved"), ""));
        server.respond("/moved", REVIEW);

        assertThat(login()).isEqualTo("demo");
        Received repeated = server.requests().get(1);
        assertThat(repeated.method()).isEqualTo("POST");
        assertThat(repeated.body()).contains(TOKEN);
        assertThat(repeated.headers().getFirst("Authorization")).isEqualTo("Bearer " + TOKEN);
    }

    @Test
    void sendsNoTokenToAnotherServer() throws Exception {
        try (SmallServer other = SmallServer.start(CA)) {
            for (String origin : List.of(other.url(), server.url().replace("https:", "http:"))) {
                server.respond(REVIEWS, new Response(307, Map.of("Location", origin + REVIEWS), ""));

                assertThatThrownBy(this::login).hasMessageContaining("not following the redirect to " + origin);
            }
            assertThat(other.requests()).isEmpty();
        }
    }
}
