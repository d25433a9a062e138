package dev.praetor.mesh.leaf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.metrics.MetricNames;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.connect.CARootBuilder;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertBuilder;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

class LeafManagerTest {

    private static final LeafKey WEB = LeafKey.service("dc1", "web");
    private static final Duration TTL = Duration.ofDays(3);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final List<Watch.Listener<IndexedCARoots>> rootsQueries = new ArrayList<>();
    private final List<Instant> requests = new ArrayList<>();
    private final Set<String> validTokens = new HashSet<>(Set.of("a", "b"));
    private @Nullable String signError;

    // These have their own timers, so that days can pass without thousands of intervals.
    private final Metrics metrics = new Metrics(
            new MetricNames("consul", "host", List.of(), true),
            Duration.ofDays(9),
            List.of(),
            clock,
            new ManualTimers(clock));
    private final LeafTelemetry telemetry = new LeafTelemetry(metrics, true);

    private String activeRoot = "first";
    private LeafManager manager = newManager();

    private LeafManager newManager() {
        return new LeafManager(
                new RootsWatch(listener -> {
                    rootsQueries.add(listener);
                    listener.changed(roots(activeRoot));
                    return () -> rootsQueries.remove(listener);
                }),
                telemetry.counting(this::sign),
                token -> Reply.of(
                        validTokens.contains(token)
                                ? Permissions.UNLIMITED
                                : new Permissions(Authorizer.nothing(), token)),
                clock,
                timers,
                new Random(1));
    }

    private static final class Received implements Watch.Listener<IssuedCert> {
        final List<IssuedCert> certificates = new ArrayList<>();
        final List<String> errors = new ArrayList<>();

        @Override
        public void changed(IssuedCert value) {
            certificates.add(value);
        }

        @Override
        public void failed(Throwable cause) {
            errors.add(String.valueOf(cause.getMessage()));
        }
    }

    @Test
    void readersShareOneCertificateButNotPermissions() {
        assertThat(watch(WEB, "a").certificates).hasSize(1).isEqualTo(watch(WEB, "b").certificates);
        Received denied = watch(WEB, "other");

        assertThat(requests).hasSize(1);
        assertThat(denied.certificates).isEmpty();
        assertThat(denied.errors).singleElement().asString().contains("service:write");
    }

    @Test
    void renewsBetween60And90PercentOfTheLifetimeWithOneTimer() {
        Received web = watch(WEB, "a");
        watch(WEB, "b");
        timers.advance(TTL.multipliedBy(20));

        assertThat(web.certificates).hasSizeGreaterThan(20).hasSameSizeAs(requests);
        for (int i = 1; i < requests.size(); i++) {
            assertThat(Duration.between(requests.get(i - 1), requests.get(i)))
                    .isBetween(
                            TTL.multipliedBy(6).dividedBy(10),
                            TTL.multipliedBy(9).dividedBy(10));
        }
        assertThat(timers.waiting()).isEqualTo(1);
    }

    @Test
    void replacesACertificateFromWhileTheClockWasAhead() {
        clock.stepWall(Duration.ofDays(60));
        Received web = watch(WEB, "a");
        clock.stepWall(Duration.ofDays(-60));
        timers.advance(Duration.ofMinutes(1));
        assertThat(web.certificates).hasSize(2);
        assertThat(web.certificates.getLast().validAfter()).isEqualTo(Instant.ofEpochMilli(clock.wallMillis()));
    }

    @Test
    void replacesACertificateFromAServerWhoseClockWasAhead() {
        IssuedCert issued =
                watch(LeafKey.service("dc1", "db"), "a").certificates.getFirst();
        Instant start = issued.validAfter().plus(TTL);
        manager.adopt(
                WEB,
                IssuedCertBuilder.from(issued)
                        .validAfter(start)
                        .validBefore(start.plus(TTL))
                        .build(),
                roots("first"));
        Received web = watch(WEB, "a");
        timers.advance(Duration.ofSeconds(31));
        assertThat(web.certificates.getLast().validAfter()).isBeforeOrEqualTo(Instant.ofEpochMilli(clock.wallMillis()));
    }

    @Test
    void revokedTokenGetsNoRenewalAndDoesNotBlockOthers() {
        Received kept = watch(WEB, "a");
        Received revoked = watch(WEB, "b");
        validTokens.remove("b");
        timers.advance(TTL);

        assertThat(kept.certificates).hasSize(2);
        assertThat(revoked.certificates).hasSize(1);
        assertThat(revoked.errors).isNotEmpty();
    }

