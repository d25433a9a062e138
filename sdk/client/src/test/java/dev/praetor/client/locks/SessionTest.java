package dev.praetor.client.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.HeldLock;
import dev.praetor.client.context.Cluster;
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

    /** Returns a lock whose only timers are those of its session. */
    private HeldLock lockWithoutMonitor() throws InterruptedException {
        Cluster cluster = ((ClientLocks) fixture.client.locks()).cluster();
        CompletableFuture<Session> session = fixture.callAsync(() -> Session.create(cluster));
        nextWrite().respond(200, "", "{\"ID\":\"s1\"}");
        return new ClientLock(cluster, "job", 42, session.join());
    }

    /** Skips the reads of the lock's key. */
    private ReceivedRequest nextWrite() throws InterruptedException {
        ReceivedRequest request = fixture.server.next();
        return request.method().equals("GET") ? nextWrite() : request;
    }

    /** Responds to the session creation and grants the lock. */
    private void grant() throws InterruptedException {
        ReceivedRequest session = nextWrite();
        assertThat(session.method() + " " + session.target()).isEqualTo("PUT /v1/session/create");
        session.respond(200, "", "{\"ID\":\"s1\"}");
        ReceivedRequest lock = nextWrite();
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
        HeldLock lock = lockWithoutMonitor();
        CountDownLatch lost = new CountDownLatch(1);
        lock.onLost(lost::countDown);
        fixture.thread.advance(Duration.ofSeconds(5));
        ReceivedRequest renewal = nextWrite();
        assertThat(renewal.target()).isEqualTo("/v1/session/renew/s1");
        // The response takes 4 seconds, which do not extend the session.
        fixture.thread.advance(Duration.ofSeconds(4));
        renewal.respond(200, "", "[]");
        // The renewal after this one is due at 10 seconds, before the next retry.
        await().until(() -> fixture.thread.isDueWithin(Duration.ofSeconds(1)));
        ReceivedRequest unanswered = nextWrite();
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
        HeldLock lock = lockWithoutMonitor();
        Duration retry = Duration.ofMillis(500);
        fixture.thread.advance(Duration.ofSeconds(5));
        for (int failures = 0; failures < 18; failures++) {
            nextWrite().respond(status, "", "error");
            await().pollInterval(Duration.ofMillis(2)).until(() -> fixture.thread.isDueWithin(retry));
            fixture.thread.advance(retry);
        }
        assertThat(nextWrite().target()).isEqualTo("/v1/session/renew/s1");
        assertThat(lock.isHeld()).isTrue();
    }

    @Test
    void renewalMovesOnFromASilentAgent() throws InterruptedException {
        fixture.close();
        fixture = new ClientFixture(second);
        HeldLock lock = lockWithoutMonitor();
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
        nextWrite().respond(200, "", "{\"ID\":\"s0\"}");
        nextWrite().disconnect();
        confirmRelease("s0");
        grant();
        assertThat(acquired.join().session()).isEqualTo("s1");
        assertThat(acquired.join().fence()).isEqualTo(42);
    }

    @Test
    void acquisitionReplacesASessionThatHasEnded() throws InterruptedException {
        CompletableFuture<HeldLock> acquired =
                fixture.callAsync(() -> fixture.client.locks().acquire("job"));
        nextWrite().respond(200, "", "{\"ID\":\"s0\"}");
        nextWrite().respond(409, "", "{\"Errors\":[{\"OpIndex\":0,\"What\":\"invalid session \\\"s0\\\"\"}]}");
        confirmRelease("s0");
        grant();
        assertThat(acquired.join().session()).isEqualTo("s1");
    }

    private void confirmRelease(String session) throws InterruptedException {
        for (String target : List.of("/v1/kv/job?flags=3304740253564472344&release=", "/v1/session/destroy/")) {
            ReceivedRequest request = nextWrite();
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
    void closingTheClientRunsOnLostBeforeReleasingTheLock() throws Exception {
        CompletableFuture<Boolean> releasedFirst = new CompletableFuture<>();
        lockWithoutMonitor().onLost(() -> releasedFirst.complete(fixture.server.hasRequest()));
        CompletableFuture<Void> closed = CompletableFuture.runAsync(fixture.client::close);
        assertThat(releasedFirst.get(60, TimeUnit.SECONDS)).isFalse();
        assertThat(nextWrite().target()).contains("release=s1");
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
        nextWrite().respond(404, "", "Session id 's1' not found");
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
        nextWrite().respond(404, "", "Session id 's1' not found");
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("held: false");
        ReceivedRequest release = nextWrite();
        assertThat(release.target()).isEqualTo("/v1/kv/job?flags=3304740253564472344&release=s1");
        release.respond(200, "", "false");
        nextWrite().respond(200, "", "true");
        grant();
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("leads");
        fixture.server.close();
        candidate.close();
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("held: true");
    }
}
