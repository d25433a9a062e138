package dev.praetor.mesh.leaf;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeafManagerTest {

    private static final LeafKey WEB = LeafKey.service("dc1", "web");
    private static final Duration TTL = Duration.ofDays(3);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final List<Watch.Listener<IndexedCARoots>> rootsQueries = new ArrayList<>();
    private final List<Instant> requests = new ArrayList<>();
    private final Set<String> validTokens = new HashSet<>(Set.of("a", "b"));
    private @Nullable String signError;

    private final LeafManager manager = new LeafManager(
            new RootsWatch(listener -> {
                rootsQueries.add(listener);
                listener.changed(roots("first"));
                return () -> rootsQueries.remove(listener);
            }),
            this::sign,
            token -> Reply.of(
                    validTokens.contains(token) ? Permissions.UNLIMITED : new Permissions(Authorizer.nothing(), token)),
            clock,
            timers,
            new Random(1));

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
        List<@Nullable Duration> measured = new ArrayList<>();
        manager.measure((_, timeLeft) -> measured.add(timeLeft));
        assertThat(measured).containsExactly(Duration.ofMinutes(-2));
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