    @Test
    void spreadsRenewalsAfterARootRotation() {
        for (int i = 0; i < 100; i++) {
            watch(LeafKey.service("dc1", "s" + i), "a");
        }
        requests.clear();
        rootsQueries.getFirst().changed(roots("second"));

        timers.advance(Duration.ofSeconds(15));
        assertThat(requests).hasSizeBetween(30, 70);
        timers.advance(Duration.ofSeconds(15));
        assertThat(requests).hasSize(100);
        timers.advance(Duration.ofHours(1));
        assertThat(requests).hasSize(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {CaErrors.RATE_LIMITED, "No cluster leader"})
    void keepsTheCertificateAndBacksOffWhileSigningFails(String error) {
        Received web = watch(WEB, "a");
        signError = error;
        rootsQueries.getFirst().changed(roots("second"));
        timers.advance(Duration.ofMinutes(10));

        assertThat(requests).hasSizeBetween(4, 18);
        assertThat(web.errors).isEmpty();
        assertThat(watch(WEB, "b").certificates).isEqualTo(web.certificates);

        signError = null;
        timers.advance(Duration.ofMinutes(6));
        assertThat(web.certificates).hasSize(2);
    }

    @Test
    void reportsFailuresOnceTheCertificateHasExpired() {
        Received web = watch(WEB, "a");
        signError = "No cluster leader";
        timers.advance(TTL.plusMinutes(2));

        assertThat(web.errors).contains("No cluster leader");
        telemetry.observe(manager);
        assertThat(scrape()).contains("consul_host_leaf_certs_expiry -120\n");
    }

    @Test
    void reportsEachCertificateUntilItIsDropped() {
        String labels =
                "{datacenter=\"dc1\",kind=\"service\",namespace=\"default\",partition=\"default\",%sservice=\"web\"} ";
        String expiry = "consul_leaf_certs_cert_expiry" + labels.formatted("");
        String failure = "consul_leaf_certs_cert_renewal_failure" + labels.formatted("reason=\"%s\",");
        telemetry.observe(manager);
        Watch web = manager.watch(WEB, () -> "a", new Received());
        watch(LeafKey.service("dc1", "denied"), "other");
        timers.advance(Duration.ofSeconds(200));
        assertThat(scrape())
                .contains(
                        expiry + "259000\n", failure.formatted("none") + "0\n", "consul_leaf_certs_renewal_success 1\n")
                .doesNotContain("denied\"");
        assertThat(new String(metrics.json(), UTF_8))
                .contains("\"consul.host.leaf-certs.cert_expiry\",\"Value\":259000");

        signError = CaErrors.RATE_LIMITED;
        rootsQueries.getFirst().changed(roots("second"));
        timers.advance(Duration.ofMinutes(10));
        int limited = requests.size() - 1;
        assertThat(scrape())
                .contains(
                        failure.formatted("rate_limited") + "1\n",
                        "consul_leaf_certs_consecutive_rate_limit_errors " + limited + "\n",
                        "consul_leaf_certs_renewal_failed_rate_limited " + limited + "\n",
                        "consul_leaf_certs_renewal_failed 0\n")
                .doesNotContain(failure.formatted("none"));

        signError = "No cluster leader";
        timers.advance(Duration.ofMinutes(10));
        assertThat(scrape())
                .contains(
                        failure.formatted("signing_failed") + "1\n",
                        "consul_leaf_certs_consecutive_rate_limit_errors 0\n",
                        "consul_leaf_certs_renewal_failed " + (requests.size() - 1 - limited) + "\n");

        signError = null;
        timers.advance(Duration.ofMinutes(2));
        assertThat(scrape()).contains(failure.formatted("none") + "0\n", "consul_leaf_certs_renewal_success 2\n");

        web.close();
        assertThat(scrape()).contains(expiry);
        timers.advance(Leaf.IDLE_LIMIT);
        assertThat(scrape()).doesNotContain("service=");
        assertThat(new String(metrics.json(), UTF_8)).doesNotContain("web");
    }

    @Test
    void logsErrorsOnlyOnceARenewalIsOverdue() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (LogSystem.Attachment _ =
                LogSystem.current().attach(Level.WARN, LogFormat.TEXT, line -> lines.add(new String(line, UTF_8)))) {
            watch(LeafKey.service("dc1", "logged"), "a");
            signError = CaErrors.RATE_LIMITED;
            timers.advance(TTL.multipliedBy(9).dividedBy(10));
            assertThat(lines).isNotEmpty().noneMatch(line -> line.contains("[ERROR]") && line.contains("logged"));
            timers.advance(Duration.ofMinutes(6));
            assertThat(lines).anyMatch(line -> line.contains("[ERROR]") && line.contains("logged"));
        }
    }

    private String scrape() {
        return new String(Objects.requireNonNull(metrics.prometheus()), UTF_8);
    }

