package dev.praetor.client.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.HeldLock;
import dev.praetor.client.http.ClientFixture;
import dev.praetor.client.http.ScriptedServer;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a lock counts as lost, using a manual clock. */
final class SessionTest {

    private final ScriptedServer second = new ScriptedServer();
    private ClientFixture fixture = new ClientFixture();

    @AfterEach
    void close() {
        second.close();
        fixture.close();
    }

    private HeldLock acquireLock() throws InterruptedException {
        CompletableFuture<HeldLock> acquired =
                fixture.callAsync(() -> fixture.client.locks().acquire("job"));
        grant();
        return acquired.join();
    }

    /** Responds to the session creation and grants the lock. */
    private void grant() throws InterruptedException {
        ReceivedRequest session = fixture.server.next();
        assertThat(session.method() + " " + session.target()).isEqualTo("PUT /v1/session/create");
        session.respond(200, "", "{\"ID\":\"s1\"}");
        ReceivedRequest lock = fixture.server.next();
        assertThat(lock.target() + " " + lock.body())
                .startsWith("/v1/txn ")
                .contains("\"Verb\":\"lock\"", "\"Session\":\"s1\"");
        lock.respond(
                200,
                "",
                "{\"Results\":[{\"KV\":{\"LockIndex\":1,\"Key\":\"job\",\"Value\":null,\"ModifyIndex\":42}}],\"Errors\":null}");
    }

    @Test
    void lockExpiresFifteenSecondsAfterLastRenewal() throws InterruptedException {
        HeldLock lock = acquireLock();
        CountDownLatch lost = new CountDownLatch(1);
        lock.onLost(lost::countDown);
        assertThat(lock.fence()).isEqualTo(42);
        fixture.thread.advance(Duration.ofSeconds(5));
        ReceivedRequest renewal = fixture.server.next();
        assertThat(renewal.target()).isEqualTo("/v1/session/renew/s1");
        // The response takes 4 seconds, which do not extend the session.
        fixture.thread.advance(Duration.ofSeconds(4));
        renewal.respond(200, "", "[]");
        // The renewal after this one is due at 10 seconds, before the next retry.
        await().until(() -> fixture.thread.isDueWithin(Duration.ofSeconds(1)));
        ReceivedRequest unanswered = fixture.server.next();
        fixture.thread.advance(Duration.ofSeconds(10));
        unanswered.awaitClosed();
        assertThat(lock.isHeld()).isTrue();
        fixture.thread.advance(Duration.ofSeconds(1));
        assertThat(lock.isHeld()).isFalse();
        assertThat(lost.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 404, 500})
    void renewalsContinueUntilTheDeadline(int status) throws InterruptedException {
        HeldLock lock = acquireLock();
        Duration retry = Duration.ofMillis(500);
        fixture.thread.advance(Duration.ofSeconds(5));
        for (int failures = 0; failures < 18; failures++) {
            fixture.server.next().respond(status, "", "error");
            await().pollInterval(Duration.ofMillis(2)).until(() -> fixture.thread.isDueWithin(retry));
            fixture.thread.advance(retry);
        }
        assertThat(fixture.server.next().target()).isEqualTo("/v1/session/renew/s1");
        assertThat(lock.isHeld()).isTrue();
    }

    @Test
    void renewalMovesOnFromASilentAgent() throws InterruptedException {
        fixture.close();
        fixture = new ClientFixture(second);
        HeldLock lock = acquireLock();
        fixture.thread.advance(Duration.ofSeconds(7));
        second.next().respond(200, "", "[]");
        await().until(() -> !fixture.thread.isDueWithin(Duration.ofSeconds(2)));
        fixture.thread.advance(Duration.ofSeconds(14));
        assertThat(lock.isHeld()).isTrue();
    }

    @Test
    void uncertainAcquisitionEndsItsSessionAndStartsOver() throws InterruptedException {
        CompletableFuture<HeldLock> acquired =
                fixture.callAsync(() -> fixture.client.locks().acquire("job"));
        fixture.server.next().respond(200, "", "{\"ID\":\"s0\"}");
        fixture.server.next().disconnect();
        confirmRelease("s0");
        grant();
        assertThat(acquired.join().session()).isEqualTo("s1");
    }

    private void confirmRelease(String session) throws InterruptedException {
        for (String target : List.of("/v1/kv/job?release=", "/v1/session/destroy/")) {
            ReceivedRequest request = fixture.server.next();
            assertThat(request.target()).isEqualTo(target + session);
            request.respond(200, "", "true");
        }
    }

    /** Starts a leader that runs until it is interrupted, and returns its lock. */
    private HeldLock lead(Consumer<HeldLock> interrupted) throws InterruptedException {
        CompletableFuture<HeldLock> elected = new CompletableFuture<>();
        fixture.client.locks().lead("job", lock -> {
            elected.complete(lock);
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException expected) {
                interrupted.accept(lock);
            }
        });
        grant();
        return elected.join();
    }

    @Test
    void closingTheClientStopsTheLeaderBeforeReleasingItsLock() throws InterruptedException {
        CompletableFuture<Boolean> releasedFirst = new CompletableFuture<>();
        lead(lock -> releasedFirst.complete(fixture.server.hasRequest()));
        CompletableFuture<Void> closed = CompletableFuture.runAsync(fixture.client::close);
        assertThat(releasedFirst.join()).isFalse();
        fixture.server.close();
        closed.join();
    }

    @Test
    void blockedListenerDoesNotKeepTheLeaderRunning() throws InterruptedException {
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        acquireLock().onLost(interrupted::join);
        fixture.thread.advance(Duration.ofSeconds(1));
        lead(lock -> interrupted.complete(true));
        fixture.thread.advance(Duration.ofSeconds(15));
        assertThat(interrupted).succeedsWithin(Duration.ofSeconds(60));
    }

    @Test
    void lockIsLostImmediatelyIfSessionIsNotFound() throws InterruptedException {
        HeldLock lock = acquireLock();
        CountDownLatch lost = new CountDownLatch(1);
        lock.onLost(lost::countDown);
        fixture.thread.advance(Duration.ofSeconds(5));
        fixture.server.next().respond(404, "", "Session id 's1' not found");
        assertThat(lost.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(lock.isHeld()).isFalse();
    }

    @Test
    @Tag("slow")
    void leaderIsInterruptedOnLossAndRunsAgainWhenReelected() throws Exception {
        BlockingQueue<String> notified = new LinkedBlockingQueue<>();
        AutoCloseable candidate = fixture.client.locks().lead("job", lock -> {
            notified.add("leads");
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException inDoubt) {
                notified.add("held: " + lock.isHeld());
            }
        });
        grant();
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("leads");
        fixture.thread.advance(Duration.ofSeconds(5));
        fixture.server.next().respond(404, "", "Session id 's1' not found");
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("held: false");
        ReceivedRequest release = fixture.server.next();
        assertThat(release.target()).isEqualTo("/v1/kv/job?release=s1");
        release.respond(200, "", "false");
        fixture.server.next().respond(200, "", "true");
        grant();
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("leads");
        fixture.server.close();
        candidate.close();
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("held: true");
    }
}
