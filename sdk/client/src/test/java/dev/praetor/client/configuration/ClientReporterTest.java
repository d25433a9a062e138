package dev.praetor.client.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.ConfigReport.Status;
import dev.praetor.client.ConfigReporter;
import dev.praetor.client.KeyVersion;
import dev.praetor.client.http.ClientFixture;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a report is sent again. */
final class ClientReporterTest {

    private static final String AGENT = "X-Consul-Default-ACL-Policy: deny\r\n";
    private static final Duration FIRST_RETRY = Duration.ofMillis(250);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ClientFixture fixture = new ClientFixture();
    private final ConfigReporter reporter = fixture.client.configuration("shop").reporter("shop-1");

    @AfterEach
    void close() {
        fixture.close();
    }

    private ReceivedRequest retry() throws InterruptedException {
        await().until(() -> fixture.thread.isDueWithin(FIRST_RETRY));
        fixture.thread.advance(FIRST_RETRY);
        return fixture.server.next();
    }

    /** Waits until the client has the response, which cancels the request's timeout. */
    private void awaitNoTimerWithin(Duration time) {
        await().until(() -> !fixture.thread.isDueWithin(time));
        fixture.thread.settle();
        assertThat(fixture.thread.isDueWithin(time)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 400, 403, 501})
    void repeatsAfterAMinuteIfAnEarlierAttemptCannotHelp(int status) throws InterruptedException {
        reporter.applied(7);
        ReceivedRequest first = fixture.server.next();
        first.respond(status, AGENT, "");
        awaitNoTimerWithin(MINUTE.minusSeconds(1));
        fixture.thread.advance(MINUTE);
        assertThat(fixture.server.next().body()).isEqualTo(first.body());
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 503})
    void retriesSoonUntilTheCatalogHasTheInstance(int status) throws InterruptedException {
        reporter.rejected(7, "no port");
        fixture.server.next().respond(status, AGENT, "");
        assertThat(retry().body()).contains("no port");
    }

    @Test
    void keepsConfirmingACandidateUntilItEnds() throws InterruptedException {
        reporter.report(new KeyVersion(new TreeMap<>(), 7, "7b0c"), Status.APPLIED, "");
        fixture.server.next().respond(200, AGENT, "true");
        await().until(() -> fixture.thread.isDueWithin(Duration.ofSeconds(2)));
        fixture.thread.advance(Duration.ofSeconds(2));
        ReceivedRequest repeated = fixture.server.next();
        assertThat(repeated.body()).contains("\"Candidate\":\"7b0c\"");
        repeated.respond(200, AGENT, "true");
        reporter.report(new KeyVersion(new TreeMap<>(), 8, "none"), Status.APPLIED, "");
        fixture.server.next().respond(200, AGENT, "true");
        awaitNoTimerWithin(MINUTE.minusSeconds(1));
    }

    @Test
    void sendsOnlyTheLatestReportAfterTheOneInFlight() throws InterruptedException {
        reporter.applied(7);
        ReceivedRequest first = fixture.server.next();
        reporter.rejected(8, "outdated");
        reporter.rejected(9, "latest");
        fixture.thread.settle();
        first.respond(200, AGENT, "true");
        assertThat(fixture.server.next().body()).contains("latest");
    }

    @Test
    void retriesAWithdrawalUntilItSucceeds() throws InterruptedException {
        reporter.close();
        reporter.applied(7);
        fixture.server.next().respond(500, AGENT, "No cluster leader");
        ReceivedRequest second = retry();
        assertThat(second.method()).isEqualTo("DELETE");
        second.respond(200, AGENT, "true");
        awaitNoTimerWithin(MINUTE);
    }
}