    @Test
    void blockingReadEndsAtRenewalOrTimeout() {
        IssuedCert first = watch(WEB, "a").certificates.getFirst();
        List<Outcome<IssuedCert>> timedOut = read(1, Duration.ofMinutes(1));
        List<Outcome<IssuedCert>> renewed = read(1, Duration.ofMinutes(10));
        assertThat(timedOut).isEmpty();

        timers.advance(Duration.ofMinutes(1));
        assertThat(timedOut).containsExactly(new Outcome.Success<>(first));
        assertThat(renewed).isEmpty();

        rootsQueries.getFirst().changed(roots("second"));
        timers.advance(RenewalSchedule.ROTATION_WINDOW);
        assertThat(renewed).hasSize(1).isEqualTo(read(0, Duration.ZERO)).isNotEqualTo(timedOut);
    }

    @Test
    void dropsAnUnusedCertificateAndStopsWatchingRoots() {
        read(0, Duration.ZERO);
        assertThat(rootsQueries).hasSize(1);
        timers.advance(Leaf.IDLE_LIMIT);

        assertThat(rootsQueries).isEmpty();
        assertThat(timers.waiting()).isZero();
        assertThat(requests).hasSize(1);
    }

    @Test
    void firstFailureIsNotCached() {
        signError = CaErrors.NOT_INITIALIZED;
        assertThat(read(0, Duration.ZERO)).singleElement().isInstanceOf(Outcome.Failure.class);
        signError = null;
        assertThat(read(0, Duration.ZERO)).singleElement().isInstanceOf(Outcome.Success.class);
    }

    @Test
    void restartsKeepACertificateAndItsRenewalTime() throws IOException, InterruptedException {
        Received before = watch(WEB, "a");
        Instant due = manager.saved().await().getFirst().due();
        restart(Duration.ofSeconds(10));
        restart(Duration.ofSeconds(10));

        Received denied = watch(WEB, "other");
        assertThat(denied.certificates).isEmpty();
        assertThat(denied.errors).singleElement().asString().contains("service:write");
        assertThat(watch(WEB, "b").certificates).isEqualTo(before.certificates);
        validTokens.add("other");
        timers.advance(TTL);
        assertThat(requests).hasSize(2).endsWith(due);
    }

    @Test
    void savedCertificateIsReplacedAfterALaterRotation() throws IOException, InterruptedException {
        watch(WEB, "a");
        restart(Duration.ofSeconds(10));
        Received web = watch(WEB, "a");
        rootsQueries.getFirst().changed(roots("second"));
        timers.advance(RenewalSchedule.ROTATION_WINDOW);
        assertThat(web.certificates).hasSize(2).hasSameSizeAs(requests);
    }

    @ParameterizedTest
    @CsvSource({"second, PT10S", "first, PT71H", "first, PT73H", "first, -PT24H"})
    void savedCertificateIsNotUsedIfRotatedDueOrInvalid(String root, Duration downtime)
            throws IOException, InterruptedException {
        Received before = watch(WEB, "a");
        activeRoot = root;
        restart(downtime);
        assertThat(watch(WEB, "a").certificates).hasSize(1).isNotEqualTo(before.certificates);
    }

    @Test
    void dropsASavedCertificateThatNobodyRequests() throws IOException, InterruptedException {
        watch(WEB, "a");
        restart(Duration.ofSeconds(10));
        timers.advance(Leaf.IDLE_LIMIT);
        assertThat(manager.saved().await()).isEmpty();
    }

    private void restart(Duration downtime) throws IOException, InterruptedException {
        List<SavedLeaf> saved = manager.saved().await();
        manager.close();
        clock.stepWall(downtime);
        manager = newManager();
        manager.resume(saved);
    }

    private Received watch(LeafKey key, String token) {
        Received received = new Received();
        manager.watch(key, () -> token, received);
        return received;
    }

    private List<Outcome<IssuedCert>> read(long index, Duration wait) {
        List<Outcome<IssuedCert>> outcomes = new ArrayList<>();
        manager.read(WEB, "a", index, wait).whenDone(outcomes::add);
        return outcomes;
    }

    private Reply<IssuedCert> sign(LeafKey key, String trustDomain, String token) {
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        requests.add(now);
        if (signError != null || !validTokens.contains(token)) {
            return Reply.failed(RpcException.received(signError == null ? "ACL not found" : signError));
        }
        return Reply.of(new IssuedCertBuilder()
                .serviceUri(key.id(trustDomain).uri())
                .validAfter(now)
                .validBefore(now.plus(TTL))
                .raftIndex(new RaftIndex(1, 1))
                .build());
    }

    private static IndexedCARoots roots(String id) {
        return new IndexedCARoots(
                id,
                "test.consul",
                List.of(new CARootBuilder().id(id).signingKeyId(id).build()),
                QueryMetaCodec.ZERO);
    }
}
